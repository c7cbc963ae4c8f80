"""Every public name has a docstring example, and the examples give the output that they show."""

import doctest
import inspect

import pytest
from matplotlib import pyplot

import ceasefire
from analysis.results.study_analyses import StudyAnalyses
from analysis.results.study_figures import StudyFigures
from analysis.results.study_runs import StudyRuns

NAMES = ["ceasefire", *ceasefire.__all__]
QUICK = {"BadInput", "CeasefireError", "Framework", "Run", "Study", "build", "main", "run"}
EXTRAS = {"learn": "cma", "LearningResult": "cma"}
"""The optional library that an example needs."""
PARTS = {"Results": (StudyRuns, StudyAnalyses, StudyFigures)}
"""The private base classes that have some of a public class's methods."""


def docstrings(name):
    """Return the parsed docstring of a public name, followed by those of its methods."""
    public = ceasefire if name == "ceasefire" else getattr(ceasefire, name)
    finder = doctest.DocTestFinder(recurse=inspect.isclass(public), exclude_empty=False)
    found = finder.find(public, name)
    for part in PARTS.get(name, ()):
        found += finder.find(part, name)[1:]
    return found


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", NAMES)
def test_every_public_name_has_an_example_that_is_not_skipped(name):
    executed = [each.source for each in docstrings(name)[0].examples if doctest.SKIP not in each.options]
    assert [source for source in executed if not source.startswith(("import ", "from "))]


@pytest.mark.slow_cases(7)
@pytest.mark.quick_cases(1)
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=() if name in QUICK else pytest.mark.slow) for name in NAMES]
)
def test_the_examples_give_their_output(name, tmp_path, monkeypatch):
    """Examples start in an empty folder. A method's example may continue that of its class."""
    if name in EXTRAS:
        pytest.importorskip(EXTRAS[name])
    monkeypatch.chdir(tmp_path)
    runner, report = doctest.DocTestRunner(verbose=False), []
    first, *methods = docstrings(name)
    runner.run(first, out=report.append, clear_globs=False)
    for method in methods:
        method.globs = dict(first.globs)
        runner.run(method, out=report.append)
    pyplot.close("all")
    assert runner.tries and not runner.failures, "".join(report)
    assert {path.name for path in tmp_path.iterdir()} <= {"results"}, "it would leave a file in a clone"
