"""A visitor's question on the talks, from *Ask* or the plan designer, and the answer of ``ceasefire compare`` to it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from analysis.estimation.talks_quantities import LASTING
from analysis.results.result import Result
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.running import configured
from ceasefire.api.sweeps import comparison
from ceasefire.page.answer import CODE_ENDING, answer_chart, answer_tables, answer_words, framework_file_code
from ceasefire.page.ask.talks_controls import GUARANTEE, MAIN_GUARANTEES, SIDE_BY_SIDE, TALKS_CONTROLS
from ceasefire.page.estimates import Known
from ceasefire.page.request import CeasefireRequest, own_framework
from environment.errors import BadInput
from experiments.designs.design import Design
from experiments.designs.kinds import DEFAULT_RUNS, TALKS
from experiments.designs.study_commands import compare_again
from experiments.settings.plain_names import plain_framework, with_plain_incentive
from experiments.sweep import design_of

RUNS = DEFAULT_RUNS
"""Negotiations for each guarantee, as in ``ceasefire compare``."""


@dataclass(frozen=True)
class TalksQuestion:
    """How often a peace is signed and lasts under some built-in `guarantees`, and under the visitor's own, if any.

    `text` is the TOML of that framework.
    """

    guarantees: tuple[str, ...]
    text: str
    settings: Mapping[str, Any]
    runs: int

    @classmethod
    def parse(cls, data: Mapping[str, Any]) -> TalksQuestion:
        """Validate the JSON of a question and return it; raise `BadInput` if it cannot be answered.

        It has the values of the controls, and may have the ``text`` of a framework and ``settings`` of the cease-fire.
        """
        offered = data.get(GUARANTEE, SIDE_BY_SIDE)
        names = MAIN_GUARANTEES if offered == SIDE_BY_SIDE else (offered,)
        own = {key: data[key] for key in ("text", "settings") if key in data}
        requests = [CeasefireRequest.parse({"framework": name, **own}) for name in names]
        _ = requests[0].undrawn  # checks every key before a study, which may name files, gets the settings
        settings = with_plain_incentive(requests[0].settings)
        for name in TALKS_CONTROLS:
            settings |= _settings_of_control(name, data)
        return cls(tuple(request.framework for request in requests), requests[0].text, settings, RUNS)

    @cached_property
    def design(self) -> Design:
        """The design of the comparison."""
        own = [own_framework(self.text)] if self.text else []
        study = comparison((*self.guarantees, *own), self.settings)
        design = design_of(configured(study, runs=self.runs, quantity=LASTING))
        TALKS.check_points(group.scenario for group in design.groups)
        return design

    def result(self, known: Known) -> Result:
        """Return the library's result, simulating any runs that `known` lacks."""
        return results_in_memory(self.design.study, known)

    def answer(self, known: Known, is_precomputed: bool = False) -> dict[str, Any]:
        """Return the words, chart and downloads of the answer, with a sentence on its ``origin``."""
        result = self.result(known)
        words = answer_words(result)
        made = "precomputed" if is_precomputed else "simulated on request"
        return {
            **words,
            **answer_chart(result, is_compact=is_precomputed),
            **answer_tables(result),
            "advice": [self._command(), *words["advice"]],
            "code": self._python_code(),
            "origin": f"This answer was {made}, with {self.runs:,} negotiations for each guarantee.",
        }

    def _command(self) -> dict[str, str]:
        command = compare_again(self.design.study)
        if self.text:
            return {
                "words": "For the same table in a terminal, download your plan and run:",
                "command": command,
            }
        return {"words": "For the same table in a terminal, run:", "command": command}

    def _python_code(self) -> str:
        frameworks = [plain_framework(name) for name in self.design.study.parameters["framework"]]
        lines = ["import ceasefire", ""]
        if self.text:
            lines += framework_file_code(frameworks[-1], self.text)
        keywords = {"quantity": LASTING, "settings": dict(self.settings), "runs": self.runs}
        lines.append("results = ceasefire.compare(")
        lines += [f"    {name!r}," for name in frameworks]
        lines += [f"    {name}={value!r}," for name, value in keywords.items() if value]
        return "\n".join([*lines, *CODE_ENDING])


def _settings_of_control(name: str, data: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the settings for which a control's value stands; raise `BadInput` if it has no such value."""
    control = TALKS_CONTROLS[name]
    value = data.get(name, control.usual)
    for option in control.options:
        if option.value == value:
            return option.settings
    raise BadInput(control.question, value, ", ".join(option.value for option in control.options))
