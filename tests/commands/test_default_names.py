"""A default name never replaces a file, and a file has the format that its suffix says."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from environment import user_files
from environment.errors import BadInput
from environment.user_files import write_new_file


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_a_default_name_that_is_taken_gets_a_number():
    Path("memo.docx").write_bytes(b"edited")
    Path("memo-2.docx").mkdir()
    assert write_new_file("memo.docx", b"new") == Path("memo-3.docx")
    assert (Path("memo.docx").read_bytes(), Path("memo-3.docx").read_bytes()) == (b"edited", b"new")


def test_writers_that_all_find_a_name_unused_get_a_file_each(monkeypatch):
    monkeypatch.setattr(user_files.os.path, "lexists", lambda path: False)
    with ThreadPoolExecutor(4) as pool:
        paths = list(pool.map(lambda text: write_new_file("tidy.csv", text), "abcd"))
    assert [path.read_text("utf-8") for path in paths] == list("abcd")


def test_a_failed_write_under_a_default_name_leaves_no_file(monkeypatch):
    def full_disk(*_):
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(user_files, "move", full_disk)
    with pytest.raises(BadInput, match="No space left"):
        write_new_file("memo.docx", b"new")
    assert not list(Path().iterdir())
