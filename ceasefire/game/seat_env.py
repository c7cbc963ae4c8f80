"""One seat as a Gymnasium environment. Importing this module registers it as ``Ceasefire-v0``."""

from __future__ import annotations

from typing import Any, cast

import gymnasium
from gymnasium import spaces

from ceasefire.game.core import Game
from ceasefire.game.episodes import RENDER_MODES, Episodes, identity, rendered, started
from ceasefire.game.spaces import ACTIONS, Observation, observation_space, observe, option_of
from environment.errors import BadInput, CeasefireError

ID = "Ceasefire-v0"
MOST_MASKED = 100
"""Masked actions in a row after which an episode is truncated, so that an agent which ignores the mask cannot hang."""


class SeatEnv(gymnasium.Env[Observation, Any]):
    """A Gymnasium environment in which one seat plays against the built-in agents.

    An episode is one cease-fire. The reward is the change in `Game.payoff`. A masked action changes nothing and sets
    ``info["illegal_action"]``. The last step's ``info["outcomes"]`` has the outcomes.
    docs/how-to/take-a-seat.md has the details.

    Parameters
    ----------
    seat : str
        A seat, as for `Game`.
    render_mode : {None, "ansi", "human"}
        With ``"ansi"``, ``render`` returns the pending decision in words. With ``"human"``, every decision is printed.
    **settings
        As for `Game`. If no seed is given here or to ``reset``, one is drawn and reported in ``info``.

    Attributes
    ----------
    game : Game
        The current episode.

    Examples
    --------
    >>> env = SeatEnv("russia", days=30)
    >>> observation, info = env.reset(seed=1)
    >>> observation, reward, terminated, truncated, info = env.step(0)

    The same environment by its id:

    >>> import gymnasium
    >>> env = gymnasium.make("ceasefire.game.seat_env:Ceasefire-v0", seat="russia", days=30)
    """

    metadata = {"render_modes": RENDER_MODES, "render_fps": 1}  # noqa: RUF012 - as Gymnasium declares it
    game: Game

    def __init__(self, seat: str, render_mode: str | None = None, **settings: Any) -> None:
        if not isinstance(seat, str):
            raise BadInput("seat", seat, "one seat; ceasefire.game.env takes several")
        self._episodes = Episodes(seat, render_mode, **settings)
        self.seat, self.render_mode = self._episodes.setup.seats[0], render_mode
        self.observation_space = cast("spaces.Space[Any]", observation_space(self._episodes.days))
        self.action_space = spaces.Discrete(ACTIONS)
        self._paid, self._masked = 0.0, 0

    def reset(
        self, *, seed: int | None = None, options: dict[str, Any] | None = None
    ) -> tuple[Observation, dict[str, Any]]:
        """Start the next cease-fire in which the seat is asked, and return its first observation."""
        self.game = self._episodes.start(seed, options)
        if seed is not None or self._np_random is None:
            super().reset(seed=self.game.seed)
        self._paid, self._masked = 0.0, 0
        return self._show(), identity(self.game)

    def step(self, action: Any) -> tuple[Observation, float, bool, bool, dict[str, Any]]:
        """Take an action, and run to the seat's next decision or to the end."""
        game = started(self)
        if game.decision is None:
            raise CeasefireError("no decision is pending: call reset() to start a cease-fire")
        option = option_of(game.decision, action)
        if option is None:
            self._masked += 1
            return self._show(), 0.0, False, self._masked >= MOST_MASKED, {"illegal_action": True}
        game.choose(option)
        paid, self._paid, self._masked = self._paid, game.payoff(self.seat), 0
        over = game.decision is None
        return self._show(), self._paid - paid, over, False, {"outcomes": game.outcomes} if over else {}

    def _show(self) -> Observation:
        """Return the observation of the pending decision, and print that decision in the render mode "human"."""
        if self.render_mode == "human":
            self.render()
        return observe(self.game.decision, self._episodes.days)

    def action_masks(self) -> Any:
        """Return the current action mask as booleans, under the name that masked learners look for."""
        return observe(started(self).decision)["action_mask"].astype(bool)

    def render(self) -> Any:
        """Return the pending decision in words, or print it, according to the render mode."""
        return rendered(started(self), self.render_mode)


if ID not in gymnasium.registry:
    gymnasium.register(ID, entry_point=f"{__name__}:SeatEnv", kwargs={"seat": "russia"})
