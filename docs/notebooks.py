"""Write the tutorials as Jupyter notebooks. Run it as ``python -m docs.notebooks [FOLDER]``."""

from __future__ import annotations

from pathlib import Path

import click

from docs._site.examples import pages_with_output
from docs._site.notebooks import notebook_of

DOCS = Path(__file__).resolve().parent


@click.command()
@click.argument("folder", default="build/notebooks", type=click.Path(file_okay=False, path_type=Path))
def main(folder: Path) -> None:
    """Write each tutorial as a notebook into FOLDER. A notebook that is already there is kept."""
    folder.mkdir(parents=True, exist_ok=True)
    for page in pages_with_output(DOCS / "tutorials"):
        file = folder / f"{page.stem}.ipynb"
        if file.exists():
            print(f"Kept {file}")
        else:
            file.write_text(notebook_of(page.read_text("utf-8")), "utf-8")
            print(f"Wrote {file}")


if __name__ == "__main__":
    main()
