"""The script `run` finds or installs uv. Python, venv and pip are real.

Tests of the environment use the real uv, offline. In the others, uv is a stand-in that prints its call.
"""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
import sys
import zipfile
from importlib.util import find_spec
from pathlib import Path

import pytest

from environment.engine.sources import ROOT

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform == "win32", reason="needs a POSIX shell")]

UV = '#!/bin/sh\nprintf "%s\\n" "$(pwd)" "$@"\nexit 7\n'
OLD_UV = 'case "$*" in *--exclude-newer-package*) exit 2 ;; esac\necho "too old"'
PYTHON = f'exec {shlex.quote(sys.executable)} -S "$@"'
"""Python without its installed packages, which may include pip or uv."""
WITHOUT_VENV = f'[ "$2" != venv ] || exit 1\n{PYTHON}'


class Machine:
    """A clone with a space in its name, and a search path that has neither Python nor uv."""

    def __init__(self, home):
        self.home, self.clone, self.programs = home, home / "my clone", home / "bin"
        self.clone.mkdir()
        self.programs.mkdir()
        shutil.copy(ROOT / "run", self.clone)
        for name in ("dirname", "grep", "mkdir", "mv", "readlink", "rm", "uname"):
            (self.programs / name).symlink_to(shutil.which(name))

    def add(self, name, script):
        (self.programs / name).write_text(f"#!/bin/sh\n{script}\n", "utf-8")
        (self.programs / name).chmod(0o755)

    def publish_uv(self):
        with zipfile.ZipFile(self.home / "uv-1-py3-none-any.whl", "w") as wheel:
            program = zipfile.ZipInfo("uv-1.data/scripts/uv")
            program.external_attr = 0o100755 << 16
            wheel.writestr(program, UV)
            wheel.writestr("uv-1.dist-info/METADATA", "Metadata-Version: 2.1\nName: uv\nVersion: 1\n")
            wheel.writestr("uv-1.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
            wheel.writestr("uv-1.dist-info/RECORD", "")

    def run(self):
        variables = {"PATH": str(self.programs), "PIP_NO_INDEX": "1", "PIP_FIND_LINKS": self.home.as_uri()}
        words = ["my clone/run", "ceasefire", "two words", "*"]
        return subprocess.run(words, cwd=self.home, env=variables, capture_output=True, encoding="utf-8")

    def assert_runs(self):
        done = self.run()
        expected = [str(self.home), "run", "--project", str(self.clone), "ceasefire", "two words", "*"]
        assert (done.returncode, done.stdout.splitlines()) == (7, expected), done.stderr


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


def test_an_installed_uv_gets_the_arguments_and_the_callers_folder(machine):
    machine.add("uv", UV)
    machine.assert_runs()
    assert not (machine.clone / ".uv").exists()


def test_a_half_made_environment_is_marked_for_uv_to_rebuild(machine):
    machine.add("uv", UV)
    (machine.clone / ".venv" / "bin").mkdir(parents=True)
    (machine.clone / ".venv" / "bin" / "python").symlink_to(sys.executable)
    machine.assert_runs()
    assert (machine.clone / ".venv" / "pyvenv.cfg").is_file() and not list(machine.clone.glob(".venv/bin/*"))


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    ("has_venv", "unusable"), [(True, OLD_UV), (False, "exit 2")], ids=["too old", "broken, without venv"]
)
def test_uv_is_installed_once_in_place_of_an_unusable_one(machine, has_venv, unusable):
    bundled = find_spec("ensurepip")
    pip = bundled and next(Path(bundled.origin).parent.glob("_bundled/pip-*.whl"), None)
    if not pip:
        pytest.skip("this Python bundles no pip")
    machine.add(
        "python3", PYTHON if has_venv else f"export PYTHONPATH={shlex.quote(str(pip))}\n{WITHOUT_VENV}"
    )
    machine.add("uv", unusable)
    (machine.clone / ".uv").mkdir()
    shutil.copy(machine.programs / "uv", machine.clone / ".uv")
    machine.publish_uv()
    machine.assert_runs()
    (machine.programs / "python3").unlink()
    machine.assert_runs()
    assert [path.name for path in (machine.clone / ".uv").iterdir()] == ["uv"]


@pytest.mark.parametrize(
    ("python", "advice"),
    [
        ("exit 1", "Python 3.9"),
        (WITHOUT_VENV, "python3-venv"),
        ('[ "$2" != venv ] && [ "$3" != install ]', "connection"),
    ],
    ids=["too old", "neither venv nor pip", "offline"],
)
def test_a_failed_installation_says_what_is_needed_and_leaves_nothing(machine, python, advice):
    machine.add("python3", python)
    done = machine.run()
    assert (done.returncode, done.stdout) == (1, "") and advice in done.stderr.splitlines()[-1]
    assert not list(machine.clone.glob(".uv/*"))


def test_git_bash_without_uv_gets_the_windows_command(machine):
    (machine.programs / "uname").unlink()
    machine.add("uname", "echo MINGW64_NT-10.0")
    done = machine.run()
    assert done.returncode == 1 and "py -m uv run" in done.stderr and "connection" not in done.stderr


def test_pyenv_without_the_preferred_python_gets_its_global_version(machine):
    machine.add("pyenv", '[ "$PWD" = / ] && echo 3.13.0')
    machine.add("uv", 'echo "version $PYENV_VERSION"')
    assert machine.run().stdout == "version 3.13.0\n"


@pytest.fixture
def start_tool(machine):
    """A function that runs a tool of a tiny project with the real uv. The tool prints its environment's folder."""
    uv = os.environ.get("UV") or shutil.which(ROOT / ".uv" / "uv") or shutil.which("uv")
    if not uv:
        (pytest.fail if os.environ.get("CI") == "true" else pytest.skip)("needs uv")
    (machine.programs / "uv").symlink_to(uv)
    (machine.programs / "python3").symlink_to(Path(sys.executable).resolve())
    with zipfile.ZipFile(file := machine.home / "tool-1-py3-none-any.whl", "w") as wheel:
        wheel.writestr("tool.py", "import sys\ndef main():\n    print(sys.prefix)\n")
        wheel.writestr("tool-1.dist-info/METADATA", "Metadata-Version: 2.1\nName: tool\nVersion: 1\n")
        wheel.writestr("tool-1.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
        wheel.writestr("tool-1.dist-info/entry_points.txt", "[console_scripts]\ntool = tool:main\n")
        wheel.writestr("tool-1.dist-info/RECORD", "")
    project = (
        f'name = "tiny"\nversion = "1"\nrequires-python = ">=3.12"\ndependencies = ["tool @ {file.as_uri()}"]'
    )
    (machine.clone / "pyproject.toml").write_text(f"[project]\n{project}\n", "utf-8")
    variables = {"PATH": str(machine.programs), "HOME": str(machine.home), "UV_OFFLINE": "1"}

    def start(clone):
        done = subprocess.run(
            ["./run", "tool"], cwd=clone, env=variables, capture_output=True, encoding="utf-8"
        )
        assert done.stdout.strip() == str(clone.resolve() / ".venv"), done.stderr
        return done.stderr

    return start


def test_a_copied_or_renamed_clone_gets_its_own_environment_once(machine, start_tool):
    start_tool(machine.clone)
    copy = shutil.copytree(machine.clone, machine.home / "the class's copy", symlinks=True)
    assert "rebuilding" in start_tool(copy)
    (link := machine.home / "link").symlink_to(copy)
    assert "rebuilding" not in start_tool(copy) + start_tool(link) + start_tool(machine.clone)
    assert "rebuilding" in start_tool(machine.clone.rename(machine.home / "renamed"))


def test_any_supported_python_replaces_a_missing_preferred_one(machine, start_tool):
    missing = "3.13" if sys.version_info[:2] == (3, 12) else "3.12"
    (machine.clone / ".python-version").write_text(missing, "utf-8")
    start_tool(machine.clone)
    assert start_tool(machine.clone) == ""
