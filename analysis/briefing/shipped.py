"""The earlier name of `analysis.documents.briefing.shipped`, for imports and ``python -m``."""

import sys

from analysis.documents.briefing import shipped
from analysis.documents.briefing.answers import Briefing
from analysis.documents.briefing.shipped import FOLDER, load, main, scenarios_digest

__all__ = ["FOLDER", "load", "main", "scenarios_digest", "text_of"]


def text_of(made: Briefing) -> str:
    """The numbers of a briefing as they are shipped."""
    return shipped.text_of(made)


if __name__ == "__main__":
    main(*sys.argv[1:])
