"""Read the words of a chart, and compare them with an exhibit."""

from matplotlib.text import Text


def words_in(artist):
    """Return all texts of a figure or a plot on one line."""
    return " ".join(" ".join(text.get_text() for text in artist.findobj(Text)).split()).replace(r"\$", "$")


def lost_notes(exhibit, words):
    """Return the warnings, assumptions, settings and caveats of an exhibit that some words lack."""
    lines = [*exhibit.warnings, *exhibit.rests_on, *exhibit.given, *exhibit.caveats]
    return [line for line in lines if "".join(line.split()) not in "".join(words.split())]
