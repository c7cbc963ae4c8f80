"""A rendered figure that can be saved or shown in a notebook."""

from __future__ import annotations

from pathlib import Path

from experiments.storage.export_folder import export_to


class Picture:
    """A rendered figure, which a notebook displays automatically.

    Parameters
    ----------
    files
        Bytes by name of file: one ``.svg``, one ``.pdf`` and one ``.png``.
    """

    def __init__(self, files: dict[str, bytes]) -> None:
        self.files = files

    def _repr_png_(self) -> bytes | None:
        return next((data for name, data in self.files.items() if name.endswith(".png")), None)

    def __repr__(self) -> str:
        return f"Picture({', '.join(self.files)})"

    def save(self, folder: str | Path) -> list[Path]:
        """Write the figure's files into a folder, creating it if necessary, and return their paths."""
        target = export_to(folder, self.files)
        return [target / name for name in self.files]
