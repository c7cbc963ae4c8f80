"""Commands that an output suggests run unchanged and keep the user's settings."""

from __future__ import annotations

import re

import pytest

from environment.support.platforms import shell_split
from experiments.designs.study import stored_study
from tests.support.command_line import ceasefire

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unrendered")]
SET = "--set scenario.days=5 --set us.lean=0.3"


def offers(folder, command):
    """The commands in the output of a command, each as its words."""
    done = ceasefire(*shell_split(command), cwd=folder)
    assert done.exit_code == 0, done.output
    return [shell_split(found) for found in re.findall(r"ceasefire ((?:sweep|compare) [^`\n]+)", done.stdout)]


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    ("command", "more"),
    [
        (f"run --framework 'my plan.toml' --scenario minsk {SET}", ["--runs", "2"]),
        (f"run --framework 'my plan.toml' --scenario minsk --events {SET}", ["--runs", "2"]),
    ],
)
def test_an_offered_command_keeps_the_files_and_settings_of_the_user(tmp_path, command, more):
    ceasefire("frameworks", "new", "mine", cwd=tmp_path)
    (tmp_path / "mine.toml").rename(tmp_path / "my plan.toml")
    (words,) = offers(tmp_path, command)
    done = ceasefire(*words, *more, "--workers", "1", "--out", "again", cwd=tmp_path)
    assert done.exit_code == 0, done.output
    study = stored_study(tmp_path / "again")
    framework, settings = study.settings_at(study.rows()[0])
    assert (framework, study.scenario, study.runs) == ("my plan.toml", "minsk", 2)
    assert (float(settings["scenario.days"]), float(settings["us.lean"])) == (5, 0.3)
