"""The simulated world: its state, events and rules, and the observations that it gives to the parties."""

from packaging_support.names import FormerNames, install

install(FormerNames)
