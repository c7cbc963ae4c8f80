"""``ceasefire talks``, which prints how one negotiation ended, and then its rounds."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from functools import cache
from typing import Any

import mesa  # noqa: F401 - first, since it searches all modules that are loaded

from analysis.talks.negotiation import about, course_json, course_lines
from commands.options import check_out
from commands.stopping import stoppable
from environment.log import write
from environment.package_names import former_names
from environment.talks.packages import schema
from experiments.keys import explain_parameters, meanings_of
from experiments.progress import bar
from experiments.talks.engine import course, prepare
from experiments.talks.setting import WITHOUT_GUARANTEE, explained, resolve_talks
from experiments.talks.worth import Told
from experiments.warmup import warm


def talks_command(
    scenario: str,
    settings: Mapping[str, Any],
    seed: int,
    replication: int,
    engine: str,
    without_guarantees: bool,
    days: float | None,
    log_file: str | None,
    everything: bool,
    explain: str | None,
    out: str | None,
    form: str,
) -> None:
    """Simulate one negotiation and print it; parameters as the options of ``ceasefire talks``."""
    if explain is not None:
        print(_explained(explain))
        return
    folder = check_out(out)
    with stoppable(lambda: "Cease-fires simulated so far are kept; the same command resumes"):
        framework = WITHOUT_GUARANTEE if without_guarantees else "multi-tier"
        setting = resolve_talks(framework, scenario, settings, days)
        warm()
        with progress_bar() as progress:
            worth = prepare(setting, progress)
        negotiation = course(setting, seed, replication, engine)
    if log_file:
        write(negotiation.rows, log_file)
    if folder is not None:
        from analysis.figures.talks import draw_talks_space, talks_space

        folder.mkdir(parents=True, exist_ok=True)
        caption = f"First talks of scenario {setting.name}, seed {seed}, replication {replication}. {about(setting)}."
        for name, content in draw_talks_space(talks_space(setting, negotiation), caption).items():
            (folder / name).write_bytes(content)
    if form == "json":
        print(json.dumps(course_json(setting, worth, negotiation, seed, replication), indent=2))
        return
    heading = f"Talks, scenario {setting.name}, seed {seed}, replication {replication}"
    print("\n".join(course_lines(setting, worth, negotiation, everything, heading)))


def _explained(word: str) -> str:
    """A key of the talks described, or those that a word is found in."""
    return explain_parameters(word, meanings_of(schema()), explained, "ceasefire talks --explain")


@contextmanager
def progress_bar() -> Iterator[Told]:
    """A progress bar for the worth of packages, on standard error and only if it takes time."""
    with ExitStack() as stack:

        @cache
        def opened() -> Any:
            return stack.enter_context(bar(0, "simulating what packages are worth", "cease-fire", quiet=1.0))

        def update(done: int, of: int) -> None:
            shown = opened()  # where everything is stored, nothing is reported and no bar appears
            shown.total = of
            shown.update(done - shown.n)

        yield update


__getattr__ = former_names(__name__)
