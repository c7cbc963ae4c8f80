"""Build the documentation site in ``build/site``. Run it as ``python -m docs.build``."""

from __future__ import annotations

import gc
import os
import shutil
import sys
import sysconfig
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

import click
from sphinx.cmd.build import build_main

from docs._site.examples import is_current, pages_with_output, run_page, store_output

DOCS = Path(__file__).resolve().parent
BUILD = DOCS.parent / "build"
SHORT_PAGES = ("how-to/install.md", "how-to/mesa.md", "how-to/exercise.md", "tutorials/first-comparison.md")
"""The pages whose examples run in every check. Most others simulate thousands of cease-fires."""


@click.command()
@click.option("--refresh", is_flag=True, help="Write the examples' output back into their pages.")
@click.option("--stored", is_flag=True, help="Do not run the examples.")
@click.option("--skip-long", is_flag=True, help="Run only the examples of a few quick pages.")
@click.option("--with-app", is_flag=True, help="Link the home page to a web app in build/site/app.")
@click.argument("pages", nargs=-1, type=click.Path(exists=True, dir_okay=False, path_type=Path))
def main(refresh: bool, stored: bool, skip_long: bool, with_app: bool, pages: Sequence[Path]) -> None:
    """Run the examples, or only those of PAGES, and build the site. Outdated output or any warning fails the build."""
    if stored and (refresh or pages):
        raise click.UsageError("--stored runs no examples, so it cannot be combined with --refresh or pages.")
    if not pages:
        pages = [DOCS / name for name in SHORT_PAGES] if skip_long else [*pages_with_output(DOCS)]
    outdated = [] if stored else [*run_examples(pages, refresh)]
    site, doctrees = BUILD / "site", BUILD / "doctrees"
    for folder in (site, doctrees):  # Sphinx cannot tell that the model has changed
        shutil.rmtree(folder, ignore_errors=True)
    options = ["--fail-on-warning", "--quiet", f"--conf-dir={DOCS / '_site'}", f"--doctree-dir={doctrees}"]
    gc.set_threshold(200_000, 50, 50)  # document trees are many small objects that stay alive
    if build_main([*options, *["--tag=app"] * with_app, str(DOCS.parent), str(site)]):
        sys.exit("The site has errors or warnings; see above.")
    if outdated:
        sys.exit(
            f"Some examples now print other output. Run: python -m docs.build --refresh {' '.join(outdated)}"
        )
    print(f"Open {site / 'index.html'}")


def run_examples(pages: Sequence[Path], refresh: bool) -> Iterator[str]:
    """Run the examples of each page and store their output, or else yield the pages whose output is outdated."""
    os.environ["PATH"] = os.pathsep.join([sysconfig.get_path("scripts"), os.environ.get("PATH", "")])
    os.environ.pop("COLUMNS", None)  # the output must not depend on the terminal
    for page in pages:
        began, text = time.monotonic(), page.read_text("utf-8")
        outputs = run_page(text)
        print(f"{time.monotonic() - began:4.0f} s  {os.path.relpath(page)}", file=sys.stderr)
        if refresh:
            store_output(page, outputs)
        elif not is_current(text, outputs):
            yield os.path.relpath(page)


if __name__ == "__main__":
    main()
