"""The web app's precomputed answers, and the answer for a visitor's own settings.

Every estimate is that of ``ceasefire compare`` with the same settings and its default runs and seed.
`page.article.grid` adds the data of the charts.

``python -m ceasefire.page.article.answers [RUNS]`` regenerates the precomputed answers, as does
``ceasefire findings --all``.
``python -m ceasefire.page.article.answers texts`` rewrites only their sentences, without simulating.
"""

from __future__ import annotations

import json
import sys
import tempfile
from collections import Counter
from collections.abc import Mapping
from datetime import date
from functools import lru_cache
from pathlib import Path
from typing import Any

from analysis.estimation.arms import YEAR
from analysis.estimation.estimate_table import MONITORING_ONLY, EstimateTable
from analysis.estimation.quantities import SURVIVAL_TO_HORIZON
from analysis.one_run.explanation import counterfactuals, negligible_change, with_settings
from analysis.one_run.history import simulate_history
from analysis.storage.atomic_folder import place_whole
from ceasefire.page.article.first_section import DAYS
from ceasefire.page.article.grid import picture_data, positions
from ceasefire.page.article.texts import doubts
from ceasefire.page.document import DATA
from ceasefire.page.estimates import RUNS as RUNS
from ceasefire.page.estimates import (
    Known,
    arm_estimates,
    arms_of,
    as_json,
    compared,
    framework_estimates,
    intervals,
    main_estimates,
    yearly_violations,
)
from ceasefire.page.replay.stored import stored_replays
from ceasefire.page.request import CeasefireRequest
from ceasefire.page.tools.seat import stored_crisis
from environment.parameters import defaults
from experiments.compiled import simulate_over_sets
from experiments.designs.kinds import CEASEFIRES
from experiments.designs.study import DEFAULT_SEED
from experiments.settings.scenario import listed_frameworks
from experiments.storage.journal import journal
from experiments.storage.quarantine import rescue_others
from experiments.uncertainty.parameter_sets import (
    ordered_draws,
    replication_scenario,
)
from experiments.versioning.model_record import digest_of
from experiments.versioning.outdated import Key, current_key, describe, read_precomputed

TEMPTED = ("hardly", "strongly")
LONG_YEARS = 7
"""Horizon of the Minsk scenario in years: the time from the first Minsk agreement to its collapse."""
CRISIS_RUNS = 400
"""Runs per option of the precomputed crisis, as in the debrief of a game."""
STORED = 4
"""Number of precomputed replays, which can be watched while the model is still loading."""


def questions() -> Mapping[str, Mapping[str, Any]]:
    """Return the settings of each "What if" question by its key; ``plan`` has the default settings."""
    usual = defaults()
    small = {}
    for level in ("harassing_fire", "sustained_shelling"):
        small[f"ladder.{level}.gain"] = 2 * float(usual[f"ladder.{level}.gain"])
        small[f"ladder.{level}.loss"] = float(usual[f"ladder.{level}.loss"]) / 2
    return {
        "plan": {},
        "us": {"settings": {"us.initial_stance": "disengaged", "us.returns_per_year": 0}},
        "europe": {"framework": "multi-tier-europe"},
        "small": {"settings": small},
        "minsk": {"scenario": "minsk"},
        "kept": {"settings": {"reliability.coalition": 0.9, "reliability.usa": 0.9}},
        "broken": {"settings": {"reliability.coalition": 0.2, "reliability.usa": 0.2}},
        "cautious": {"settings": {"rules.ukraine": "cautious"}},
        "hawkish": {"settings": {"rules.ukraine": "hawkish"}},
    }


@lru_cache(maxsize=2)
def _usual(runs: int) -> tuple[EstimateTable, Mapping[str, bytes]]:
    """Return the plan's estimates with its usual settings, and its runs, whose baselines many settings share."""
    known: dict[str, bytes] = {}
    return compared(CeasefireRequest.parse({}), runs, known), known


def answers(runs: int = RUNS, known: Known | None = None) -> dict[str, Any]:
    """Return all precomputed numbers with their sentences; `known` keeps what is simulated with this many runs."""
    known = {} if known is None else known
    (usual, shared), stored = _usual(runs), dict[str, dict[str, Any]]()
    known.update({name: shard for name, shard in shared.items() if name not in known})
    for key, question in questions().items():
        print(f"ceasefire: answers of the web app: {key}", file=sys.stderr, flush=True)
        table = compared(CeasefireRequest.parse(question), runs, known)
        stored[key] = {
            "asked": question,
            **arm_estimates(table, usual),
            "best": main_estimates(table, usual),
            "likely": intervals(table),
        }
    long = compared(CeasefireRequest.parse(questions()["minsk"]), runs, known, LONG_YEARS * YEAR)
    plan, monitors = as_json(
        long.row(SURVIVAL_TO_HORIZON, 0).value, long.row(SURVIVAL_TO_HORIZON, 0, arm=MONITORING_ONLY).value
    )
    stored["minsk"]["lasting"] = {"years": LONG_YEARS, "plan": plan, "monitors": monitors}
    tempted = {
        kind: main_estimates(
            compared(CeasefireRequest.parse({"settings": {"violator": kind}}), runs, known), usual
        )
        for kind in TEMPTED
    }
    numbers = {
        "model": fingerprint(),
        "key": _key(runs)._asdict(),
        "runs": runs,
        "questions": stored,
        "tempted": tempted,
    }
    numbers |= {
        "date": date.today().isoformat(),
        "basis": usual.basis,
        "parameter_sets": len(ordered_draws()),
    }
    for name, count in (("saves", count_saved), ("breaches", count_breaches)):
        if name not in known:
            known[name] = count(runs)
        numbers[name] = known[name]
    grid = picture_data(runs, known)
    charts = {
        "grid": grid,
        "frameworks": framework_estimates(runs, known),
    }
    return with_texts(numbers | charts)


def with_texts(numbers: Mapping[str, Any]) -> dict[str, Any]:
    """Return the precomputed numbers together with the sentences that are generated from them."""
    return {**numbers, "doubts": doubts(numbers["questions"]["plan"], numbers["tempted"])}


def count_saved(runs: int) -> dict[str, Any]:
    """Count the plan's runs that end within a year, and how many of them each single change saves."""
    usual = CeasefireRequest.parse({}).undrawn
    lost = _replications(runs, held=False)
    tried = {each.key: each.settings for each in counterfactuals(usual)}
    tried["trifle"] = negligible_change(usual)

    def saved(settings: Mapping[str, Any]) -> int:
        changed = with_settings(usual, settings)
        again = (simulate_over_sets(changed, DEFAULT_SEED, range(k, k + 1))["ending"][0] for k in lost)
        return sum(ending == "survived" for ending in again)

    return {"lost": len(lost), "saved": {key: saved(settings) for key, settings in tried.items()}}


def count_breaches(runs: int) -> dict[str, Any]:
    """Count, in the plan's runs, the first and last violators, endings, Ukraine's violations and missed deadlines."""
    usual, plan = CeasefireRequest.parse({}).undrawn, arms_of(_usual(runs)[0])["plan"]
    month = with_settings(usual, {"scenario.days": DAYS[0]})
    begun, ended = (
        [simulate_history(replication_scenario(each, DEFAULT_SEED, k), DEFAULT_SEED, k) for k in numbers]
        for each, numbers in ((month, range(runs)), (usual, _replications(runs, held=False)))
    )
    met, missed = (float(plan.column(f"deadlines_{name}").sum()) for name in ("met", "missed"))
    return {
        "first": Counter(each.violations[0].side if each.violations else "nobody" for each in begun),
        "fatal": Counter(each.fatal.side if each.fatal else "nobody" for each in ended),
        "endings": Counter(each.ending for each in ended),
        "ukraine": yearly_violations(plan, "_ukraine"),
        "missed": round(missed / (met + missed), 4),
    }


def _replications(runs: int, held: bool) -> list[int]:
    endings = arms_of(_usual(runs)[0])["plan"].runs["ending"]
    return [k for k, ending in enumerate(endings) if (ending == "survived") == held]


def _key(runs: int) -> Key:
    asked = [*questions().values(), *({"framework": name} for name in listed_frameworks())]
    asked += [{"settings": {"violator": kind}} for kind in TEMPTED]
    requests = (*map(CeasefireRequest.parse, asked), *positions().values())
    scenarios = [describe(request.undrawn) for request in requests]
    return current_key(
        CEASEFIRES, [DAYS, LONG_YEARS, STORED, [*questions()], [*positions()], scenarios], runs
    )


def fingerprint() -> str:
    """Return a digest of the key that precomputed answers would have now (`experiments.versioning.outdated`)."""
    return digest_of(_key(RUNS))


def write_stories(folder: Path, count: int, with_reruns: bool, runs: int = RUNS) -> None:
    """Write precomputed replays, with explanations of their endings, and their index ``runs.json``.

    Parameters
    ----------
    folder
        The web app's ``data`` folder.
    count
        Number of cease-fires.
    with_reruns
        Whether to include the first cease-fire's counterfactual reruns, so that they can be watched without a server.
    runs
        Number of replications to choose the cease-fires from.
    """
    for name, content in stored_replays(count, with_reruns, runs):
        write_json(folder / f"{name}.json", content)


def write_json(path: Path, content: Any) -> None:
    """Write content to a compact JSON file."""
    text = json.dumps(content, ensure_ascii=False, separators=(",", ":"), allow_nan=False)
    path.write_text(text + "\n", encoding="utf-8", newline="\n")


def why_outdated() -> str:
    """Return why the precomputed answers are outdated; an empty string if they are current."""
    path = DATA / "answers.json"
    stored = read_precomputed(path)
    return _key(RUNS).why_outdated(stored.get("key"))


def stale() -> bool:
    """Return whether the precomputed answers are outdated."""
    return bool(why_outdated())


def renew(folder: Path = DATA, runs: int = RUNS) -> None:
    """Regenerate the web app's precomputed data and replace the old files. An interrupted call resumes.

    Parameters
    ----------
    folder
        The web app's ``data`` folder, which is created if necessary.
    runs
        Runs per arm behind each estimate.
    """
    with journal(f"answers-{runs}") as kept, tempfile.TemporaryDirectory() as made:
        aside = Path(made)
        write_json(aside / "answers.json", answers(runs, kept))
        write_stories(aside, STORED, with_reruns=False, runs=runs)
        renew_crisis(aside, runs)
        files = {path.name: path.read_bytes() for path in aside.iterdir()}
        rescue_others(folder, folder, [*map(folder.joinpath, files), *folder.glob("run-*.json")])
        place_whole(folder, files, folder.absolute().parent, ".answers-")


def renew_texts(folder: Path = DATA) -> None:
    """Rewrite the sentences of the precomputed answers from their stored numbers."""
    path = folder / "answers.json"
    write_json(path, with_texts(json.loads(path.read_text("utf-8"))))


def renew_crisis(folder: Path = DATA, runs: int = RUNS) -> None:
    """Rewrite the stored crisis of *Take a seat*, which names the current version of the game."""
    write_json(folder / "seat.json", stored_crisis(min(runs, CRISIS_RUNS)))


if __name__ == "__main__":
    if sys.argv[1:] == ["texts"]:
        renew_texts()
    elif sys.argv[1:] == ["crisis"]:
        renew_crisis()
    else:
        from experiments.running.warmup import warm

        warm()
        renew(runs=int(sys.argv[1]) if len(sys.argv) > 1 else RUNS)
