"""Entry point of the Mesa dashboard for ``solara run app.py``."""

from page.mesa import Layout, Page
from page.solara_server import install

__all__ = ["Layout", "Page"]

install()  # without it Solara serves every Host and every Origin
