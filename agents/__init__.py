"""Who decides, and how."""

from packaging_support.names import FormerNames, install

install(FormerNames)
