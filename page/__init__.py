"""The web app and the Mesa dashboard. The web app can be served locally or exported for any web host."""

from packaging_support.names import FormerNames, install

install(FormerNames)
