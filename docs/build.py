"""Build the documentation site in ``build/site``. Run it as ``python -m docs.build``."""

from __future__ import annotations

import gc
import json
import shutil
import sys
from pathlib import Path

import click
from sphinx.cmd.build import build_main

from docs._site.tutorials import store_output

DOCS = Path(__file__).resolve().parent
BUILD = DOCS.parent / "build"


@click.command()
@click.option("--refresh", is_flag=True, help="Write the tutorials' output back into docs/tutorials.")
@click.option("--stored", is_flag=True, help="Use the stored output instead of running the tutorials.")
@click.option("--with-app", is_flag=True, help="Link the home page to a web app in build/site/app.")
def main(refresh: bool, stored: bool, with_app: bool) -> None:
    """Run the tutorials and build the site. Any warning fails the build."""
    if refresh and stored:
        raise click.UsageError("--refresh runs the tutorials, so it cannot be combined with --stored.")
    site, doctrees, notebooks = (BUILD / name for name in ("site", "doctrees", "jupyter_execute"))
    for folder in (site, doctrees, notebooks):  # Sphinx cannot tell that the model has changed
        shutil.rmtree(folder, ignore_errors=True)
    tags = [f"--tag={tag}" for tag, chosen in (("stored", stored), ("app", with_app)) if chosen]
    options = ["--fail-on-warning", "--quiet", f"--conf-dir={DOCS / '_site'}", f"--doctree-dir={doctrees}"]
    gc.set_threshold(200_000, 50, 50)  # document trees are many small objects that stay alive
    status = build_main([*options, *tags, str(DOCS.parent), str(site)])
    if refresh:
        for notebook in sorted(notebooks.glob("docs/tutorials/*.ipynb")):
            store_output(DOCS / "tutorials" / f"{notebook.stem}.md", json.loads(notebook.read_text("utf-8")))
    if status:
        sys.exit("The site has errors or warnings; see above.")
    print(f"Open {site / 'index.html'}")


if __name__ == "__main__":
    main()
