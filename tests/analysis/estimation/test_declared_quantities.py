"""Every declared quantity is estimated from a results folder, or an error says why it cannot be."""

import pickle
import shutil
import tarfile
from html import unescape

import numpy as np
import pytest

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.quantities import QUANTITIES, RELATIVE_QUANTITIES, columns_needed
from analysis.estimation.residuals import RESIDUAL_COLUMNS
from analysis.results.study_results import Results
from analysis.storage.results_folder import tiers_of_partners
from environment.errors import BadInput, CeasefireError
from experiments.designs.study import parse_study
from experiments.storage.store import OpenedFiles, load
from experiments.versioning.identity import SEMANTICS
from tests.support.command_line import ROOT

BASELINES = [MONITORING_ONLY, UKRAINE_ALONE]


@pytest.fixture(scope="module")
def folders(tmp_path_factory):
    """Return the released results folders of some model versions."""
    found = {}
    for version in (3, 8, 9, SEMANTICS):
        into = tmp_path_factory.mktemp(f"version-{version}")
        with tarfile.open(ROOT / "tests" / "released" / "results" / f"semantics-{version}.tar.xz") as archive:
            archive.extractall(into, filter="data")
        found[version] = next(into.rglob("provenance.json")).parent
    return found


@pytest.mark.parametrize("key", QUANTITIES)
def test_a_quantity_declares_the_columns_that_it_reads(key):
    class Recording(dict):
        def __contains__(self, name):
            return name != "year_residual"

        def __missing__(self, name):
            return self.setdefault(name, np.ones(3))

    runs = Recording()
    QUANTITIES[key].sums(Arm(runs, partners=(1, 2, 3, 4)))
    in_every_table = {"ending", "days_survived", *RESIDUAL_COLUMNS}
    assert {*runs} - in_every_table == {*QUANTITIES[key].columns} - in_every_table


@pytest.mark.slow
def test_a_folder_gives_the_same_estimates_as_all_columns_in_memory(folders):
    results = Results(folders[9])
    everything = results._stored.without_partners(
        *load(folders[9], within="baselines").select_dtypes("number")
    )
    in_memory = Results.from_runs(results.study, results.runs, everything, results._stored)
    assert results.estimates.equals(in_memory.estimates)
    assert {"missed", "strikes", "comes", "calls", "fire", "cost", "lasts"} <= {
        *results.estimates["quantity"]
    }


@pytest.mark.slow
@pytest.mark.parametrize("version", [3, 8, 9])
def test_every_quantity_has_a_row_or_an_error_with_the_reason(folders, version):
    results = Results(folders[version])
    point = max(results.table.points)
    rows = results.estimates.query(f"point == {point} and framework not in @BASELINES")
    rows = rows.set_index(["quantity", "baseline"])["estimate"]
    relative = {
        key: UKRAINE_ALONE if each.kind == "split" else MONITORING_ONLY
        for key, each in RELATIVE_QUANTITIES.items()
    }
    for key, baseline in (dict.fromkeys(QUANTITIES, "") | relative).items():
        if (key, baseline) in rows:
            assert results.estimate(key, point, baseline).value == rows[key, baseline]
        else:
            with pytest.raises(
                BadInput, match=r"no column|no runs of|denominator of 0|is 0 with|the split needs"
            ):
                results.estimate(key, point, baseline)


@pytest.mark.slow
def test_a_quantity_that_an_older_folder_lacks_names_the_column_and_the_model_version(folders):
    results = Results(folders[8])
    with pytest.raises(BadInput, match=r"no column attacks_grown\. Made by model version 8"):
        results.estimate("grown")
    for ask in (lambda: results.table.row("grown", 0), lambda: results.table.between("grown", 0, 1)):
        with pytest.raises(BadInput, match="no column attacks_grown"):
            ask()
    assert not results.table.get("grown", 0).is_known


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("strike",), "did you mean 'deep_strikes'"),
        ((["holds"],), "quantity: got"),
        (("holds", 99), "point: got 99"),
        (("holds", 0, "ukraine alon"), "did you mean 'Ukraine alone'"),
        (("prevented", 0, "nobody"), "baseline: got 'nobody'.*monitoring only"),
        (("kept", 0, MONITORING_ONLY), "denominator of 0 in every run with monitoring only"),
    ],
)
def test_a_request_that_has_no_estimate_is_explained(folders, arguments, message):
    with pytest.raises(BadInput, match=message):
        Results(folders[9]).estimate(*arguments)


@pytest.mark.slow
def test_requests_to_partners_count_only_the_tiers_that_ask_them(folders):
    results = Results(folders[9])
    point = max(results.table.points)
    runs = results.runs.query(f"arm == 'full' and point == {point}")
    requests = runs[["tier_2_called", "tier_3_called"]].sum(axis=None)
    assert runs["tier_1_called"].sum() > 0 < requests
    assert results.estimate("calls", point).value == pytest.approx(
        365 * requests / runs["days_survived"].sum()
    )


def test_tiers_come_from_the_provenance_or_from_the_same_model_version():
    study = parse_study({"frameworks": ["multi-tier", "article-5"]}, "test")
    recorded = {"first_scenario": {"framework": {"tier_1.called": ["USA"], "tier_2.called": ["ukraine"]}}}
    assert [tiers_of_partners(study, recorded | {"semantics": 3}, k) for k in (0, 1)] == [[1], None]
    assert tiers_of_partners(study, {"semantics": SEMANTICS}, 0) == [2, 3]


@pytest.mark.slow
def test_the_answer_reads_no_further_columns_and_a_complete_table_needs_no_folder(
    folders, tmp_path, monkeypatch
):
    results, read = Results(shutil.copytree(folders[9], tmp_path / "copy")), set()

    def recording(files, columns, *more, **options):
        read.update(columns)
        return OpenedFiles.load(files, columns, *more, **options)

    monkeypatch.setattr("analysis.storage.results_folder.ResultsFolder.load", recording)
    repr(results)
    assert "war_risk" in read and read.isdisjoint(columns_needed(["missed", "comes"]))
    results.table.read_all_columns()
    shutil.rmtree(tmp_path / "copy")
    assert pickle.loads(pickle.dumps(results.table)).row("missed", 0).is_known


@pytest.mark.slow
def test_further_columns_come_from_the_same_runs_wherever_the_program_has_moved(
    folders, tmp_path, monkeypatch
):
    shutil.copytree(folders[9], tmp_path / "copy")
    monkeypatch.chdir(tmp_path)
    first, second = Results("copy").table, Results("copy").table
    monkeypatch.chdir(tmp_path / "copy")
    assert first.row("missed", 0).is_known
    shutil.copytree(folders[8], tmp_path / "copy", dirs_exist_ok=True)
    with pytest.raises(CeasefireError, match=r"results in .*copy have changed"):
        second.row("missed", 0)


@pytest.mark.slow
def test_results_in_memory_keep_their_main_estimates_when_the_folder_is_removed(folders, tmp_path, capsys):
    results, whole = Results(shutil.copytree(folders[9], tmp_path / "copy")), Results(folders[9])
    repr(results)
    shutil.rmtree(tmp_path / "copy")
    assert {"holds", "attacks", "war", "violence"} <= {*results.estimates["quantity"]}
    assert results.estimate("attacks").value == whole.estimate("attacks").value
    assert capsys.readouterr().err.count("some quantities are left out") == 1
    with pytest.raises(CeasefireError, match=r"results in .*copy have changed"):
        results.estimate("missed")


@pytest.mark.slow
def test_the_partners_effect_on_any_outcome_is_read_from_the_folder(folders):
    assert Results(folders[9]).effects("violations_ordered")["partners"].notna().all()


@pytest.mark.slow
@pytest.mark.parametrize(("version", "noted"), [(8, True), (SEMANTICS, False)])
def test_text_and_html_have_the_same_notes(folders, version, noted):
    results = Results(folders[version])
    text, html = " ".join(repr(results).split()), unescape(results._repr_html_())
    assert all(
        note in text and note in html for note in [*results.answer().rests_on, results.answer().source]
    )
    assert (results.made_by in text, results.made_by in html) == (noted, noted)
