"""The corrections of model version 11 leave the built-in frameworks' runs alone, except under Europe's lead."""

from __future__ import annotations

import pytest

from environment.frameworks.framework import shipped
from experiments.settings.scenario import resolve
from experiments.versioning.probe import BUSY
from tests.support.corrections import CORRECTED, EARLIER_STRENGTH, UNCORRECTED, log_of


@pytest.mark.slow_cases(4)
@pytest.mark.slow
@pytest.mark.parametrize("framework", shipped())
def test_only_europes_framework_has_other_event_logs(framework):
    def logs(switches):
        scenarios = [resolve(framework, settings=settings | switches) for settings in ({}, BUSY)]
        return [log_of(scenario, replication) for scenario in scenarios for replication in range(20)]

    assert (logs(CORRECTED | EARLIER_STRENGTH) != logs(UNCORRECTED)) == (framework == "multi-tier-europe")
