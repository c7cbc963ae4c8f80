"""A figure whose fonts a journal accepts, whoever saves it."""

from __future__ import annotations

from typing import Any

from matplotlib import rc_context
from matplotlib.figure import Figure

TRUETYPE: Any = {"pdf.fonttype": 42, "ps.fonttype": 42}


class JournalFigure(Figure):
    """A figure that embeds TrueType fonts instead of Type 3. Matplotlib reads that setting only when it saves."""

    def savefig(self, fname: Any, **options: Any) -> None:
        """Save the figure as `matplotlib.figure.Figure.savefig` does."""
        from matplotlib.backends.backend_pdf import PdfPages

        # PdfPages writes the fonts of all pages later, with the user's settings.
        with rc_context({} if isinstance(fname, PdfPages) else TRUETYPE):
            super().savefig(fname, **options)
