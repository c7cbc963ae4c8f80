"""One seat as a Gymnasium environment."""

from __future__ import annotations

from typing import Any, cast

import gymnasium
from gymnasium import spaces

from environment.errors import BadInput, CeasefireError
from game.core import Game
from game.episodes import RENDER_MODES, Episodes
from game.spaces import ACTIONS, Observation, observation_space, observe, option_of

MOST_MASKED = 100
"""Masked actions in a row after which an episode is truncated, so that an agent which ignores the mask cannot hang."""


class SeatEnv(gymnasium.Env[Observation, Any]):
    """A Gymnasium environment in which one seat plays against the built-in agents.

    An episode is one cease-fire. The reward is the change in `Game.payoff`. A masked action changes nothing and sets
    ``info["illegal_action"]``. The last step's ``info["outcomes"]`` has the outcomes. docs/game.md has the details.

    Parameters
    ----------
    seat : str
        A seat, as for `Game`.
    render_mode : {None, "ansi"}
        With ``"ansi"``, `render` returns the pending decision in words.
    **settings
        As for `Game`.

    Attributes
    ----------
    game : Game
        The current episode.

    Examples
    --------
    >>> env = SeatEnv("russia", days=30)
    >>> observation, info = env.reset(seed=1)
    >>> observation, reward, terminated, truncated, info = env.step(0)
    """

    metadata = {"render_modes": RENDER_MODES, "render_fps": 1}  # noqa: RUF012 - as Gymnasium declares it
    game: Game

    def __init__(self, seat: str, render_mode: str | None = None, **settings: Any) -> None:
        if not isinstance(seat, str):
            raise BadInput("seat", seat, "one seat; ceasefire.game.env takes several")
        self._episodes = Episodes(seat, render_mode, **settings)
        self.seat, self.render_mode = self._episodes.setup.seats[0], render_mode
        self.observation_space = cast("spaces.Space[Any]", observation_space())
        self.action_space = spaces.Discrete(ACTIONS)
        self._paid, self._masked = 0.0, 0

    def reset(
        self, *, seed: int | None = None, options: dict[str, Any] | None = None
    ) -> tuple[Observation, dict[str, Any]]:
        """Start the next cease-fire in which the seat is asked, and return its first observation."""
        self.game = self._episodes.start(seed, options)
        super().reset(seed=None if seed is None else self.game.seed)
        self._paid, self._masked = 0.0, 0
        return observe(self.game.decision), {"seed": self.game.seed, "replication": self.game.replication}

    def step(self, action: Any) -> tuple[Observation, float, bool, bool, dict[str, Any]]:
        """Take an action, and run to the seat's next decision or to the end."""
        game = getattr(self, "game", None)
        if game is None or game.decision is None:
            raise CeasefireError("no decision is pending: call reset() to start a cease-fire")
        option = option_of(game.decision, action)
        if option is None:
            self._masked += 1
            return observe(game.decision), 0.0, False, self._masked >= MOST_MASKED, {"illegal_action": True}
        game.choose(option)
        paid, self._paid, self._masked = self._paid, game.payoff(self.seat), 0
        over = game.decision is None
        return (
            observe(game.decision),
            self._paid - paid,
            over,
            False,
            {"outcomes": game.outcomes} if over else {},
        )

    def action_masks(self) -> Any:
        """Return the current action mask as booleans, under the name that masked learners look for."""
        return observe(self.game.decision)["action_mask"].astype(bool)

    def render(self) -> Any:
        """Return the pending decision in words if the render mode is ``"ansi"``."""
        return str(self.game.decision or "The cease-fire is over.") if self.render_mode else None
