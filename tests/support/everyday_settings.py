"""Collect the settings that the help of ``sweep`` and ``compare``, the README and the screen *Ask* offer."""

import re
from pathlib import Path

from ceasefire.page.article.answers import questions
from ceasefire.page.ask.controls import FURTHER_QUESTIONS, combinations
from environment.talks.parameters import schema as talks_schema
from experiments.settings.table import key_of, setting
from tests.support.command_line import printed

README = Path(__file__).parents[2] / "README.md"


def everyday_settings():
    """Return the keys of the settings."""
    help_text = printed("sweep", "--help") + printed("compare", "--help")
    commands = "\n".join(line for line in README.read_text("utf-8").splitlines() if line.startswith("./run"))
    names = re.findall(r"--(?:vary|set|change) ([a-z_.]+)=", f"{help_text}\n{commands}")
    common = help_text.partition("Common settings")[2].partition("\n\n")[0]
    names += re.findall(r"^ {4}(\w+) ", common, re.MULTILINE)
    names += [word for word in re.findall(r"[\w.]+", commands) if setting(word) or word in talks_schema()]
    for asked in (questions() | FURTHER_QUESTIONS | combinations()).values():
        names += asked.get("settings", ())
    return {*map(key_of, names)}
