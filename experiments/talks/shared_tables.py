"""Share compiled tables among the cease-fires that follow talks, since each takes longer to set up than to run."""

from __future__ import annotations

from dataclasses import replace
from functools import cache, lru_cache

from environment.engine.reuse import Memo
from environment.parameters import Value
from environment.talks.packages import code_of, package_words
from experiments.compiled import delivery_probabilities
from experiments.settings.scenario import Scenario
from experiments.talks.setting import Setting

MEMOS_KEPT = 32
"""Number of sets of tables that stay in memory. Each takes about a megabyte."""
OF_FRAMEWORK = ("guarantee", "term", "deployment", "monitoring", "binding")
"""The issues whose options change the framework."""


@cache
def framework_code(code: int) -> int:
    """Return the code of a package without the terms that leave its framework unchanged."""
    return code_of({issue: option for issue, option in package_words(code).items() if issue in OF_FRAMEWORK})


def with_shared_tables(setting: Setting, code: int, scenario: Scenario, trust: float = 1.0) -> Scenario:
    """Return an equal scenario that reuses the tables of earlier cease-fires with the same delivery probabilities.

    Within a setting, those depend only on the framework, the US stance and the `trust` that multiplies the partners'
    reliability. The horizon would matter only to scheduled changes, which talks refuse.
    """
    memo = _memo(setting.digest(), framework_code(code), scenario.values["us.initial_stance"], trust)
    template: Scenario = memo.setdefault(Scenario, scenario)
    # A memo compares its inputs by identity, so equal values must be the template's own objects.
    changes = {key: value for key, value in scenario.values.items() if value != template.values[key]}
    copy = replace(scenario, framework=template.framework, values={**template.values, **changes})
    copy.cached_results.update(memo=memo, odds=delivery_probabilities(template))
    return copy


@lru_cache(maxsize=MEMOS_KEPT)
def _memo(setting_digest: str, framework: int, stance: Value, trust: float) -> Memo:
    """Return the memo of the cease-fires that have these properties in common."""
    return {}
