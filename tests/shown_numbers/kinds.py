"""Every kind of result that a folder can hold, with the cases that it was asked to run."""

from functools import partial

import ceasefire
from tests.shown_numbers.by_hand import (
    AllAssumptions,
    Explanation,
    Hypercube,
    Kind,
    Morris,
    Number,
    Ranges,
    Ranking,
    Sobol,
    Terms,
    Threshold,
)
from tests.shown_numbers.invented_runs import strength


def shares(*values, **settings):
    """Return levels of reliability, as data and as printed labels have them."""
    return {rf"{value:.0%}|\b{value}\b": {"reliability": value, **settings} for value in values}


def sweep(**fields):
    return partial(ceasefire.sweep, fields)


def sampled(method, size=4, **fields):
    keys = {"reliability": [0.2, 0.9], "response.preagreed_mean_hours": [6, 60]}
    return sweep(sample={"method": method, "size": size, "keys": keys}, **fields)


def explanation(**options):
    return ceasefire.sweep(THREE, **options).why("major_attacks", runs=400, progress=False)


THREE = {"reliability": [0.2, 0.6, 0.9]}
RELIABILITY = shares(0.2, 0.6, 0.9)
FRAMEWORKS = {"plan|multi-tier": {}, "snapback": {"framework": "snapback"}}
CHANGE = {"before|(?<!instead of )41%": {}, "after|difference|80%": {"reliability": 0.8}}
OPTIONS = {"as agreed": {}, "slow": {"arrival_hours": 72}, "firm": {"reliability": 0.8}}
SWITCHES = {"all mechanisms|none|original": {}, "nobody|deterrence": {"left": 0.7}, "wear": {"left": 0.2}}
SIDES = {"before|20%": {"reliability": 0.2}, "after|90%": {"reliability": 0.9}}
DELAYS = {r"\b6\b": {"arrival_hours": 12}, r"\b60\b": {"arrival_hours": 66}}
HOURS = {"36": {}, "72": {"arrival_hours": 72}}
SHARED_TALKS = {  # 9 of the 20 lucks agree in both cases; 4 of these change the army, and one more the line
    "800,000.*in the talks": Number(4 / 9, "percentage points"),
    "600,000.*in the talks": Number(-4 / 9, "percentage points"),
    "on other terms": Number(100, "number"),
    "^talks that agree in both cases": Number(180, "number"),
}

PRESSURES = {
    r"twice the usual|\b0.2\b": {"reliability": 0.2},
    r"8 times the usual|\b0.8\b": {"reliability": 0.8},
}
KINDS = {
    "sweep": Kind(sweep(parameters=THREE), "UsualAnswer", (RELIABILITY,), stated=(51.1, 74.55)),
    "curve": Kind(
        sweep(parameters={"reliability": [0.1, 0.2, 0.41, 0.6, 0.9]}),
        "UsualAnswer",
        (shares(0.41, 0.1, 0.2, 0.6, 0.9),),
        about="",
        stated=(47.75, 74.55),
    ),
    "comparison": Kind(
        partial(ceasefire.compare, "plan", "snapback"), "UsualAnswer", (FRAMEWORKS,), stated=(58.135, 52.641)
    ),
    "what-if": Kind(
        partial(ceasefire.compare, changes={"reliability": 0.8}),
        "WhatIfAnswer",
        (CHANGE,),
        stated=(58.135, 71.2),
    ),
    "what-if of two frameworks": Kind(
        partial(ceasefire.compare, "plan", "snapback", changes={"reliability": 0.8}),
        "WhatIfAnswer",
        (FRAMEWORKS, CHANGE),
        about="",
        comparisons=3,
        others={
            "^change in .*snapback": Number(-0.067 * 2 * (0.8 - 0.41), "percentage points"),
            "snapback": Number(-0.067 * 2 * 0.41, "percentage points"),
        },
    ),
    "ranked assumptions": Ranking(
        partial(ceasefire.compare, assumptions=True),
        "AssumptionRanking",
        ({"before|as assumed|unchanged|^(the )?plan$": {}} | shares(0.22, 0.8) | DELAYS,),
        comparisons=4,
        stated=(37.7, 58.135),
        runs=240,
        units=60,
    ),
    "ranges": Ranges(
        partial(ceasefire.compare, reliability="0.2..0.8", quantity="cost"),
        "QuantityResults",
        (shares(0.2, 0.8) | {"plan|multi-tier": {"reliability": 0.5}},),
        quantities=("cost",),
        about="",
        stated=(630, 1260),
        tolerance=0.1,
    ),
    "grid at fixed parameters": Kind(
        sweep(
            parameters={"reliability": [0.2, 0.9], "arrival_hours": [36, 72]},
            quantity="cost",
            fixed_parameters=True,
        ),
        "QuantityResults",
        (shares(0.2, 0.9), HOURS),
        quantities=("cost",),
        about="major_attacks",
        comparisons=3,  # two on average, and four by case
        stated=(588, 1323),
        units=400,
    ),
    "difference from a baseline": Kind(
        partial(ceasefire.sweep, THREE, quantity="major_attacks", baseline="Ukraine alone"),
        "QuantityResults",
        (RELIABILITY,),
        quantities=("major_attacks",),
        about="",
        stated=(-1.74, -4.785),
    ),
    "several quantities": Kind(
        sweep(parameters=THREE, quantity="survival", answer={"also": ["cost", "war_risk"]}),
        "SeveralQuantities",
        (RELIABILITY,),
        quantities=("survival", "cost", "war_risk"),
        about="",
        stated=(51.1, 74.55),
    ),
    "ranking": Ranking(
        sweep(named={"option": OPTIONS}, figure={"ranking": "gains"}),
        "RankingAnswer",
        (OPTIONS,),
        comparisons=2,
        stated=(58.135, 71.2),
    ),
    "threshold": Threshold(
        sweep(parameters=THREE, target={"quantity": "major_attacks", "at_most": 4.515}),
        "ThresholdAnswer",
        (RELIABILITY,),
        quantities=("major_attacks",),
        about="",
        stated=(70, 4.515),
        at_threshold={"reliability": 0.7},
        others={"^threshold": Number(0.7, "%"), "^target": Number(4.515, "per year")},
    ),
    "threshold with a rival": Threshold(
        sweep(parameters=THREE, framework="snapback", target={"matches": "plan"}),
        "ThresholdAnswer",
        (shares(0.2, 0.6, 0.9, framework="snapback") | {"plan|multi-tier": {}},),
        comparisons=6,
        stated=(68.333, 58.135),
        at_threshold={"reliability": 0.41 * 5 / 3, "framework": "snapback"},
        others={
            "^threshold": Number(0.41 * 5 / 3, "%"),
            "^target": Number(0.58135, "%", identity=("survival", strength())),
        },
    ),
    "morris": Morris(sampled("morris"), "SampledResults", tolerance=1e-3, quantities=("violence",), runs=80),
    "sobol": Sobol(
        sampled("sobol", size=8, quantity="cost"),
        "SensitivityResults",
        quantities=("cost",),
        about="major_attacks",
        runs=80,
        tolerance=1e-3,
    ),
    "latin-hypercube": Hypercube(
        sampled("latin-hypercube"), "SampledResults", quantities=("violence",), runs=80
    ),
    "posterior": Kind(
        sweep(sample={"method": "posterior", "size": 20}),
        "UsualAnswer",
        stated=(37.7, 58.135, 3.3615),
        runs=4,
        units=20,
    ),
    "assumptions": AllAssumptions(
        sweep(
            sample={"method": "assumptions", "size": 20}, settings={"reliability": 0.41, "arrival_hours": 36}
        ),
        "Uncertainty",
        stated=(20.435, 100, 0),
        runs=4,
        units=20,
        others={"partners lower": Number(0, "%"), "partners raise": Number(1, "%")},
    ),
    "talks": Kind(
        partial(ceasefire.sweep, {"talks.pressure": [0.2, 0.8]}),
        "TalksResults",
        (PRESSURES,),
        quantities=("agreed",),
        about="talks_days",
        stated=(45, 75),
        units=400,
    ),
    "terms of talks": Terms(
        partial(ceasefire.sweep, {"talks.pressure": [0.2, 0.8]}, quantity="agreed_line"),
        "TalksResults",
        (PRESSURES,),
        quantities=("agreed_line_withdrawal", "agreed_line_zone", "agreed_line_current", "no_agreement"),
        about="agreed_line",
        comparisons=4,
        stated=(10, 40, 45, 75),
        units=400,
        others=SHARED_TALKS,
    ),
    "why": Explanation(
        explanation,
        "WhyResults",
        (SWITCHES, SIDES),
        quantities=("major_attacks",),
        about="",
        stated=(-45.52, 32.63, -8.245, 2.49, 5.395),
    ),
}
WHY_REOPENED = Kind(None, "QuantityResults", (SWITCHES, SIDES), quantities=("major_attacks",), comparisons=15)
"""A folder of ``why`` opens as the runs behind its explanation."""
