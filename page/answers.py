"""The numbers of the page: how often cease-fires hold, under each question, and how sure that is.

Each question has its best guesses under ``best``; the arms beside them are at the default parameters, as the
stored cease-fires that can be watched and a visitor's own settings are. `page.grid` adds the two pictures.

``python -m page.answers [RUNS]`` simulates and stores them; it is part of ``ceasefire findings --all``.
"""

from __future__ import annotations

import hashlib
import json
import sys
import tempfile
from collections import Counter
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from functools import lru_cache
from pathlib import Path
from typing import Any

import numpy as np

from analysis.atomic_folder import place_whole
from analysis.documents.shown import WAR
from analysis.likely import (
    ADDED,
    DRAWS,
    EUROPE,
    GAINED,
    UNITED_STATES,
    Gain,
    Simulator,
    stored_draws,
    three_arms,
)
from analysis.likely import RUNS as RUNS_A_DRAW
from analysis.one_run.explanation import counterfactuals, negligible_change, with_settings
from analysis.one_run.history import simulate_history
from analysis.quantities import HOLDS, KEPT, QUANTITIES, YEAR, Arm, estimate, estimate_change, partner_tiers
from environment.parameters import defaults
from experiments.compiled import simulate_many
from experiments.identity import SEMANTICS
from experiments.journal import journal
from experiments.scenario import Scenario
from experiments.study import DEFAULT_SEED
from experiments.workers import processors
from page.document import DATA
from page.first_section import DAYS
from page.grid import ARMS, Known, grid, likely_ranges, positions
from page.request import CeasefireRequest, explanation, playback
from page.texts import VARIANTS, doubts, first_reply, own_reply, reply

RUNS, QUICK = 1000, 400
"""Cease-fires at the default parameters behind a stored number, and behind one that a visitor waits for."""
FEWEST = 20
"""Draws of the posterior at least; fewer runs than `DRAWS` get as many draws as runs."""
TEMPTED = ("hardly", "strongly")
LONG_YEARS = 7
"""Years for which a line like that of Minsk is followed: from the first agreement to its end."""
STORED = 4
"""Cease-fires that the page has ready before its server is."""
PROBE = 60
"""Cease-fires whose outcomes show whether stored answers are those of this model."""
KINDS = {"small": (1, 2), "strikes": (3,)}
"""Levels of the violations that the page counts."""

type Arms = Mapping[str, Arm]
"""The same cease-fires with the plan, where Ukraine acts alone and with monitors alone, on the same random numbers."""


def questions() -> Mapping[str, Mapping[str, Any]]:
    """The settings behind each question of the page; "plan" is the plan with its usual settings."""
    usual = defaults()
    small = {}
    for level in ("harassing_fire", "sustained_shelling"):
        small[f"ladder.{level}.gain"] = 2 * float(usual[f"ladder.{level}.gain"])
        small[f"ladder.{level}.loss"] = float(usual[f"ladder.{level}.loss"]) / 2
    return {
        "plan": {},
        "us": {"settings": dict(UNITED_STATES["never"][1])},
        "europe": {"framework": EUROPE},
        "small": {"settings": small},
        "minsk": {"scenario": "minsk"},
        "kept": {"settings": {"reliability.coalition": 0.9, "reliability.usa": 0.9}},
        "broken": {"settings": {"reliability.coalition": 0.2, "reliability.usa": 0.2}},
        "cautious": {"settings": {"rules.ukraine": "cautious"}},
        "hawkish": {"settings": {"rules.ukraine": "hawkish"}},
    }


def simulate_arms(scenarios: Sequence[Scenario], runs: int, seed: int = DEFAULT_SEED) -> list[Arm]:
    """Simulate scenarios beside each other, on the same random numbers."""

    def arm(scenario: Scenario) -> Arm:
        columns = simulate_many(scenario, seed, range(runs)) | {"replication": np.arange(runs)}
        return Arm(columns, float(scenario.values["scenario.days"]), partner_tiers(scenario.framework))

    with ThreadPoolExecutor(2) as crew:
        return list(crew.map(arm, scenarios))


def arms(scenario: Scenario, runs: int, known: Known | None = None) -> Arms:
    """Simulate the arms of a scenario at the default parameters, but for those that are `known` by their digest."""
    known = {} if known is None else known
    named = [(each.digest(), each) for each in three_arms(scenario)]
    missing = {digest: each for digest, each in named if digest not in known}
    known.update(zip(missing, simulate_arms([*missing.values()], runs), strict=True))
    return {name: known[digest] for name, (digest, _) in zip(ARMS, named, strict=True)}


@lru_cache(maxsize=2)
def _usual(runs: int) -> Arms:
    return arms(CeasefireRequest.parse({}).resolved, runs)


def _known(runs: int) -> dict[str, Arm]:
    """The usual arms by their digest: settings that concern partners alone share two of them."""
    digests = (each.digest() for each in three_arms(CeasefireRequest.parse({}).resolved))
    return dict(zip(digests, _usual(runs).values(), strict=True))


def measure(both: Arms, usual: Arms) -> dict[str, dict[str, Any]]:
    """Each arm at the default parameters, and how much more often they hold than with the usual settings."""
    measures = {}
    for name, arm in both.items():
        holds, more = estimate(QUANTITIES[HOLDS], arm), estimate_change(QUANTITIES[HOLDS], arm, usual[name])
        endings = np.asarray(arm.runs["ending"])
        measures[name] = {
            "holds": _as_json(holds.value, holds.low, holds.high),
            "more": _as_json(more.value, more.low, more.high),
            "attacks": round(estimate(QUANTITIES["attacks"], arm).value, 3),
            "kept": _as_json(estimate(QUANTITIES[KEPT], arm).value)[0],
            "endings": {str(ending): int(np.sum(endings == ending)) for ending in np.unique(endings)},
            **_yearly(arm),
        }
    return measures


def best_guesses(gain: Gain, usual: Gain) -> dict[str, Any]:
    """The same as best guesses, with intervals of sampling; differences and the risk of war with likely ranges."""
    guesses, before, draws = gain.guesses(), usual.guesses(), gain.draws()
    best: dict[str, Any] = {"draws": len(gain), "runs": len(gain) * RUNS_A_DRAW}
    for name, end in ARMS.items():
        holds, more = guesses[HOLDS + end].interval, (guesses[HOLDS + end] - before[HOLDS + end]).interval
        best[name] = {
            "holds": _as_json(draws.best(HOLDS + end), max(holds.low, 0.0), min(holds.high, 1.0)),
            "more": _as_json(more.value, more.low, more.high),
            "attacks": round(draws.best("attacks" + end), 3),
        }
    best["plan"]["kept"] = _as_json(draws.best(KEPT))[0]
    return best | {key: _as_json(draws.best(key), *draws.range(key)) for key in (ADDED, GAINED, WAR)}


def _as_json(*numbers: float) -> list[float | None]:
    return [round(float(each), 6) if np.isfinite(each) else None for each in numbers]


def quick_answer(data: Mapping[str, Any]) -> dict[str, Any]:
    """How often cease-fires hold with settings of a visitor's own, and with the usual ones, from fewer runs."""
    return _quick_answer(
        json.dumps(replace(CeasefireRequest.parse(data), seed=1, replication=0).as_json()), QUICK
    )


@lru_cache(maxsize=64)
def _quick_answer(request: str, runs: int) -> dict[str, Any]:
    """A class that opens one link waits for one simulation."""
    usual = _usual(runs)
    measures = measure(arms(CeasefireRequest.parse(json.loads(request)).resolved, runs, _known(runs)), usual)
    before = measure(usual, usual)
    return {"runs": runs, **measures, "usual": before, "text": own_reply(measures, before)}


def answers(runs: int = RUNS, known: Known | None = None) -> dict[str, Any]:
    """Everything that the page says in numbers; `known` keeps all that is simulated for it with as many runs."""
    known = {} if known is None else known
    simulator = Simulator(min(DRAWS, max(FEWEST, runs)), arms=known)
    usual, stored = _usual(runs), dict[str, dict[str, Any]]()
    known.update({digest: arm for digest, arm in _known(runs).items() if digest not in known})
    plan = simulator.gain(CeasefireRequest.parse({}).resolved)
    for key, question in questions().items():
        print(f"ceasefire: answers of the page: {key}", file=sys.stderr, flush=True)
        scenario = CeasefireRequest.parse(question).resolved
        gain = simulator.gain(scenario)
        stored[key] = {
            "asked": question,
            **measure(arms(scenario, runs, known), usual),
            "best": best_guesses(gain, plan),
            "likely": likely_ranges(gain),
        }
    long = CeasefireRequest.parse(
        {"scenario": "minsk", "settings": {"scenario.days": LONG_YEARS * YEAR}}
    ).resolved
    full, _, alone = three_arms(long)
    held = [float(arm.ended("survived").mean()) for arm in simulate_arms([full, alone], max(2, runs // 4))]
    stored["minsk"]["lasting"] = {"years": LONG_YEARS, "plan": held[0], "monitors": held[1]}
    tempted = {
        kind: best_guesses(
            simulator.gain(CeasefireRequest.parse({"settings": {"violator": kind}}).resolved), plan
        )
        for kind in TEMPTED
    }
    numbers = {"model": fingerprint(), "runs": runs, "questions": stored, "tempted": tempted}
    numbers["date"] = date.today().isoformat()
    for name, count in (("saves", count_saved), ("breaches", count_breaches)):
        if name not in known:
            known[name] = count(runs)
        numbers[name] = known[name]
    return with_texts(numbers | {"grid": grid(simulator, runs, known)})


def with_texts(numbers: Mapping[str, Any]) -> dict[str, Any]:
    """The numbers of the page with the sentences on them."""
    stored, tempted = numbers["questions"], numbers["tempted"]
    usual = stored["plan"]
    first = first_reply(usual["best"], tempted["strongly"])
    said = {
        key: {**answer, "text": first if key == "plan" else reply(key, answer, usual)}
        for key, answer in stored.items()
    }
    return {**numbers, "questions": said, "variants": VARIANTS, "doubts": doubts(usual, tempted)}


def count_saved(runs: int) -> dict[str, Any]:
    """Of the cease-fires that end early under the plan, how many each single change saves."""
    usual = CeasefireRequest.parse({}).resolved
    lost = _replications(runs, held=False)
    tried = {each.key: each.settings for each in counterfactuals(usual)}
    tried["trifle"] = negligible_change(usual)

    def saved(settings: Mapping[str, Any]) -> int:
        scenario = with_settings(usual, settings)
        again = (simulate_many(scenario, DEFAULT_SEED, range(k, k + 1))["ending"][0] for k in lost)
        return sum(ending == "survived" for ending in again)

    with ThreadPoolExecutor(processors()) as crew:
        return {"lost": len(lost), "saved": dict(zip(tried, crew.map(saved, tried.values()), strict=True))}


def count_breaches(runs: int) -> dict[str, Any]:
    """Under the plan at the default parameters: who breaks cease-fires first, how often and last; deadlines missed."""
    usual, plan = CeasefireRequest.parse({}).resolved, _usual(runs)["plan"]
    month = with_settings(usual, {"scenario.days": DAYS[0]})
    begun = (simulate_history(month, DEFAULT_SEED, k).violations for k in range(min(runs, QUICK)))
    fatal = (simulate_history(usual, DEFAULT_SEED, k).fatal for k in _replications(runs, held=False))
    met, missed = (float(plan.column(f"deadlines_{name}").sum()) for name in ("met", "missed"))
    return {
        "first": Counter(violations[0].side if violations else "nobody" for violations in begun),
        "fatal": Counter(violation.side if violation else "nobody" for violation in fatal),
        "ukraine": _yearly(plan, "_ukraine"),
        "missed": round(missed / (met + missed), 4),
    }


def _yearly(arm: Arm, side: str = "") -> dict[str, float]:
    """Violations of each of `KINDS` in a year in force; by Russia, or with the end of Ukraine's columns."""
    years = float(arm.years.sum())
    return {
        kind: round(sum(float(arm.column(f"violations_{k}{side}").sum()) for k in levels) / years, 1)
        for kind, levels in KINDS.items()
    }


def _replications(runs: int, held: bool) -> list[int]:
    endings = _usual(runs)["plan"].runs["ending"]
    return [k for k, ending in enumerate(endings) if (ending == "survived") == held]


def fingerprint() -> str:
    """What stored answers and a model have in common: the scenarios, the plan's draws, and how some runs end."""
    digest = hashlib.sha256(f"{SEMANTICS} {DAYS} {[*positions()]}".encode())
    for request in (*map(CeasefireRequest.parse, questions().values()), *positions().values()):
        digest.update(request.resolved.digest().encode())
    usual = CeasefireRequest.parse({}).resolved
    draws = stored_draws(usual)
    digest.update(f"{draws.best(HOLDS):.5f}".encode() if draws else b"")
    runs = simulate_many(usual, DEFAULT_SEED, range(PROBE))
    for ending, days in zip(runs["ending"], runs["days_survived"], strict=True):
        digest.update(f"{ending} {days:.3f}\n".encode())
    return digest.hexdigest()[:16]


def write_stories(folder: Path, count: int, with_reruns: bool, runs: int = RUNS) -> None:
    """Write some cease-fires with the reasons for their endings, and a list of them.

    Parameters
    ----------
    folder
        ``data`` of a page.
    count
        How many; first one that has much to show in a short time, then some that held and some that did not.
    with_reruns
        Whether the first is also written with each change, so that these can be watched without a server.
    runs
        Cease-fires among which they are looked for.
    """
    usual = CeasefireRequest.parse({})
    lost, held = _replications(runs, held=False), _replications(runs, held=True)
    opening = min(lost or held, key=lambda k: _dullness(playback(replace(usual, replication=k))))
    others = (k for k in lost if k != opening)
    chosen = [opening, *held[: count // 2], *others][:count]
    listed: list[dict[str, Any]] = []
    for request in (replace(usual, replication=k) for k in chosen):
        story = {**playback(request), "why": explanation(request)}
        name = f"{request.seed}-{request.replication}"
        reruns = story["why"].get("reruns", ()) if with_reruns and not listed else ()
        for rerun in reruns:
            other = replace(request, settings=rerun["settings"])
            write_json(
                folder / f"run-{name}-{rerun['key']}.json", {**playback(other), "why": explanation(other)}
            )
        write_json(folder / f"run-{name}.json", story)
        changes = {rerun["key"]: rerun["settings"] for rerun in reruns}
        listed.append({"run": name, "ending": story["ending"], "reruns": changes})
    write_json(folder / "runs.json", listed)


def _dullness(story: Mapping[str, Any]) -> float:
    """How little a cease-fire has to show: the first screen wants an attack, called partners and an end soon after."""
    attacks = sum(any(level == 5 for _, level in spell["steps"]) for spell in story["spells"])
    called = any("called" in tier for breach in story["breaches"] for tier in breach["tiers"])
    return float(story["days"]) + 100 * (not attacks) + 40 * (not called) + 5 * attacks


def write_json(path: Path, content: Any) -> None:
    """Write one file of the page."""
    text = json.dumps(content, ensure_ascii=False, separators=(",", ":"), allow_nan=False)
    path.write_text(text + "\n", encoding="utf-8", newline="\n")


def stale() -> bool:
    """Whether the stored answers are those of another model, or of fewer runs."""
    path = DATA / "answers.json"
    stored = json.loads(path.read_text("utf-8")) if path.is_file() else {}
    return (stored.get("model"), stored.get("runs")) != (fingerprint(), RUNS)


def renew(folder: Path = DATA, runs: int = RUNS) -> None:
    """Simulate what the page stores, and write it in place of what is there; it resumes after a stop.

    Parameters
    ----------
    folder
        ``data`` of a page, which need not exist.
    runs
        Cease-fires behind a number.
    """
    with journal(f"answers-{runs}") as kept, tempfile.TemporaryDirectory() as made:
        aside = Path(made)
        write_json(aside / "answers.json", answers(runs, kept))
        write_stories(aside, STORED, with_reruns=False, runs=runs)
        files = {path.name: path.read_bytes() for path in aside.iterdir()}
        place_whole(folder, files, folder.absolute().parent, ".answers-")


if __name__ == "__main__":
    from experiments.warmup import warm

    warm()
    renew(runs=int(sys.argv[1]) if len(sys.argv) > 1 else RUNS)
