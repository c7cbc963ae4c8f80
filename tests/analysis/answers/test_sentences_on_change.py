"""No sentence claims a rise, a fall or a difference between two numbers that read the same."""

from __future__ import annotations

from analysis.one_run.shortfall import share_below


def test_a_shortfall_reads_as_less_than_what_is_required():
    assert [share_below(share, 0.5) for share in (0.42, 0.497, 0.4996)] == ["42%", "49.7%", "49.96%"]
