"""What each command does once its options are read: adapters between the user and the rooms."""

from environment import package_names  # noqa: F401 - lets former names of modules be imported
