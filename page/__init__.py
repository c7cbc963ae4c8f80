"""The page in the browser: a small server around files that also work on any web host."""

from environment import package_names  # noqa: F401 - lets former names of modules be imported
