"""The docstring and comments of a party's file send the reader to calculations, which must exist under those names."""

import importlib
import inspect
import pkgutil
import re

import pytest

from agents import coalition, reasoning, russia, us_backing

GUIDES = {"agents.russia": 7, "agents.united_states": 5}
"""The files whose decisions are defined elsewhere, and the least number of calculations that each names."""


@pytest.mark.parametrize("name", GUIDES)
def test_a_party_names_calculations_that_are_defined_where_it_says(name):
    homes = {
        each.name: importlib.import_module(f"agents.reasoning.{each.name}")
        for each in pkgutil.iter_modules(reasoning.__path__)
    }
    homes |= {"coalition": coalition, "us_backing": us_backing}
    homes |= {"Leadership": russia.Leadership, "Russia": russia.Russia}
    module = importlib.import_module(name)
    comments = re.findall(r"# .*", inspect.getsource(module))
    named = set(re.findall(r"(?<!`)`(\w+)\.(\w+)`", "\n".join([module.__doc__, *comments])))
    assert len(named) >= GUIDES[name]
    assert [(home, step) for home, step in named if step not in vars(homes[home])] == []
