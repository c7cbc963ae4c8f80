"""The static types of the compiled records are current, are used everywhere, and let mypy find misspelled fields."""

from __future__ import annotations

import ast
import re
import subprocess
import sys
from pathlib import Path

import pytest

from environment.engine.sources import ROOT, loop_sources
from tests.support import record_types
from tests.support.functions_reached import MARKS


def test_generated_record_types_match_the_layout() -> None:
    assert record_types.FILE.read_text("utf-8") == record_types.source(), f"run {record_types.COMMAND}"


@pytest.mark.slow
def test_every_argument_of_a_compiled_function_has_a_specific_type() -> None:
    """An unannotated ``self`` would accept any field, because agents define ``__getattr__``."""
    annotations = {
        (path.name, node.name, argument.arg): ast.unparse(argument.annotation or ast.Name("Any"))
        for path in loop_sources()
        for node in ast.walk(ast.parse(path.read_bytes()))
        if isinstance(node, ast.FunctionDef)
        and MARKS & {ast.unparse(getattr(mark, "func", mark)) for mark in node.decorator_list}
        for argument in node.args.args
    }
    assert annotations["russia.py", "gives_up", "self"] == "LeaderRecord"
    assert [place for place, annotation in annotations.items() if "Any" in annotation] == []


MISSPELLINGS = {
    "agents/russia.py": [("self.resolve", "LeaderRecord"), ("seen.readiness", "Outlook")],
    "agents/coalition.py": [("self.never_tires", "MemberRecord")],
    "agents/reasoning/policy.py": [("state.stance", "StateRecord"), ("world.materiality", "WorldRecord")],
}


@pytest.mark.slow
def test_mypy_rejects_misspelled_fields_in_agents_decisions(tmp_path: Path) -> None:
    pytest.importorskip("mypy", reason="needs the dependency group lint")
    # Checking only these files, without third-party libraries, takes seconds instead of a minute.
    arguments = ["--follow-imports=skip", "--no-site-packages", f"--cache-dir={tmp_path / 'cache'}"]
    files = ["agents/party.py", "agents/leadership.py", *MISSPELLINGS]
    files += [f"environment/{name}.py" for name in ("engine/array_types", "engine/record_types", "parties")]
    expected = set()
    for name, fields in MISSPELLINGS.items():
        text, copy = (ROOT / name).read_text("utf-8"), tmp_path / Path(name).name
        for field, record in fields:
            text = text.replace(field, f"{field}x")
            expected.add((record, f"{field.partition('.')[2]}x"))
        copy.write_text(text, "utf-8")
        arguments += ["--shadow-file", name, str(copy)]
    command = [sys.executable, "-m", "mypy", *arguments, *files]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, encoding="utf-8")
    assert set(re.findall(r'error: "(\w+)" has no attribute "(\w+)"', result.stdout)) == expected, result
