"""Build a wheel with one top-level package, ``ceasefire``, that contains the repository's folders."""

from __future__ import annotations

import runpy
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class Nested(BuildHookInterface[Any]):
    """Build hook that nests the outer source folders inside the package and rewrites their imports."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Stage the package in a temporary folder and add it to the wheel. Editable installs skip this step."""
        if version != "standard":
            return
        root = Path(self.root)
        names = runpy.run_path(str(root / "packaging_support" / "names.py"))
        self.staged = tempfile.TemporaryDirectory()
        package = Path(self.staged.name)
        sources = [*(root / name for name in (*names["OUTER"], "app.py")), *(root / "ceasefire").iterdir()]
        for source in sources:
            for path in [source, *sorted(source.rglob("*"))]:
                if path.is_file() and "__pycache__" not in path.parts:
                    text = path.read_bytes()
                    new = package / path.relative_to(source.parent)
                    new.parent.mkdir(parents=True, exist_ok=True)
                    new.write_bytes(names["as_installed"](text) if path.suffix == ".py" else text)
        (package / "py.typed").touch()
        build_data["force_include"][str(package)] = (
            "/"  # `sources` in pyproject.toml puts it into `ceasefire`
        )

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        """Remove the temporary folder in which the package was staged."""
        if version == "standard":
            self.staged.cleanup()
