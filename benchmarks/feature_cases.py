"""The cases of `benchmarks.features`: every command, and what only Python can do, each on a small and a large input."""

from __future__ import annotations

from typing import NamedTuple


class Feature(NamedTuple):
    """The arguments of a command, or a Python program, in which ``SIZE`` stands for the small or the large input.

    Attributes
    ----------
    large
        None if the feature has only one size.
    needs
        The feature whose files it reads.
    typed
        Its standard input.
    """

    text: str
    small: str | int = ""
    large: str | int | None = None
    needs: str = ""
    typed: str = ""


ONE = "--workers 1"
OUT = f"{ONE} --out study"
COMMANDS = {
    "list": Feature("list"),
    "frameworks": Feature("frameworks show snapback"),
    "run": Feature("run --seed 7 --days SIZE", 90, 3650),
    "sweep": Feature(
        f"sweep SIZE {OUT}",
        "--vary arrival_hours=12,60 --runs 200",
        "--vary arrival_hours=12,36,96 --vary bad_faith=0,0.2 --days 730 --runs 1000",
    ),
    "sample": Feature(f"sweep sample-SIZE.toml {OUT}", 20, 200),
    "compare": Feature(f"compare plan forward-tripwire --runs SIZE {OUT}", 100, 2000),
    "what-if": Feature(f"compare plan --change troops=60k --runs SIZE {OUT}", 100, 1000),
    "assumptions": Feature(f"compare plan --change army=700k --assumptions --runs SIZE {OUT}", 200, 400),
    "design": Feature(
        f"design --vary framework.tier_3=kept,none SIZE {OUT}",
        "--vary troops=20k,60k --runs 100 --draws 0",
        "--vary troops=10k,25k,60k --vary framework.tier_2.deadline_hours=48,72 --runs 600 --draws 10",
    ),
    "outlook": Feature(f"outlook --day 60 --runs SIZE {ONE}", 400, 4000),
    "talks": Feature("talks --seed 5 SIZE", "", "--set reliability=0.55"),
    "package": Feature("talks --package line=zone,deployment=rear --runs SIZE", 40, 1000),
    "best-package": Feature(
        "talks --package best SIZE", "--runs 40", "--set russia_position=flexible --runs 1000"
    ),
    "guarantees": Feature(
        f"compare SIZE --quantity lasting_agreement {OUT}",
        "plan snapback --runs 20",
        "plan multi-tier-europe collective-defence snapback --runs 400",
    ),
    "own-guarantee": Feature(
        f"sweep --vary framework.tier_3.decision=lead,each --quantity lasting_agreement --runs SIZE {OUT}",
        20,
        200,
    ),
    "talks-sweep": Feature(f"sweep --vary talks.pressure=0.1,0.3 --runs SIZE {OUT}", 4, 32),
    "effects": Feature("effects study", large="", needs="sweep"),
    "effects-out": Feature("effects study --out exported", large="", needs="sweep"),
    "effects-by": Feature(
        f"effects study --quantity major_attacks --by month --runs SIZE {ONE}", 40, 200, "sweep"
    ),
    "why": Feature(f"effects study --why --quantity major_attacks --runs SIZE {ONE}", 20, 200, "sweep"),
    "report": Feature("report study", large="", needs="compare"),
    "memo": Feature("report study --memo", large="", needs="sweep"),
    "trace": Feature("trace compare.survival.multi-tier --report study", large="", needs="report"),
    "verify": Feature("verify study", large="", needs="sweep"),
    "brief": Feature(f"brief snapback --runs SIZE {ONE}", 20, 100),
    "solve": Feature("solve --framework SIZE --runs 20", "observe-only", "snapback"),
    "learn": Feature(f"learn --generations SIZE --runs 100 {ONE}", 0, 2),
    "validate": Feature(f"validate --runs SIZE --draws 0 {ONE}", 10, 60),
    "signs": Feature(f"validate --signs --runs SIZE {ONE}", 4),
    "predict": Feature("predict SIZE", "", f"--runs 200 {OUT}"),
    "play": Feature("play --seat usa --seed 4 --days SIZE", 60, 365, typed="delegate\n" * 500),
    "exercise": Feature("play --exercise --firm --seed 5", typed="1\n" * 5 + "\n" * 15),
    "app": Feature("app --export page"),
}

OWN_AGENT = """
class Vetoed(ceasefire.Russia):
    def at_opportunity(self, situation):
        level = super().at_opportunity(situation)
        return 0 if self.paired_random(situation, "veto") < 0.3 else level
print(ceasefire.sweep({"reliability": [0.3, 0.6]}, russia=Vetoed, runs=SIZE, workers=1))
"""
BATCH_RUN = """
import mesa
mesa.batch_run(ceasefire.CeasefireModel, {"reliability": [0.3, 0.6]}, rng=range(SIZE), max_steps=9000)
"""
LOAD = """
results = ceasefire.load("study")
attacks = results.about("major_attacks")
print(attacks, results.estimates, results.run_table())
attacks.plot()
ceasefire.memo([results, attacks])
"""
OWN_QUANTITY = """
calm = ceasefire.quantity("the share of calm runs", lambda runs: runs["cases"] < 2, per="run", percent=True)
results = ceasefire.load("study")
print(results.about(calm), results.about(ceasefire.count("option_chosen", option="force"), runs=SIZE, workers=1))
"""
EVENTS = """
import pandas as pd
counts = pd.Series([40] * 28 + [10] * 56, pd.date_range("2025-06-01", periods=84))
print(ceasefire.compare_events(counts, "2025-06-29", runs=SIZE, draws=0))
"""
GYMNASIUM = """
env = ceasefire.game.SeatEnv("russia")
for seed in range(SIZE):
    (observation, _), is_over = env.reset(seed=seed), False
    while not is_over:
        observation, _, is_over, _, _ = env.step(observation["action_mask"].argmax())
"""
PETTINGZOO = """
env = ceasefire.game.env(days=120)
for seed in range(SIZE):
    env.reset(seed=seed)
    for _ in env.agent_iter():
        observation, _, is_over, is_cut, _ = env.last()
        env.step(None if is_over or is_cut else observation["action_mask"].argmax())
"""
PROGRAMS = {
    "py-run": Feature("for k in range(SIZE): print(ceasefire.run(replication=k))", 1, 40),
    "py-model": Feature("for seed in range(SIZE): ceasefire.CeasefireModel(seed=seed).run_for(8760)", 1, 300),
    "py-steps": Feature("model = ceasefire.build(seed=2)\nfor _ in range(SIZE): model.step()", 24, 8760),
    "py-batch-run": Feature(BATCH_RUN, 2, 50),
    "py-compare": Feature("print(ceasefire.compare('plan', 'snapback', runs=SIZE, workers=1))", 100, 1000),
    "py-own-agent": Feature(OWN_AGENT, 20, 300),
    "py-threshold": Feature(
        "print(ceasefire.threshold('reliability', survival=0.8, runs=SIZE, workers=1))", 100, 800
    ),
    "py-load": Feature(LOAD, large="", needs="sweep"),
    "py-own-quantity": Feature(OWN_QUANTITY, 40, 200, "sweep"),
    "py-events": Feature(EVENTS, 60, 1000),
    "py-gymnasium": Feature(GYMNASIUM, 1, 30),
    "py-pettingzoo": Feature(PETTINGZOO, 1, 30),
}

SAMPLE = """
runs = 10
[sample]
method = "latin-hypercube"
size = {size}
[sample.keys]
reliability = [0.1, 1.0]
"cohesion.fatigue" = "evidence"
"""
FILES = {f"sample-{size}.toml": SAMPLE.format(size=size) for size in (20, 200)}
"""The input files of the cases, by name."""
