"""Build small event logs for testing the code that reads them."""

from __future__ import annotations

from typing import Any

from environment.log import EXTRAS, FIELDS, Event


def event(
    t: float, name: str, actor: str | None = None, sector: str | None = "Lyman", **more: Any
) -> dict[str, Any]:
    """An event as `environment.log.record` gives it; fields that are left out are empty, no or 0."""
    extras = {field: words[0] if words else 0 for field, words in EXTRAS.get(Event[name.upper()], ())}
    return dict.fromkeys(FIELDS) | extras | {"t": t, "event": name, "actor": actor, "sector": sector} | more
