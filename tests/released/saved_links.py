"""Record the numbers that a release's server gives for each kind of link.

    cd CHECKOUT_OF_THE_RELEASE && python PATH/saved_links.py PATH/stored-VERSION/links.json

Each function takes the settings that select the release's model version, which the release itself does not need.
"""

from __future__ import annotations

import csv
import io
import json
import sys
from pathlib import Path
from unittest.mock import patch

EUROPE = "multi-tier-europe"
PERIOD = {"scenario.days": 120}
RUNS = 24


def replays(model):
    """Return the ending, the days and the number of violations of some cease-fires under Europe's lead."""
    from ceasefire.page.request import CeasefireRequest, playback

    requests = ({"framework": EUROPE, "replication": k, "settings": model} for k in range(8))
    runs = (playback(CeasefireRequest.parse(each)) for each in requests)
    return [[run["ending"], run["days"], len(run["spells"])] for run in runs]


def _estimates(question):
    from ceasefire.page.ask import more

    with patch.object(more, "RUNS", RUNS):
        while "answer" not in (reply := more.ask(question)):
            pass
    more._question.cache_clear()
    rows = csv.DictReader(io.StringIO(reply["answer"]["csv"]))
    return [round(float(row["estimate"]), 5) for row in rows if row["quantity"] == "survival"]


def what_if(model):
    """Return survival before and after a change in Ask."""
    return _estimates({"framework": EUROPE, "settings": PERIOD | {"reliability": 0.8} | model})


def varied(model):
    """Return survival at each value of a setting that is varied in Ask."""
    vary = {"setting": "reliability", "values": [0.2, 0.8]}
    return _estimates({"framework": EUROPE, "settings": PERIOD | model, "vary": vary})


def design(model):
    """Return survival under a framework in the plan designer, and under the one with which it is compared."""
    from ceasefire.page.tools import design_comparison
    from environment.parameters import DATA

    text = (DATA / "frameworks" / f"{EUROPE}.toml").read_text("utf-8").replace(f'"{EUROPE}"', '"mine"')
    with patch.object(design_comparison, "RUNS", RUNS):
        found = design_comparison.compare_design({"framework": EUROPE, "text": text, "settings": model})
    return [round(plan["survival"]["numbers"][0], 5) for plan in found["plans"]]


def talks(model):
    """Return a negotiation's terms, the day and the supporters of each proposal, and the gains from the last one.

    Release 1.2.0 showed the gains from earlier proposals as of the last day, and later releases as of their own.
    """
    from ceasefire.page.tools import negotiation

    found = negotiation.talks({"replication": 3, "settings": model}, lambda done, total: None)
    replies = [[each["day"], *sorted(each["accepted"])] for each in found["proposals"]]
    last = found["proposals"][-1]
    return [[row[-1] for row in found["terms"]], replies, last["Russia"], last["Ukraine"]]


def seat(model):
    """Return the screens of a link whose game version names its model, if the second option is always chosen."""
    from ceasefire.game.records import LATEST, VERSION
    from ceasefire.page.tools.seat import play

    version = LATEST[model["model_version"]] if model else VERSION
    request, screens = {"seat": "russia", "game_version": version, "framework": EUROPE, "choices": []}, []
    while "decision" in (screen := play(request)):
        screens.append(screen["decision"]["when"])
        request["choices"].append(screen["decision"]["options"][1]["key"])
    return [*screens, screen["ending"]["kind"], round(screen["ending"]["hours"], 1)]


KINDS = {each.__name__: each for each in (replays, what_if, varied, design, talks, seat)}

if __name__ == "__main__":
    sys.path.insert(0, str(Path.cwd()))
    lines = ",\n".join(f' "{name}": {json.dumps(kind({}))}' for name, kind in KINDS.items())
    Path(sys.argv[1]).write_text(f"{{\n{lines}\n}}\n", "utf-8", newline="\n")
