"""Refuse the assignments that cannot change a Mesa model's run, and name the route that can."""

from __future__ import annotations

from typing import Any

import numpy as np

from environment.errors import BadInput
from environment.parameters import COMBINED
from environment.support.plain_values import plain

ROLES = frozenset({"russia", "ukraine", "coalition", "usa"})
"""Keyword arguments of the model that name the classes of its agents."""
ARGUMENTS = ROLES | frozenset(
    {*COMBINED, "framework", "scenario", "seed", "replication", "days", "model_version"}
    | {"heartbeat", "keep_log", "fixed_parameters"}
)
"""Keyword arguments of the model that configure a run but are not parameter keys."""
STATE_SETTINGS = ("strength", "takes_part", "withdrawal_day")
STATE_TRAITS = ("will", "weight", "exposure")
"""Columns of the table of states that have no setting."""
AGENT_SETTINGS = frozenset({*STATE_SETTINGS, "reliability", "stance"})
STANCE_NAMES = ("stance", "us_stance", "us.stance")
WHAT_CAN_CHANGE = (
    "During a run, you can set the reliability of the model or of a partner's agent, set the stance of the "
    "UnitedStates agent, or remove a partner's agent."
)
OTHER_NAME = "If the attribute is your own, give it another name."
UKRAINES_RELIABILITY = (
    "Ukraine's forces are not a partner. To change their reliability, create "
    "CeasefireModel(**{'reliability.ukraine': ...}). To change only the partners', set model.reliability."
)


def refusal(name: str, value: object, advice: str) -> BadInput:
    """Return the error for an assignment that the simulation would ignore, with `advice` on what works."""
    return BadInput(name, value, f"no assignment, because the simulation would ignore it. {advice}")


def setting_route(key: str, value: object) -> str:
    """Return the sentences that say how to give a setting a value."""
    if key in STANCE_NAMES:
        return WHAT_CAN_CHANGE
    shown = repr(value) if isinstance(value, int | float | str) else "..."
    argument = f"{key}={shown}" if key.isidentifier() else f"**{{{key!r}: {shown}}}"
    during_run = f"To reseed this model, call reset_rng({shown})." if key == "seed" else WHAT_CAN_CHANGE
    return f"Create CeasefireModel({argument}) instead. {during_run}"


def check_agent_attribute(agent: Any, name: str, value: object) -> None:
    """Raise `BadInput` if an agent's attribute is named after a field or a setting that has another value."""
    key = agent.model.setting_named(name) or agent.model.setting_named(f"{name}_{agent.role}")
    is_recorded = name in agent.record.dtype.fields
    is_trait = name in AGENT_SETTINGS or (name in STATE_TRAITS and agent.role == "states")
    if not (key or is_recorded or is_trait):
        return
    in_use = agent.record[name] if is_recorded else agent.world.values.get(key)
    if np.isscalar(value) and plain(value) == plain(in_use):
        return
    if name in STATE_SETTINGS and getattr(agent, "iso3", "UKR") != "UKR":
        route = setting_route(f"state.{agent.iso3}.{name}", value)
    elif name in ("reliability", "stance") and agent.role == "states":
        route = f"Set self.{name} in __init__, without declaring it in the class. {WHAT_CAN_CHANGE}"
    elif key:
        route = setting_route(key, value)
    elif is_recorded:
        route = (
            f"The built-in decisions read the agent's record: assign to self.record[{name!r}], or override them in a "
            "subclass."
        )
    else:
        route = "Pass a setting to CeasefireModel, or override the agent's decisions in a subclass."
    raise refusal(name, value, f"{route} {OTHER_NAME}")


class ByTier(np.ndarray[Any, Any]):
    """A copy of a state's reliability by tier, whose entries cannot be set. A read-only array would refuse ``*=``."""

    def __setitem__(self, tier: Any, value: Any) -> None:
        if not self.flags.owndata:  # the user's own copy has its own data
            advice = (
                "Assign one number for all tiers, or pass a setting such as **{'reliability.tier_2': 0.5} to "
                "CeasefireModel."
            )
            raise refusal(f"reliability[{tier}]", value, advice)
        super().__setitem__(tier, value)

    def __array_wrap__(self, array: Any, context: Any = None, return_scalar: bool = False, /) -> Any:
        """Return the result of a calculation as an ordinary array or number."""
        return np.asarray(array)[()]

    def __repr__(self) -> str:
        return repr(np.asarray(self))
