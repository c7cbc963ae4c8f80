"""Takes the pictures of the documentation from the real page: ``python -m tests.support.screenshots [FOLDER]``."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from tests.support.browsers import PATIENCE, launched, open_page
from tests.support.page_server import ROOT, running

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
    """Fewer colours: a fifth of the bytes, and nothing that the eye misses."""
    from PIL import Image

    with Image.open(path) as picture:
        flat = picture.convert("RGB")
        flat.quantize(COLOURS, Image.Quantize.MAXCOVERAGE, dither=Image.Dither.NONE).save(path, optimize=True)


def main(folder: Path = FOLDER) -> None:
    """The page at both widths in light and dark colours, in forced colours, and on paper."""
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as own, running(Path(own)) as served, launched() as browser:
        for name, (width, media) in PICTURES.items():
            context = browser.new_context(viewport={"width": width, "height": 900})
            page = context.new_page()
            page.emulate_media(**media)
            open_page(page, served.address)
            if name == "1280-dark":
                page.get_by_label("often", exact=True).check()
                page.locator("#hundred [data-kind=partners]").first.click()
                page.get_by_role("button", name="Why does it").click()
                page.wait_for_selector("#saves li", timeout=PATIENCE)
            path = folder / f"{name}.png"
            page.screenshot(path=path, full_page=True, animations="disabled")
            smaller(path)
            if name == "1280-light":
                page.screenshot(
                    path=folder / FIRST, clip={"x": 0, "y": 0, "width": width, "height": 915}, full_page=True
                )
                smaller(folder / FIRST)
            context.close()
            print(path, flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]) if len(sys.argv) > 1 else FOLDER)
