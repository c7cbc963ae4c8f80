"""No sentence claims a rise, a fall or a difference between two numbers that read the same."""

from __future__ import annotations

from analysis.one_run.shortfall import share_below
from ceasefire.page.article import texts


def test_a_shortfall_reads_as_less_than_what_is_required():
    assert [share_below(share, 0.5) for share in (0.42, 0.497, 0.4996)] == ["42%", "49.7%", "49.96%"]


def test_the_web_app_claims_no_invisible_difference():
    assert [texts.more([value, None, None]) for value in (-0.0002, -0.002)] == ["0.0 more", "0.2 fewer"]
    answer, usual = ({"plan": {"holds": [share], "more": [1e-6, 1e-7, 2e-6]}} for share in (0.900001, 0.9))
    assert "less than one percentage point" in texts.moved("plan", answer, usual)
