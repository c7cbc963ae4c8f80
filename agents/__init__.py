"""Who decides, and how."""

from environment import package_names  # noqa: F401 - lets former names of modules be imported
