"""Take the documentation's screenshots of the web app: ``python -m tests.support.screenshots [FOLDER]``."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from page.document import single_file, stored
from tests.support.browsers import hosted, launched, open_page
from tests.support.page_server import ROOT

FOLDER = ROOT / "docs" / "page"
PICTURES = {
    **{
        f"{width}-{each}": (width, {"color_scheme": each})
        for width in (1280, 390)
        for each in ("light", "dark")
    },
    "forced-colours": (1280, {"forced_colors": "active", "color_scheme": "dark"}),
    "printed": (720, {"media": "print", "color_scheme": "dark"}),
}
FIRST = "first-screen.png"  # for the README
COLOURS = 160


def smaller(path: Path) -> None:
    """Reduce an image's palette in place, which cuts the file to about a fifth."""
    from PIL import Image

    with Image.open(path) as picture:
        flat = picture.convert("RGB")
        flat.quantize(COLOURS, Image.Quantize.MAXCOVERAGE, dither=Image.Dither.NONE).save(path, optimize=True)


def main(folder: Path = FOLDER) -> None:
    """Save screenshots at both widths in light and dark mode, in forced colours, and as printed."""
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as own, hosted(Path(own)) as address, launched() as browser:
        Path(own, "index.html").write_text(single_file(stored(), documents=True), "utf-8", newline="\n")
        for name, (width, media) in PICTURES.items():
            context = browser.new_context(viewport={"width": width, "height": 900})
            page = context.new_page()
            page.emulate_media(**media)
            open_page(page, address)
            path = folder / f"{name}.png"
            height = page.evaluate("() => document.querySelector('#limits').offsetTop")
            clip = {"x": 0, "y": 0, "width": width, "height": height}
            page.screenshot(path=path, clip=clip, full_page=True, animations="disabled")
            smaller(path)
            if name == "1280-light":
                page.evaluate("() => scrollTo(0, document.querySelector('#beliefs').offsetTop)")
                page.screenshot(path=folder / FIRST, clip=clip | {"height": 830})
                smaller(folder / FIRST)
            context.close()
            print(path, flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]) if len(sys.argv) > 1 else FOLDER)
