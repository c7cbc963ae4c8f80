"""What the user docs show is public, so it must exist."""

import re

import pytest

from tests.support.documented_names import missing_in
from tests.support.markdown import DOCUMENTS, text

USER_DOCS = [name for name in DOCUMENTS if re.match(r"README|docs/(?!.*(prediction-\d|ODD|DESIGN))", name)]
"""The manual, without the dated pages of earlier predictions and the descriptions of the code."""


@pytest.mark.slow
@pytest.mark.parametrize("name", USER_DOCS)
def test_what_a_page_shows_exists(name):
    pytest.importorskip("solara")
    pytest.importorskip("pettingzoo")
    assert missing_in(text(name)) == []


@pytest.mark.parametrize(
    ("page", "missing"),
    [
        ("Run `ceasefire swep reliability`.", "ceasefire swep"),
        ("```sh\n./run ceasefire verify runs \\\n  --resume\n```", "verify --resume"),
        ("Add `--rums 10`.", "--rums"),
        (
            "```python\nfrom ceasefire.environment.parties import Stop\n```",
            "ceasefire.environment.parties.Stop",
        ),
        ("| `ceasefire.Game` | A game. | `choose`, `undo` |", "ceasefire.Game.undo"),
        ("Call `results.likeliest()`.", "results.likeliest"),
        ("Call `main_effects(by_cases=True)`.", "main_effects(by_cases=)"),
        (
            "```python\ncost = ceasefire.load('runs').about('cost')\ncost.tidy().head()\ncost.chart()\n```",
            "cost.chart",
        ),
    ],
)
def test_a_missing_command_option_name_member_or_keyword_is_named(page, missing):
    assert missing_in(page) == [missing]
