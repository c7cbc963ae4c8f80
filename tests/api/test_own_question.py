"""The user's own question is the title of the answer, stays with the folder, and changes no run."""

import pickle
import shutil
from pathlib import Path

import pytest

import ceasefire as library
from analysis.answers.reproduction import Reproduction
from ceasefire.api.running import configured
from experiments.designs.asked_question import quantity_question, with_question
from experiments.designs.study import answer_title, load_study, override, parse_study, shipped_studies
from experiments.designs.toml_text import study_toml
from experiments.sweep import compare_study
from tests.support.command_line import ceasefire, printed
from tests.support.outputs import box_texts, markdown_page, read_memo
from tests.support.stored_sweeps import rendering_nothing

TITLE = 'Is "Київ" safe at $5 <b>or</b> *less*?'
SMALL = {"runs": 8, "days": 30, "workers": 1, "progress": False, "figures": False}
FLAGS = ("--days", "30", "--workers", "1")
SWEEP = ("sweep", "--vary", "reliability=0.2,0.8", *FLAGS)
STUDIES = {
    "built-in": lambda: load_study("reliability"),
    "built-in about cost": lambda: override(load_study("reliability"), "test", quantity="cost"),
    "comparison": lambda: compare_study(["multi-tier"], {}),
    "grid": lambda: parse_study({"parameters": {"reliability": [0.2, 0.8]}, "quantity": "cost"}, "test"),
}


@pytest.mark.parametrize("name", STUDIES)
def test_any_question_is_read_back_from_the_study_file_and_leaves_the_command_unchanged(name, tmp_path):
    study = override(STUDIES[name](), "test", seed=1)
    for question in (TITLE, study.question, quantity_question(study)):
        titled = with_question(study, question)
        (tmp_path / "mine.toml").write_text(study_toml(titled), "utf-8")
        assert answer_title(load_study(tmp_path / "mine.toml")) == question
        assert Reproduction.of_study(titled, {}).command == Reproduction.of_study(study, {}).command


def test_only_a_question_that_was_written_for_the_quantity_is_a_title():
    for name in shipped_studies():
        assert answer_title(configured(load_study(name), runs=8)) == load_study(name).question
    titles = [answer_title(make()) for make in STUDIES.values()]
    assert titles == [load_study("reliability").question, "", "", ""]
    assert answer_title(override(STUDIES["grid"](), "test", question=TITLE)) == TITLE


@pytest.fixture(scope="module")
def titled(tmp_path_factory) -> Path:
    folder = tmp_path_factory.mktemp("titled") / "runs"
    with rendering_nothing():
        text = printed(*SWEEP, "--runs", "8", "--question", f" {TITLE}\n", "--out", str(folder))
    assert text.startswith(f"{TITLE}\n")
    return folder


@pytest.mark.slow
def test_the_folder_keeps_the_question_and_has_the_runs_of_the_untitled_study(titled, tmp_path):
    results = library.load(titled)
    assert results.to_dict()["question"] == TITLE
    assert markdown_page((titled / "answer.md").read_text("utf-8")).text.startswith(TITLE)
    untitled = library.sweep({"reliability": [0.2, 0.8]}, tmp_path / "untitled", **SMALL)
    assert str(untitled).partition("\n")[2] == str(results).partition("\n")[2]
    for name in ("answer.csv", "runs.csv"):
        assert (untitled.folder / name).read_bytes() == (titled / name).read_bytes()
    assert TITLE not in str(results.about("cost"))


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_resuming_keeps_or_replaces_the_question_and_drops_it_for_another_quantity(titled, tmp_path):
    folder = shutil.copytree(titled, tmp_path / "copy")

    def resumed(*words):
        text = printed(*SWEEP, "--runs", "12", "--resume", "--out", str(folder), *words)
        assert text.startswith(str(library.load(folder)))
        return text.partition("\n")[0]

    assert resumed() == TITLE
    assert resumed("--question", "Another?") == "Another?"
    assert "cost" in resumed("--quantity", "cost").lower()
    assert not (folder / "quarantine").exists()


@pytest.mark.slow
def test_a_stored_answer_takes_another_question_without_changing_its_folder(titled, tmp_path):
    before = (titled / "study.toml").read_bytes()
    for words in ([], ["--quantity", "cost"], ["--why"]):
        assert printed("effects", str(titled), *words, "--question", "Mine?").startswith("Mine?\n")
    printed("report", str(titled), "--memo", "--question", "Mine?", cwd=tmp_path)
    assert box_texts(read_memo(tmp_path / "memo.docx"))[0].startswith("Mine? Result")
    results = library.load(titled, question="Mine?")
    for each in (results, results.about("cost", question="Mine?"), pickle.loads(pickle.dumps(results))):
        assert str(each).startswith("Mine?\n")
    assert (titled / "study.toml").read_bytes() == before


@pytest.mark.slow
@pytest.mark.parametrize(
    "call",
    [
        lambda **options: library.compare(changes={"reliability": 0.9}, **options),
        lambda **options: library.threshold("reliability", survival=0.9, **options),
        lambda **options: library.sweep({"sample": {"method": "posterior", "size": 2}}, **options),
    ],
    ids=["what-if", "threshold", "sample"],
)
def test_every_kind_of_study_takes_a_question_also_when_it_is_resumed(call, tmp_path):
    for options in ({"question": TITLE}, {"question": "Mine?", "resume": True}):
        results = call(out=tmp_path / "runs", **options, **SMALL)
        assert results.to_dict()["question"] == options["question"]
        assert str(library.load(tmp_path / "runs")) == str(results)


@pytest.mark.slow
@pytest.mark.parametrize("question", ["", "  ", "a\x1b[2J", "x" * 4001], ids=range(4))
def test_a_question_that_cannot_be_a_title_is_refused_before_anything_is_run(question, tmp_path):
    done = ceasefire(*SWEEP, "--question", question, cwd=tmp_path)
    assert done.exit_code == 2 and "question" in done.stderr and not [*tmp_path.iterdir()]
