"""The war and the cease-fire: state, events, rules, and what parties are shown."""

from packaging_support.names import FormerNames, install

install(FormerNames)
