"""The page in the browser: a small server around files that also work on any web host."""

from packaging_support.names import FormerNames, install

install(FormerNames)
