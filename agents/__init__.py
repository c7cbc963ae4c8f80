"""The decision-making agents: Russia, Ukraine, the responding states and the negotiators."""

from packaging_support.names import FormerNames, install

install(FormerNames)
