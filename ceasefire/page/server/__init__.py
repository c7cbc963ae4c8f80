"""The web app's server: its routes, access checks and request queues."""
