"""Define scenarios and studies, run them, and store their results."""

from packaging_support.names import FormerNames, install

install(FormerNames)
