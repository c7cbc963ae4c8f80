"""Several seats as a PettingZoo environment."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import numpy as np
from gymnasium import spaces
from numpy.typing import NDArray
from pettingzoo import AECEnv
from pettingzoo.utils.wrappers import OrderEnforcingWrapper

from ceasefire.game.decision import Decision
from ceasefire.game.episodes import RENDER_MODES, Episodes, identity, rendered, started
from ceasefire.game.spaces import ACTIONS, Observation, bounds, observation_space, observe, option_of
from environment.errors import BadInput


def env(
    seats: str | Sequence[str] = ("russia", "ukraine"), render_mode: str | None = None, **settings: Any
) -> Any:
    """Return a PettingZoo AEC environment whose agents are the seats.

    An episode is one cease-fire, and seats act when the cease-fire asks them. Rewards are the changes in
    `Game.payoff`. A masked action raises `BadInput` and changes nothing. docs/how-to/take-a-seat.md has the details.

    Parameters
    ----------
    seats : sequence of str
        Seats, as for `Game`.
    render_mode : {None, "ansi", "human"}
        With ``"ansi"``, ``render`` returns the pending decision in words. With ``"human"``, every decision is printed.
    **settings
        As for `Game`. If no seed is given here or to ``reset``, one is drawn and reported in ``info``.

    Examples
    --------
    >>> table = env(["russia", "coalition"], days=30)
    >>> table.reset(seed=1)
    >>> for seat in table.agent_iter():
    ...     observation, reward, terminated, truncated, info = table.last()
    ...     table.step(None if terminated else 0)
    """
    return OrderEnforcingWrapper(SeatsEnv(seats, render_mode, **settings))


class SeatsEnv(AECEnv):  # type: ignore[misc]  # PettingZoo ships no types
    """The environment that `env` wraps. Its attribute ``game`` is the current episode."""

    metadata = {"name": "ceasefire_v0", "render_modes": RENDER_MODES, "is_parallelizable": False}  # noqa: RUF012

    def __init__(self, seats: str | Sequence[str], render_mode: str | None = None, **settings: Any) -> None:
        super().__init__()
        self._episodes, self.render_mode = Episodes(seats, render_mode, **settings), render_mode
        self.possible_agents = list(self._episodes.setup.seats)
        days = self._episodes.days
        self.observation_spaces = {seat: observation_space(days) for seat in self.possible_agents}
        lowest, highest = (
            np.tile(np.append(end, np.float32(turn)), len(self.possible_agents))
            for end, turn in zip(bounds(days), (0, 1), strict=True)
        )
        self.state_space = spaces.Box(lowest, highest)
        self.action_spaces: dict[str, Any] = {seat: spaces.Discrete(ACTIONS) for seat in self.possible_agents}

    def observation_space(self, agent: str) -> spaces.Dict:
        """Return a seat's observation space."""
        return self.observation_spaces[agent]

    def action_space(self, agent: str) -> Any:
        """Return a seat's action space."""
        return self.action_spaces[agent]

    def reset(self, seed: int | None = None, options: dict[str, Any] | None = None) -> None:
        """Start the next cease-fire in which a seat is asked."""
        self.game = self._episodes.start(seed, options)
        self.agents = seats = list(self.possible_agents)
        self.rewards, self._cumulative_rewards, self._paid = (dict.fromkeys(seats, 0.0) for _ in range(3))
        self.terminations, self.truncations = (dict.fromkeys(seats, False) for _ in range(2))
        self.infos: dict[str, dict[str, Any]] = {seat: identity(self.game) for seat in seats}
        self._last: dict[str, Decision] = {}
        self._select()

    def observe(self, agent: str) -> Observation:
        """Return a seat's observation, which is zero unless it is that seat's turn."""
        decision = started(self).decision
        return observe(decision if decision and decision.seat == agent else None, self._episodes.days)

    def state(self) -> NDArray[np.float32]:
        """Return what all seats together have seen, for centralised training.

        For each seat in turn, the vector has its latest observation, followed by 1 if it must decide now.
        """
        pending, parts = started(self).decision, []
        for seat in self.possible_agents:
            seen = observe(self._last.get(seat), self._episodes.days)["observation"]
            parts += [seen, np.array([pending is not None and pending.seat == seat], np.float32)]
        return np.concatenate(parts)

    def step(self, action: Any) -> None:
        """Take the selected seat's action, and run to the next decision of any seat."""
        decision = started(self).decision
        if decision is None:
            self._was_dead_step(action)
            return
        option = option_of(decision, action)
        if option is None:
            legal = observe(decision)["action_mask"].nonzero()[0].tolist()
            raise BadInput("action", action, f"one that the action mask allows: {legal}")
        self.game.choose(option)
        self._cumulative_rewards[decision.seat] = 0.0
        payoffs = {seat: self.game.payoff(seat) for seat in self.agents}
        self.rewards, self._paid = {seat: payoffs[seat] - self._paid[seat] for seat in self.agents}, payoffs
        self._accumulate_rewards()
        self._select()

    def _select(self) -> None:
        decision = self.game.decision
        self.agent_selection = decision.seat if decision else self.agents[0]
        if decision is None:
            self.terminations = dict.fromkeys(self.agents, True)
            self.infos = {seat: self.infos[seat] | {"outcomes": self.game.outcomes} for seat in self.agents}
        else:
            self._last[decision.seat] = decision
        if self.render_mode == "human":
            self.render()

    def render(self) -> str | None:
        """Return the pending decision in words, or print it, according to the render mode."""
        return rendered(started(self), self.render_mode)

    def close(self) -> None:
        """Do nothing; the environment holds no resources."""
