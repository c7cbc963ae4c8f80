"""The names that `import ceasefire` offers: errors, engines and lazy loading."""

import doctest

import pytest

import ceasefire
from environment.support import formatting
from tests.support.command_line import python


def test_the_docstring_examples_of_formatting_run():
    found = doctest.testmod(formatting)
    assert found.attempted > 1 and not found.failed


def test_an_unknown_key_is_refused_with_a_suggestion():
    for function in (ceasefire.run, ceasefire.build):
        with pytest.raises(ceasefire.BadInput, match="did you mean 'reliability'"):
            function(settings={"reliabilty": 0.5})
        with pytest.raises(ceasefire.BadInput, match="seed: got -1"):
            function(seed=-1)
    with pytest.raises(ceasefire.BadInput, match="did you mean 'compiled'"):
        ceasefire.run(engine="compile")
    with pytest.raises(ceasefire.BadInput, match="did you mean 'commitment'"):
        ceasefire.sweep("comitment")


def test_both_engines_give_the_same_log():
    one, other = (ceasefire.run(days=20, engine=engine) for engine in ("compiled", "mesa"))
    assert one.log.equals(other.log) and dict(one.outcomes) == dict(other.outcomes)
    assert "the cease-fire takes effect" in one.text and "Outcome" in one.text


@pytest.mark.slow
def test_importing_loads_no_heavy_library():
    code = "import sys, ceasefire; print({'numpy', 'pandas', 'numba', 'mesa', 'click'} & set(sys.modules))"
    assert python("-c", code).stdout == "set()\n"


@pytest.mark.slow
def test_results_open_what_run_sweep_wrote(tmp_path):
    from experiments.designs.study import load_study, override
    from experiments.sweep import run_sweep

    study = override(load_study("reliability"), "test", settings={"scenario.days": 3})
    folder = run_sweep(study, tmp_path / "out", runs=2, workers=1, progress=False)
    assert not (folder / "answer.csv").exists()
    assert len(ceasefire.Results(folder).runs) > 2
