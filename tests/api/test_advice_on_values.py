"""Following the advice on a refused value gives an input that loads, with the value that the user meant."""

import random
import re
from decimal import Decimal
from functools import partial
from pathlib import Path

import pytest

from analysis.evidence.signs import load_signs
from ceasefire.commands.typed_study import parse_grid
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.support.toml_advice import NUMBERS
from experiments.designs.study import load_study
from experiments.settings.plain_names import stored_settings
from experiments.settings.ranges import ends_of, refuse_misspelt_ranges, with_values
from experiments.settings.scenario import resolve
from experiments.talks.setting import resolve_talks
from tests.environment.test_toml_files import PLAN

pytestmark = pytest.mark.slow
CASES = 40


@pytest.fixture(autouse=True)
def in_a_new_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def grouped(number, rng):
    return f"{number:,}".replace(",", rng.choice([",", ",", " ", "'", "’", "\N{NO-BREAK SPACE}"]))


def size(rng, least=1, most=299):
    number = 1000 * rng.randint(least, most) + rng.choice([0, 0, 500])
    forms = [grouped(number, rng), f"{number / 1000:g}k", f"{number / 1000:g} thousand"]
    if number >= 1_000_000:
        forms += [f"{number:,}".replace(",", "."), f"{Decimal(number) / 1_000_000}m"]
    return number, rng.choice(forms)


def share(rng):
    percent = Decimal(rng.randint(1, 999)) / 10
    forms = [
        f"{percent}%",
        f"{percent} %",
        f"{percent}%".replace(".", ","),
        f"{percent / 100}".replace(".", ","),
    ]
    return float(percent / 100), rng.choice(forms)


def hours(rng):
    number = rng.randint(37, 47) + rng.choice([0.5, 0.25, 0.125])
    return number, rng.choice([f"{number} h", f"{number}hours", f"{number}".replace(".", ",")])


def count(rng):
    number = rng.randint(1001, 30_000)
    return number, rng.choice([grouped(number, rng), f"{number / 1000:g}k"])


def switch(rng):
    return rng.choice([(1, "yes"), (1, "True"), (0, "off"), (0, "No")])


SETTINGS = {
    "troops": size,
    "army": partial(size, least=51, most=2999),
    "reliability": share,
    "verification.delay_hours": hours,
    "framework.tier_2.quorum": share,
    "tripwire.in_war": switch,
}


def quoted(text):
    return f'"{text}"'


def saved(text):
    Path("mine.toml").write_text(text, "utf-8")
    return "mine.toml"


def value_of(key, scenario):
    if key.startswith("framework."):
        return frameworks.leaves(scenario.framework)[key.removeprefix("framework.")].value
    return scenario.values["reliability.usa" if key == "reliability" else key]


def in_python(key, text):
    return value_of(key, resolve(settings={key: text}))


def in_scenario(key, text):
    return value_of(key, resolve(scenario=saved(f"[set]\n{key} = {quoted(text)}  # it's mine, 100%\n")))


def in_study(key, text):
    study = load_study(saved(f'parameters.bad_faith = [0, 0.1]\n[settings]\n"{key}" = {quoted(text)}'))
    return in_python(key, study.settings[key])


def in_directional_test(key, text):
    head = '[mine]\nframework = "plan"\noutcome = "violence"\nexpected = "falls"\n'
    [sign] = load_signs(saved(f"{head}to = {{ {key} = {quoted(text)}, bad_faith = 0.1 }}\n"))
    return in_python(key, sign.after[1][key])


def in_study_field(key, text):
    return getattr(load_study(saved(f"{key} = {quoted(text)}\nparameters.bad_faith = [0, 0.1]\n")), key)


def in_framework(key, text):
    changed = re.sub(rf"(?m)^{key} = .*", f"{key} = {quoted(text)}", PLAN)
    return frameworks.leaves(frameworks.load(saved(changed)))[f"tier_1.{key}"].value


def in_talks(key, text):
    return resolve_talks(settings={key: text}).values[key]


def in_talks_study(key, text):
    study = load_study(
        saved(f'kind = "talks"\nparameters.bad_faith = [0, 0.1]\nsettings.{key} = {quoted(text)}\n')
    )
    return in_talks(key, study.settings[key])


def as_range(key, text):
    settings = stored_settings({key: text}, "--set")
    refuse_misspelt_ranges(settings, "--set")
    with_values(settings, "--set", {})
    return ends_of(settings[key])


def values_after_advice(load, text):
    """Return what a text loads as or, if it is refused, what the suggested value loads as."""
    try:
        return [load(text)]
    except BadInput as refusal:
        return [load(refusal.nearest)] if refusal.nearest else []


@pytest.mark.parametrize("place", [in_python, in_scenario, in_study, in_directional_test])
def test_the_advice_on_a_setting_loads_as_it_was_meant(place):
    rng = random.Random(place.__name__)
    for key in rng.choices([*SETTINGS], k=CASES):
        number, text = SETTINGS[key](rng)
        assert values_after_advice(partial(place, key), text) == [number], (key, text)


@pytest.mark.parametrize(
    ("place", "key", "draw"),
    [
        (in_study_field, "runs", count),
        (in_study_field, "seed", count),
        (in_study_field, "precision", share),
        (in_framework, "deadline_hours", hours),
        (in_framework, "required_strength", share),
        (in_talks, "talks.pressure", share),
        (in_talks_study, "talks.pressure", share),
    ],
)
def test_the_advice_on_any_other_number_loads_as_it_was_meant(place, key, draw):
    rng = random.Random(key)
    for _ in range(CASES // 2):
        number, text = draw(rng)
        assert values_after_advice(partial(place, key), text) == [number], text


def test_a_number_that_is_not_toml_is_named_as_the_cause():
    rng = random.Random(1)
    for _ in range(CASES):
        key = rng.choice(["troops", "army", "reliability", "verification.delay_hours"])
        with pytest.raises(BadInput) as refusal:
            load_study(saved(f"[settings]\n{key} = {SETTINGS[key](rng)[1]}  # it's mine\n"))
        assert NUMBERS in refusal.value.allowed, refusal.value


def test_the_advice_on_a_range_loads_as_it_was_meant():
    rng = random.Random(2)
    for key in rng.choices(["troops", "army"], k=CASES):
        (low, first), (high, second) = sorted(SETTINGS[key](rng) for _ in range(2))
        text = first + rng.choice(["-", " to ", ".."]) + second
        assert values_after_advice(partial(as_range, key), text) == [(low, high)], text


def test_no_advice_is_refused_even_on_a_value_that_suits_another_setting():
    rng = random.Random(3)
    advised = 0
    for key in rng.choices([*SETTINGS], k=3 * CASES):
        first, second = (rng.choice([*SETTINGS.values(), count])(rng)[1] for _ in range(2))
        advised += len(values_after_advice(partial(in_python, key), first))
        advised += len(values_after_advice(partial(in_scenario, key), first))
        advised += len(values_after_advice(partial(as_range, key), f"{first} to {second}"))
        numbers = ",".join(rng.choices(["0", "1", "5", "41", "000", "050", "600"], k=rng.randint(2, 4)))
        advised += len(values_after_advice(lambda text, key=key: parse_grid([f"{key}={text}"]), numbers))
    assert advised > CASES


@pytest.mark.parametrize(
    ("place", "key", "text", "values"),
    [
        (in_scenario, "incentive", "5k", []),
        (in_study, "verification.delay_hours", "2 days", []),
        (as_range, "troops", "10-60k", [(10_000, 60_000)]),
        (as_range, "army", "600 to 800", [(600_000, 800_000)]),
        (as_range, "reliability", "20-60", [(0.2, 0.6)]),
        (as_range, "troops", "10..600", []),
        (as_range, "reliability", "0-100", []),
    ],
)
def test_the_advice_is_the_only_valid_reading(place, key, text, values):
    assert values_after_advice(partial(place, key), text) == values
