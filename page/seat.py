"""Answer the requests of the web app's "Take a seat" section."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

ENDPOINTS: dict[str, Callable[[Mapping[str, Any]], Any]] = {}
"""The section's request handlers, by their name under ``/api/``."""
