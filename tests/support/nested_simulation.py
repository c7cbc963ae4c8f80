"""Find the true 90% intervals over parameter sets by nested simulation.

``python -m tests.support.nested_simulation`` rewrites `TRUTH`, which takes about seven processor-minutes.

All 500 sets get 100 paired runs in four arms. A set's remaining noise is removed by regression on the calibrated
parameters, whose residuals are shrunk to their true variance. This shares no code with the intervals under test.
Two checks are stored: the raw percentiles (too wide), and their jackknife extrapolation to infinitely many runs.
"""

from functools import cache
from pathlib import Path

import numpy as np
import pandas as pd

from analysis.estimation.arms import Arm
from analysis.estimation.quantities import QUANTITIES, RELATIVE_QUANTITIES
from experiments.compiled import simulate_many
from experiments.settings.scenario import resolve, without_partners, without_response
from experiments.uncertainty.parameter_sets import ordered_draws, replication_scenario, set_index

TRUTH = Path(__file__).with_suffix(".csv")
SETS, EACH, SEED = 500, 100, 77
INDEX = np.array([set_index(1, 4 * k) for k in range(SETS)])
DUPLICATES = ("lasts", "war-by")  # at a horizon of one year


def simulate(each, seed):
    """Yield the name of each arm and its runs, of which every parameter set has `each`."""
    plan = resolve()
    scenarios = {
        "plan": plan,
        "alone": without_partners(plan),
        "slow": resolve(settings={"arrival_hours": 96}),
        "monitoring": without_response(plan),
    }
    labels = {"replication": np.arange(SETS * each), "parameter_set": INDEX.repeat(each)}
    for name, scenario in scenarios.items():
        parts = [
            simulate_many(replication_scenario(scenario, 1, 4 * k), seed, range(each * k, each * (k + 1)))
            for k in range(SETS)
        ]
        runs = {column: np.concatenate([part[column] for part in parts]) for column in parts[0]}
        yield name, Arm(runs | labels, partners=(2, 3) if name in ("plan", "slow") else ())


def cases():
    """Yield the form, the quantity and the arms of every comparison."""
    keys = [key for key in QUANTITIES if key not in DUPLICATES]
    main = ("holds", "no-attack", "attacks", "lesser", "intensity")
    yield from (("level", key, ("plan",)) for key in keys)
    yield from (("level", key, (arm,)) for arm in ("alone", "monitoring") for key in main)
    pairs = [
        ("plan", "alone"),
        ("slow", "alone"),
        ("slow", "plan"),
        ("plan", "monitoring"),
        ("alone", "monitoring"),
    ]
    rates = dict.fromkeys(x.of for x in RELATIVE_QUANTITIES.values())
    for pair in pairs:
        chosen = keys if pair in (pairs[0], pairs[2]) else main
        yield from (("difference", key, pair) for key in chosen)
        yield from (("relative", key, pair) for key in rates if pair != pairs[4])


def by_set(form, key, arms, part=slice(None)):
    """Return each set's value, the variance of its noise, and its denominator."""
    terms = []
    for arm in arms:
        top, bottom = (x.reshape(SETS, EACH)[:, part] for x in QUANTITIES[key].sums(arm))
        size = bottom.mean(1, keepdims=True)
        value = top.mean(1, keepdims=True) / size
        terms.append((value, (top - value * bottom) / size, size))
    (value, noise, size), (other, its_noise, its_size) = terms[0], terms[-1]
    size = np.minimum(size, its_size)
    if form == "difference":
        value, noise = value - other, noise - its_noise
    elif form == "relative":  # the product leaves out sets with a low yearly rate, so the truth does too
        other = np.where(other > (0.2 if QUANTITIES[key].yearly else 0), other, np.nan)
        value, noise = value / other - 1, (noise - value / other * its_noise) / other
    return value[:, 0], noise.var(1, ddof=1) / noise.shape[1], size[:, 0]


@cache
def features():
    ranks = pd.DataFrame(ordered_draws()).iloc[INDEX].rank().to_numpy() / SETS * 2 - 1
    rows, columns = np.triu_indices(ranks.shape[1])
    return np.hstack([ranks, ranks[:, rows] * ranks[:, columns], ranks**3, ranks**4, ranks**5])


def regression(x, y, weights):
    """Return the fit and the number of terms, chosen by forward selection with a strict threshold."""
    root = np.sqrt(weights)
    x, left, column = x * root[:, None], y * root, root
    terms = 0
    while terms < 40:
        terms += 1
        unit = column / np.linalg.norm(column)
        left, x = left - unit * (unit @ left), x - np.outer(unit, unit @ x)
        gains = (left @ x) ** 2 / ((x**2).sum(0) + 1e-9 * weights.sum())
        if not gains.max() > 12 * np.mean(left**2):
            break
        column = x[:, gains.argmax()]
    return y - left / root, terms


def ends(values):
    return np.nanquantile(values, (0.05, 0.95))


def truth(form, key, arms):
    """Return the denoised value of each set and the two checks; None if the quantity is undefined or constant."""
    value, noise, size = by_set(form, key, arms)
    known = np.isfinite(value)
    if known.sum() < 100 or not np.nanstd(value) > 0:
        return None
    first, second = (by_set(form, key, arms, part)[0] for part in (slice(EACH // 2), slice(EACH // 2, None)))
    both = known & np.isfinite(first - second)
    # Consecutive runs are evenly spread, so the halves measure how much less noisy they are than independent runs.
    noise = noise * min(1, np.sum((first - second)[both] ** 2 / 4) / noise[both].sum())
    y, noise, size = value[known], noise[known], size[known]
    usual = np.mean(noise * size) / size  # a set with few events can seem free of noise
    noise = (noise + usual) / 2
    weights = 1 / (usual + np.median(usual))
    fit, terms = regression(features()[known], y, weights)
    rest = max(np.average((y - fit) ** 2 * len(y) / (len(y) - terms) - noise, weights=weights), 0)
    clean = np.full(SETS, np.nan)
    clean[known] = np.clip(fit + (y - fit) * np.sqrt(rest / (rest + noise)), y.min(), y.max())
    return clean, ends(value), 2 * ends(value) - (ends(first) + ends(second)) / 2


def main():
    arms, rows = dict(simulate(EACH, SEED)), []
    for form, key, names in cases():
        if (found := truth(form, key, [arms[name] for name in names])) is None:
            continue
        true, row = ends(found[0]), {"form": form, "quantity": key, "arms": " vs ".join(names)}
        for name, pair in zip(("true", "raw", "jackknife"), (true, *found[1:]), strict=True):
            row |= {f"{name}_p05": pair[0], f"{name}_p95": pair[1]}
        rows.append(row)
    pd.DataFrame(rows).to_csv(TRUTH, index=False, lineterminator="\n", float_format="%.3g")


if __name__ == "__main__":
    with np.errstate(all="ignore"):
        main()
