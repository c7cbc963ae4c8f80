"""The web app's server: its routes, access checks and request queues."""

from packaging_support.names import former_names

__getattr__ = former_names(__name__)  # released as a module
