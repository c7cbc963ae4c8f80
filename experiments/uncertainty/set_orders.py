"""Read the stored orders in which replications use the parameter sets.

``orders/N.toml`` has the order from model version N on, and the digest of the sets for which it was balanced.
`ceasefire.publishing.calibration.set_order` writes it.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from environment.support.toml_files import read_toml

FOLDER = Path(__file__).parent / "orders"


@dataclass(frozen=True)
class StoredOrder:
    """The indices of the parameter sets in their order of use, with the digest of the sets and the pilot's design."""

    draws_digest: str
    order: list[int]
    pilot: dict[str, Any]


@cache
def stored_orders() -> dict[int, StoredOrder]:
    """Return the stored orders by the first model version that uses them."""
    return {int(file.stem): StoredOrder(**read_toml(file)) for file in FOLDER.glob("[0-9]*.toml")}


@cache
def stored_order(model_version: int, draws_digest: str) -> list[int] | None:
    """Return the latest order up to a model version that was made for the sets with this digest; None if none was."""
    orders = stored_orders()
    versions = [
        each for each in orders if each <= model_version and orders[each].draws_digest == draws_digest
    ]
    return orders[max(versions)].order if versions else None
