"""Report the optimal violator's solution as text and JSON."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from analysis.estimation.estimates import Estimate
from ceasefire.solvers.exact.policy_text import policy_sentences
from ceasefire.solvers.exact.responses import shared_reliability
from ceasefire.solvers.exact.solution import Solution
from environment.data import tables
from environment.frameworks.framework import caveats
from environment.support.formatting import counted
from experiments.settings.reduced import SELF_DEFENCE


@dataclass(frozen=True)
class SimulationCheck:
    """Simulated checks of a solution, in units of utility a year (of effort, for responders)."""

    runs: int  # runs of each built-in rule
    checked: int  # runs of the optimal policy
    seed: int
    solved: Estimate
    cut: float  # largest value that can lie beyond the horizon
    regret: dict[str, Estimate]  # each built-in rule's paired shortfall against the optimal policy
    responders: dict[str, Estimate]  # by alternative rule of the responders: their gain from it
    elsewhere: dict[str, Estimate]  # by simplification removed: value of the policy without it
    violence: Estimate  # line-days in a year, including those after the cease-fire ends
    war: Estimate  # chance of direct war within a year
    cost: Estimate  # units of effort in the first year


ROUNDED = 0.005


@dataclass(frozen=True)
class SolvedFramework:
    """The optimal violator under a framework and with monitoring only, with any simulated checks."""

    framework: str
    solution: Solution
    observed: Solution  # observe-only, monitoring as it is in the framework
    reliability: tuple[float, ...]  # R_k by tier, in the full scenario
    simulated: SimulationCheck | None
    game: dict[str, Any] | None  # the game with strategic responders
    game_sentences: list[str]
    digest: str
    game_tree: str = ""  # that game in Gambit's format


def as_json(solved: SolvedFramework) -> dict[str, Any]:
    """Return a solved framework as JSON-compatible values."""
    low, high = solved.solution.bound
    joint, result = solved.solution.joint, solved.solution.result
    body: dict[str, Any] = {
        "framework": solved.framework,
        "exploitability": solved.solution.exploitability,
        "low": low,
        "high": high,
        "unit": "utility a year",
        "observe_only": solved.observed.exploitability,
        "share_of_observe_only": solved.solution.exploitability / solved.observed.exploitability,
        "policy": policy_sentences(solved.solution),
        "regret": {},
        "reduced": {
            "sectors": _sectors(solved.solution),
            "tick_hours": joint.world.p.time_tick_hours,
            "states": joint.size,
            "slow_states": joint.slow.size,
            "ticks_of_iteration": result.ticks,
            "discount_per_year": solved.solution.rate,
            "payoff_collapse": joint.world.p.payoff_collapse,
            "payoff_direct_war": joint.world.p.payoff_direct_war,
            "delivery": list(solved.reliability),
            "scenario": solved.digest,
            "switches": {key: value for key, (value, _) in _switches(solved.solution).items()},
        },
    }
    if solved.simulated is not None:
        body |= _simulated(solved.simulated)
    if solved.game is not None:
        body["responders_who_think"] = solved.game
    return body


def _simulated(s: SimulationCheck) -> dict[str, Any]:
    return {
        "regret": {name: _interval(e) for name, e in s.regret.items()},
        "simulated": {
            **_interval(s.solved),
            "runs": s.checked,
            "seed": s.seed,
            "beyond_horizon_at_most": s.cut,
        },
        "responders_regret": {name: _interval(e) for name, e in s.responders.items()},
        "elsewhere": {name: _interval(e) for name, e in s.elsewhere.items()},
        "violence": _interval(s.violence),
        "war": _interval(s.war),
        "cost": _interval(s.cost),
    }


def _interval(e: Estimate) -> dict[str, float]:
    return {"value": e.value, "low": e.low, "high": e.high}


def _sectors(solution: Solution) -> list[str]:
    p = solution.joint.world.p
    first = p.opportunities_first_sector - 1
    return [tables.sectors()[first + i].name for i in range(p.opportunities_sectors)]


def as_text(solved: SolvedFramework) -> str:
    """Return the full text report on a solved framework: its value, policy, checks and assumptions."""
    solution = solved.solution
    joint, (low, high) = solution.joint, solution.bound
    p = joint.world.p
    away = 1.0 - solution.exploitability / solved.observed.exploitability
    odds = (
        ", ".join(_odds(k, r, shared_reliability(joint.world, k)) for k, r in enumerate(solved.reliability))
        or "no tiers"
    )
    lines = [
        f"{solved.framework}: {solution.exploitability:.1f} [{low:.1f}, {high:.1f}] units of utility a year "
        f"for the optimal violator (solver's bounds in brackets)",
        f"  This is {away:.0%} less than the {solved.observed.exploitability:.1f} with monitoring only.",
        *caveats([solved.framework]),
        "",
        f"Policy of the optimal violator in the initial state ({_start(solution)})",
        *(f"  {sentence}" for sentence in policy_sentences(solved.solution)),
    ]
    if solved.simulated is not None:
        lines += _simulated_lines(solved.simulated, solution)
    if solved.game_sentences:
        lines += [
            "",
            "Strategic responders (an extensive-form game of one breach)",
            *(f"  {s}" for s in solved.game_sentences),
        ]
    lines += [
        "",
        "Assumptions of the reduced scenario (ceasefire run --scenario reduced)",
        f"  {' and '.join(_sectors(solution))}, steps of {p.time_tick_hours:g} h, "
        f"{counted(joint.points, 'value')} of an opportunity, one violation at a time; {joint.size:,} states, "
        f"{solution.result.ticks} rounds of value iteration",
        f"  probability that a substantial force arrives in time: {odds}; the states decide together",
        "  learning is switched off: Russia knows the partners' reliability",
        f"  discount rate {solution.rate:g} per year; a collapse pays {p.payoff_collapse:g} times the opportunity's "
        f"value, and direct war {p.payoff_direct_war:g}",
        "  no renunciation, no unauthorised fire and no false attribution",
        *(f"  {text} ({key}={value:g})" for key, (value, text) in _switches(solution).items()),
        "  These have no effect here: the attribution threshold, who attributes (except for the success rate), past",
        "  breaches, gradual deployment, deadlines, required strengths and expected hours.",
        "  This violator sees all evidence, commitments and arrival times, so no other can gain more in this scenario.",
    ]
    return "\n".join(lines)


SWITCHES = {
    "response.fights": "every coalition state that responds sends combat forces",
    "response.fights_no_troops": "states whose pledges rule out troops also send combat forces",
    "response.fights_usa": "the United States sends combat forces whenever it responds",
    "response.by_measure": "as in model version 12, a tier's measures share one strength",
    "response.asks_again": "each tier is asked only once per case",
    "us.leads_disengaged": "a disengaged United States is reluctant to lead, but may do so",
    "verification.continues": "inquiries into incursions and major attacks can fail",
    "opportunities.opening": "an incursion that meets no response gains no value",
    "opportunities.surprise": "a major attack is worth what Russia expected",
}
"""Settings that the reduced scenario fixes, each with a description of the resulting assumption."""


def _switches(solution: Solution) -> dict[str, tuple[float, str]]:
    """Return the value and the description of each switch under which a solution holds."""
    world, texts = solution.joint.world, dict(SWITCHES)
    if not world.values[SELF_DEFENCE]:
        texts[SELF_DEFENCE] = "Ukraine's local action waits for the inquiry, even against a major attack"
    return {key: (float(world.values[key]), text) for key, text in texts.items()}


def _odds(k: int, computed: float, used: float) -> str:
    text = f"tier {k + 1} {used:.2f}"
    return text if abs(computed - used) < ROUNDED else f"{text} (computed {computed:.2f})"


def _start(solution: Solution) -> str:
    stance, fatigue, ready = solution.joint.slow.states()[solution.joint.slow.first]
    stances = ("disengaged", "conditional", "committed")
    return f"readiness {ready:.0%}, fatigue {fatigue:g}, the US {stances[stance]}, the other sector quiet"


def _row(name: str, e: Estimate, form: str = ".1f") -> str:
    return f"  {name:<44} {e.value:>9{form}} [{e.low:{form}}, {e.high:{form}}]"


def _simulated_lines(s: SimulationCheck, solution: Solution) -> list[str]:
    low, high = solution.bound
    error = s.solved.error
    apart = max(0.0, s.solved.value - high, low - s.cut - s.solved.value) / error if error else 0.0
    lines = [
        "",
        f"Simulated (seed {s.seed}; {s.runs:,} cease-fires unless stated otherwise; 95% intervals)",
        _row(f"yearly gain of the policy ({s.checked:,} runs)", s.solved),
        f"  {apart:.1f} standard errors outside the solver's bounds, allowing {s.cut:.1f} for gains after the horizon",
        _row("violence, line-days in a year", s.violence, ".2f"),
        _row("direct war within a year", s.war, ".3f"),
        _row("cost to responders, effort in a year", s.cost),
        "",
        "Regret: how much less each built-in rule gains per year than the optimal violator",
        *(_row(name, e) for name, e in sorted(s.regret.items(), key=lambda item: item[1].value)),
    ]
    if s.responders:
        best = max(s.responders.items(), key=lambda item: item[1].value)
        lines += [
            "",
            "Responders' yearly gain from another rule, with the violator's policy unchanged (units of effort)",
        ]
        lines += [_row(name, e) for name, e in s.responders.items()]
        if best[1].low > 0.0:
            lines.append(
                f"  the largest gain is {best[1].value:.1f} [{best[1].low:.1f}, {best[1].high:.1f}] ({best[0]})"
            )
        else:
            lines.append("  none of these rules gives a significant gain")
    if s.elsewhere:
        lines += ["", "Yearly gain of the policy when one simplification of the reduced scenario is removed"]
        lines += [_row(name, e) for name, e in s.elsewhere.items()]
    return lines
