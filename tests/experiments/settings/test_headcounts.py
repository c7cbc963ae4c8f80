"""Sizes of forces, as people write them."""

import doctest

import pytest

import ceasefire
from ceasefire.api.packages import _checked_package
from ceasefire.commands.typed_study import parse_grid
from environment.errors import BadInput
from experiments.designs.targets import values_to_try
from experiments.settings import headcounts
from experiments.settings.ranges import drawn_values
from experiments.settings.scenario import resolve, resolve_with_ranges
from tests.support.command_line import ceasefire as command


def refusal(call, *arguments, **keywords):
    with pytest.raises(BadInput) as caught:
        call(*arguments, **keywords)
    return caught.value


def test_docstring_examples_run():
    failed, attempted = doctest.testmod(headcounts)
    assert attempted and not failed


@pytest.mark.parametrize(
    "typed",
    [
        "600k",
        "600K",
        "600 k",
        "600 thousand",
        "600 000",
        "600\u202f000",
        "600,000",
        "600'000",
        "0.6m",
        "0,6 million",
        6e5,
    ],
)
def test_a_size_with_one_reading_is_accepted(typed):
    assert resolve(settings={"army": typed}).values["army"] == 600_000


@pytest.mark.parametrize(
    ("key", "typed", "likely"),
    [
        ("army", 600, "600000"),
        ("army", "600.000", "600000"),
        ("army", 1.2, "1200000"),
        ("army", "600..800", "600000..800000"),
        ("troops", "22.5", "22500"),
        ("troops", 60, "60000"),
        ("troops", "10..60k", "10000..60000"),
    ],
)
def test_a_size_in_thousands_gets_the_likely_number(key, typed, likely):
    assert refusal(resolve_with_ranges, settings={key: typed}).nearest == likely


@pytest.mark.parametrize(
    "typed", [40, -600, "40k", "600kk", "6,00,000", "9" * 5000, "nan", True, [600], "", "1e400k"]
)
def test_any_other_size_gets_the_allowed_values(typed):
    fault = refusal(resolve, settings={"army": typed})
    assert fault.field == "army" and "50000" in fault.allowed.replace(",", "")


def test_no_troops_and_a_battalion_are_sizes():
    assert [resolve(settings={"troops": size}).values["troops"] for size in (0, 800)] == [0, 800]


def test_the_command_refuses_an_army_of_600_in_one_line(tmp_path):
    done = command("compare", "plan", "--change", "army=600", cwd=tmp_path)
    [line] = done.stderr.splitlines()
    assert done.exit_code == 2 and "'600000'" in line and "readiness" not in line
    assert not [*tmp_path.iterdir()]


def test_vary_reads_sizes():
    grid = parse_grid(["troops=0,10k,25 000,60000", "army=600k..1m"])
    assert grid == {"troops": [0, 10_000, 25_000, 60_000], "army": ["600000..1000000"]}


@pytest.mark.parametrize(
    ("typed", "likely"),
    [
        ("army=600,800", "600000,800000"),
        ("army=600,000", "600000"),
        ("army=800,000,1,200,000", "800000,1200000"),
        ("troops=0,10,50,100", "0,10000,50000,100000"),
        ("troops=10,000,100,000", "10000,100000"),
        ("troops=22,500", "22500"),
    ],
)
def test_vary_suggests_the_list_without_separators(typed, likely):
    assert refusal(parse_grid, [typed]).nearest == likely


def test_a_study_stores_plain_numbers(tmp_path):
    file = tmp_path / "sizes.toml"
    file.write_text(
        'name = "sizes"\n[settings]\narmy = "600,000"\n[parameters]\ntroops = ["10k", "25 000"]\n', "utf-8"
    )
    study = ceasefire.Study.load(file)
    assert (study.settings, [*study.parameters["troops"]]) == ({"army": 600_000}, [10_000, 25_000])


def test_a_users_label_may_still_be_called_troops():
    cases = {"10k": {"measures.denial": 0.5}, "60": {"measures.denial": 2}}
    study = ceasefire.Study(named={"troops": cases})
    assert [study.settings_at(row)[1] for row in study.rows()] == [*cases.values()]


def test_drawn_sizes_are_never_taken_for_thousands():
    drawn = drawn_values("troops", "400..60000", 1)
    study = ceasefire.Study(sample={"method": "latin-hypercube", "size": 20, "keys": {"troops": [0, 2000]}})
    sampled = [study.settings_at(row)[1]["troops"] for row in study.rows()]
    assert min(drawn) == 0 and all(size % 1000 == 0 for size in drawn)
    assert {*sampled} == {0, 1000, 2000}


@pytest.mark.parametrize(
    ("words", "joined"),
    [
        ("compare plan --set army=600 000", "army=600000"),
        ("run --days 5 --set army=1 200 000 --seed 1", "army=1200000"),
        ("compare --change=troops=22 500", "troops=22500"),
        ("sweep --vary army=600 000,800 000", "army=600000,800000"),
    ],
)
def test_a_size_that_the_shell_has_split_is_refused_with_the_joined_number(words, joined):
    done = command(*words.split())
    assert done.exit_code == 2 and done.stderr.rstrip().endswith(f"write {joined}")


@pytest.mark.parametrize("setting", ["troops=10000 20000", "arrival_hours=18 144"])
def test_whole_values_between_spaces_are_taken_for_a_list(setting):
    done = command("compare", "--set", *setting.split())
    assert done.exit_code == 2 and "--vary KEY=VALUE,VALUE" in done.stderr


def test_a_threshold_tries_round_sizes():
    assert values_to_try("troops") == [10_000, 15_000, 22_000, 32_000, 46_000, 68_000, 100_000]
    assert values_to_try("army", ("600k", "1.2m")) == [*range(600_000, 1_200_001, 100_000)]
    assert refusal(values_to_try, "army", (600, 800)).nearest == "600000..800000"


@pytest.mark.parametrize("typed", ["600", "600k", "600000", "600,000", "600 000"])
def test_a_package_takes_the_army_in_thousands_or_in_full(typed):
    assert _checked_package(f"army={typed},line=zone") == {"army": "600", "line": "zone"}
