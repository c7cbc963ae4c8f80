"""The war and the cease-fire: state, events, rules, and what parties are shown."""

from environment.package_names import FormerNames, install

install(FormerNames)
