"""What each command does once its options are read: adapters between the user and the rooms."""

from packaging_support.names import FormerNames, install

install(FormerNames)
