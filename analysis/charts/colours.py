"""The colours of all figures and of the web app, each with one meaning.

Tests check their contrast (WCAG AA) and, with simulated colour blindness, their distances. `UKRAINE` and `HARM` are
close for colour-blind readers, so do not put them in one panel.
"""

from __future__ import annotations

from enum import StrEnum


class Colour(StrEnum):
    """A colour, named after what it stands for. Its value suits a light background, and `dark` a dark one."""

    PLAN = "#0072B2", "#56B4E9"
    """The plan or other framework under study, the partners who respond under it, and the model's estimates for it."""
    UKRAINE = "#9C5E00", "#F0B429"
    """Ukraine, and the baseline in which Ukraine acts alone."""
    RUSSIA = "#8B1A1A", "#F4695C"
    MONITORING = "#666666", "#A3A3A3"
    """The monitors, and the baseline of monitoring only."""
    HARM = "#D55E00", "#FF9147"
    """Danger or failure: the risk of direct war, a high incentive to attack, a failed check."""

    dark: str

    def __new__(cls, light: str, dark: str) -> Colour:
        """Make a member whose value is its light variant."""
        member = str.__new__(cls, light)
        member._value_, member.dark = light, dark
        return member


GREEN, PURPLE, BLACK, SKY = SPARE = ("#009E73", "#CC79A7", "#000000", "#56B4E9")
"""Colours of Okabe and Ito (2008) without a meaning of their own, for series that a figure's legend names."""
COMPROMISE = "#B9A9C9"
"""Terms that lie midway between the best for Ukraine and the best for Russia."""
GREY = Colour.MONITORING.value
"""Notes, reference lines and results that are unclear."""
