"""The CSS colour variables of the web app and the Mesa dashboard, in the light and the dark theme."""

from __future__ import annotations

from analysis.charts.colours import Colour

MEANINGS = {"pa": Colour.PLAN, "ua": Colour.UKRAINE, "ru": Colour.RUSSIA, "mo": Colour.MONITORING}
"""The colours with a meaning, by the name of their CSS variable and class."""
NEUTRAL = {
    "page": ("#fdfcfa", "#12171d"),
    "soft": ("#f0efec", "#1d252e"),
    "ink": ("#1b2530", "#e9edf1"),
    "q": ("#56616e", "#a5b0bc"),
    "rule": ("#dfdfdc", "#2c353f"),
    "rule2": ("#a9aeb3", "#5d6976"),
    "sea": ("#ffffff", "#0b0f13"),
    "land": ("#e9e8e4", "#242a31"),
    "river": ("#8fb2d1", "#5b7f9c"),
}
"""The light and dark colours of backgrounds, text, notes (``q``), rules, and the map's land and water."""
TINTS = {
    "ualand": f"color-mix(in srgb, {Colour.UKRAINE.dark} 20%, var(--page))",
    "ruland": "color-mix(in srgb, var(--ru) 20%, var(--page))",
}
"""The territory of Ukraine and of Russia on the map, in pale shades of their colours."""


def variables(dark: bool) -> str:
    """Return the CSS declarations of all colour variables of one theme."""
    pairs = {name: (colour.value, colour.dark) for name, colour in MEANINGS.items()} | NEUTRAL
    values = {name: pair[dark] for name, pair in pairs.items()} | TINTS
    return " ".join(f"--{name}: {value};" for name, value in values.items())


def style_sheet() -> str:
    """Return the web app's ``colours.css``. A printed page always has the light theme."""
    return (
        f":root {{ color-scheme: light; {variables(dark=False)} }}\n"
        f'@media screen {{ :root[data-theme="dark"] {{ color-scheme: dark; {variables(dark=True)} }} }}\n'
    )
