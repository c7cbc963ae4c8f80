"""The `TalksGame` class: mediate a treaty and its guarantee, and get the cease-fire that follows as a game."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np

from agents.talks.preferences import Floats
from ceasefire.api.errors import names_arguments
from ceasefire.game import crises, order_effects, records
from ceasefire.game.core import Game
from ceasefire.game.decision import wrapped
from ceasefire.game.guarantees import DRAFTS, GUARANTEES, Draft, guarantee_values
from ceasefire.game.replies import Reply, reply_in_round, reply_to, reply_with_guarantee
from ceasefire.game.treaties import (
    ISSUES,
    RESPONSES,
    RUNS,
    Doctrine,
    Regime,
    Treaty,
    checked_doctrine,
    checked_treaty,
    measures,
    one_of,
    package_values,
    setting_of,
    treaty_places,
)
from environment.errors import BadInput
from environment.support.formatting import listed
from environment.support.plain_values import whole_number
from environment.talks.front import WEEK, Front
from experiments.running.warmup import warm_at_first_use
from experiments.talks.one_package import drawn_preferences, draws_of
from experiments.versioning.earlier_versions import checked_version
from experiments.versioning.identity import SEMANTICS

if TYPE_CHECKING:
    import pandas as pd

ROUNDS, WEEKS_APART = 4, 2
VERSION = 3
"""The version of new records of talks. It fixes the rules of play; ``model_version`` fixes the model and its values."""
PLAYABLE = (1, 2, 3)
"""The versions that `TalksGame.load` replays. Version 2 adds the replies and the ending, and 3 a draft's guarantee."""
DECIMALS = 3
"""Gains are rounded down to so many decimals, so that stored gains give the same replies on every machine."""
FIELDS: dict[str, type | tuple[type, ...]] = {
    "seed": int,
    "firm": bool,
    "rounds": list,
    "doctrine": (dict, type(None)),
    "game": (dict, type(None)),
}


def rounds_of(seed: int, firm: bool, model_version: int) -> list[tuple[float, Floats]]:
    """Return, for each round, the km2 that Ukraine has lost since the first, and the gains for `reply_to`."""
    warm_at_first_use()
    return _rounds(seed, firm, model_version, package_values(model_version))


def guarantee_rounds(seed: int, firm: bool, model_version: int) -> list[tuple[float, Floats]]:
    """Return the same as `rounds_of`, with the gains for `reply_with_guarantee`."""
    warm_at_first_use()
    by_guarantee = [_rounds(seed, firm, model_version, table) for table in guarantee_values(model_version)]
    found = []
    for same_round in zip(*by_guarantee, strict=True):
        lost, gains = zip(*same_round, strict=True)
        found.append((lost[0], np.stack(gains, axis=1).reshape(len(DRAFTS), -1)))
    return found


def _rounds(seed: int, firm: bool, model_version: int, table: Floats) -> list[tuple[float, Floats]]:
    preferences = drawn_preferences(setting_of(firm, model_version), seed, table=table)
    front, found = Front(0.0, float(preferences.values["forecast.donetsk_km2"])), []
    for number in range(ROUNDS):
        gains = preferences.gains(front.donetsk)[treaty_places()]
        found.append((front.taken, np.floor(gains * 10**DECIMALS) / 10**DECIMALS))
        for week in range(number * WEEKS_APART, (number + 1) * WEEKS_APART):
            front.advance(preferences.values, week * WEEK, (week + 1) * WEEK, draws_of(seed))
    return found


class TalksGame:
    """The mediator's seat: propose up to four drafts, and sign one that Russia and Ukraine have just accepted.

    A side accepts a draft that it prefers to continued war. What each term is worth to it is hidden. The rounds are two
    weeks apart, and the war goes on meanwhile. A draft that includes your guarantee also needs Europe's consent.

    Parameters
    ----------
    seed : int
        It draws the hidden stakes as ``ceasefire talks`` does, and the random numbers of the cease-fire.
    firm : bool
        Whether Russia refuses to cross its red lines, as it does by default in `ceasefire.talks`. Otherwise it is
        assumed to cross them at a price.
    model_version : int
        The version of the model, with its package values. The default is the current one; saved talks keep theirs.
    ceasefire : int
        Which of the exercise's six cease-fires follows a treaty with a guarantee. Numbers 1, 4 and 5 of an odd seed,
        and 2, 3 and 6 of an even one, are picked because one order decides whether they last.

    Attributes
    ----------
    replies : list of Reply
        The drafts so far, with both sides' verdicts.
    doctrine : Doctrine or None
        The promise that was made at the signing.
    game : Game or None
        The cease-fire, once a treaty is signed.

    Examples
    --------
    >>> import ceasefire
    >>> talks = ceasefire.TalksGame(seed=1, firm=True)
    >>> reply = talks.propose(line="zone", deployment="rear", army="800", sanctions="phased")
    >>> reply.agreed, reply.verdicts[0].objection, talks.rounds_left
    (False, 'deployment', 3)
    """

    def __init__(
        self, seed: int = 1, *, firm: bool = False, model_version: int = SEMANTICS, ceasefire: int = 1
    ) -> None:
        if ceasefire not in order_effects.CEASEFIRES:
            raise BadInput("ceasefire", ceasefire, "a whole number from 1 to 6")
        if not isinstance(firm, bool):
            raise BadInput("firm", firm, "True or False")
        self.seed, self.firm = whole_number("seed", seed, 64), firm
        self.model_version, self.ceasefire = checked_version(model_version), int(ceasefire)
        self._rounds = rounds_of(self.seed, firm, self.model_version)
        self.replies: list[Reply] = []
        self.doctrine: Doctrine | None = None
        self.game: Game | None = None

    @property
    def issues(self) -> dict[str, tuple[str, ...]]:
        """The options of each issue, from Ukraine's position to Russia's."""
        return {key: tuple(term.name for term in issue.options) for key, issue in ISSUES.items()}

    @property
    def rounds_left(self) -> int:
        """The number of drafts that can still be proposed."""
        return 0 if self.game else ROUNDS - len(self.replies)

    @property
    def lost(self) -> float:
        """The ground that Ukraine has lost during the talks so far, in km2."""
        return self._rounds[max(len(self.replies) - 1, 0)][0]

    def propose(
        self, line: str, deployment: str, army: str | int, sanctions: str, guarantee: str | None = None
    ) -> Reply:
        """Put a draft to both sides. An acceptance of an earlier draft then lapses.

        Parameters
        ----------
        line : {"current", "zone", "withdrawal"}
            Whether the rest of Donetsk oblast stays with Ukraine, is demilitarised or is ceded.
        deployment : {"forward", "rear", "none"}
            Where Western troops are stationed.
        army : {"uncapped", "800", "600"}
            The ceiling on Ukraine's armed forces, in thousands.
        sanctions : {"kept", "phased", "lifted"}
            What becomes of the sanctions on Russia.
        guarantee : {"decline", "support", "force"}, optional
            What you promise: to stay out; support against every violation; or that support, and force against a major
            attack. Both sides value it as if it will be kept, and Europe may object to troops or to force. Without it,
            the sides expect partners of ordinary reliability, Europe is not asked, and you make your promise in `sign`.

        Returns
        -------
        Reply

        Raises
        ------
        BadInput
            If an option is unknown, the talks are over, or a guarantee is proposed under a model version before 11.
            No round is used then.

        Examples
        --------
        >>> TalksGame(firm=True).propose("current", "none", "800", "kept").verdicts[0].red_lines
        ('line',)
        >>> TalksGame().propose("current", "none", "800", "lifted", guarantee="support").europe.accepts
        True
        """
        treaty = checked_treaty(line, deployment, army, sanctions)
        if not self.rounds_left:
            raise BadInput("draft", treaty.words, "none, because the talks are over")
        if guarantee is None:
            self.replies.append(reply_in_round(reply_to, treaty, self._rounds, len(self.replies)))
        else:
            draft = Draft(treaty, one_of("guarantee", guarantee, RESPONSES))
            rounds = guarantee_rounds(self.seed, self.firm, self.model_version)
            self.replies.append(reply_in_round(reply_with_guarantee, draft, rounds, len(self.replies)))
        return self.replies[-1]

    def _accepted(self) -> Treaty:
        if not (self.replies and self.replies[-1].agreed):
            draft = self.replies[-1].draft.words if self.replies else "none"
            allowed = "a draft that both sides accepted in the latest round, with no objection from Europe"
            raise BadInput("draft", draft, allowed)
        return self.replies[-1].treaty

    def _promised(self, lesser: object, major: object) -> Doctrine:
        """Return the doctrine of a signing; raise `BadInput` if it conflicts with the accepted draft."""
        treaty, guarantee = self._accepted(), self.replies[-1].guarantee
        usual, responses = GUARANTEES[guarantee or "force"], []
        for field, given, agreed in zip(Doctrine._fields, (lesser, major), usual, strict=True):
            if guarantee and given not in (None, agreed):
                raise BadInput(field, given, f"{agreed}, because the agreed guarantee is {guarantee}")
            responses.append(agreed if given is None else given)
        return checked_doctrine(treaty, *responses)

    def doctrines(self, runs: int = RUNS) -> pd.DataFrame:
        """Simulate each doctrine that the accepted draft allows, with every promise kept.

        Parameters
        ----------
        runs : int
            Cease-fires for each doctrine, over the calibrated parameter sets.

        Returns
        -------
        DataFrame
            By ``lesser`` and ``major``: ``survival`` and ``war_risk`` over three years, and the responders' ``cost``
            (in deliveries of military support), major ``attacks`` and ``lesser_violations`` per year. Each has a Monte
            Carlo standard error (``_error``).

        Raises
        ------
        BadInput
            If the latest draft was not accepted.
        """
        import pandas as pd

        treaty, runs = self._accepted(), whole_number("runs", runs, 17, least=8)
        rows = []
        for doctrine in treaty.doctrines:
            rows.append(row := dict[str, Any](doctrine._asdict()))
            for name, found in measures(Regime(treaty, doctrine), runs, self.model_version).items():
                row |= {name: found.value, f"{name}_error": found.error}
        return pd.DataFrame(rows).set_index(list(Doctrine._fields))

    def sign(
        self, lesser: str | None = None, major: str | None = None, *, replication: int | None = None
    ) -> Game:
        """Sign the accepted draft, and return three years of cease-fire as a game.

        You take the seat of the United States, which is asked about major attacks. `Game.delegate` keeps your promise,
        and `Game.choose` may break it. The coalition follows the doctrine, but at your tier goes no further than you.

        Parameters
        ----------
        lesser, major : {"decline", "support", "force"}, optional
            The promised response to a lesser violation and to a major attack. Force against a lesser violation needs
            Western troops in Ukraine. The default is the agreed guarantee or, if the draft has none, support and force.
        replication : int, optional
            It chooses the cease-fire's random numbers and parameter set. By default, a cease-fire is picked that
            reaches a crisis under most treaties; it is therefore not typical. With a guarantee it is the one that
            the argument `ceasefire` of the talks names.

        Returns
        -------
        Game

        Raises
        ------
        BadInput
            If the latest draft was not accepted or is signed already, or if the doctrine conflicts with the treaty or
            with the agreed guarantee.
        """
        treaty = self._accepted()
        if self.game:
            raise BadInput(
                "draft", treaty.words, "none, because it is signed already; its cease-fire is `game`"
            )
        doctrine = self._promised(lesser, major)
        regime = Regime(treaty, doctrine)
        if replication is None and self.replies[-1].guarantee:
            replication = order_effects.pick(
                regime, self.seed, self.ceasefire, self.model_version
            ).replication
        elif replication is None:
            replication = crises.picked_replication(self.seed, 1, self.model_version)
        self.game = crises.start(regime, self.seed, replication, self.model_version)
        self.doctrine = doctrine
        return self.game

    def record(self) -> dict[str, Any]:
        """Return the data from which `load` replays the talks, and the cease-fire as far as it has been played.

        Returns
        -------
        dict
            The versions, the seed, each draft with its replies, how the talks ended, the doctrine and the record of
            the cease-fire, as plain values for JSON.

        Examples
        --------
        >>> TalksGame(seed=7).record()["seed"]
        7
        """
        record = {
            "format": records.TALKS_FORMAT,
            "version": VERSION,
            "model_version": self.model_version,
            "seed": self.seed,
            "firm": self.firm,
            "rounds": [_recorded(reply) | {"replies": reply.words} for reply in self.replies],
            "ending": self._ending(),
            "doctrine": self.doctrine and self.doctrine._asdict(),
            "game": self.game and self.game.record(),
        }
        if self.ceasefire != 1:
            record["ceasefire"] = self.ceasefire
        return record | {"checksum": records.checksum(record)}

    def _ending(self) -> dict[str, str] | None:
        """Return how the talks ended, or None if a draft can still be proposed or signed."""
        if self.game:
            return {"kind": "signed", "text": f"The treaty was signed in round {len(self.replies)}."}
        if self.rounds_left or self.replies[-1].agreed:
            return None
        return {"kind": "no_deal", "text": "The talks ended without agreement."}

    def save(self, path: str | Path) -> None:
        """Write the `record` to a JSON file. An interrupted save leaves the earlier file intact.

        Parameters
        ----------
        path : str or Path
            The file to write or replace.

        Raises
        ------
        BadInput
            If the file cannot be written.
        """
        records.write_record(path, self.record())

    @classmethod
    @names_arguments
    def load(cls, source: Mapping[str, Any] | str | Path) -> TalksGame:
        """Replay saved talks, and their cease-fire up to its next decision, under the model version that recorded them.

        Parameters
        ----------
        source : mapping, str or Path
            The result of `record`, or a file written by `save` or by ``ceasefire play --exercise``.

        Returns
        -------
        TalksGame

        Raises
        ------
        BadInput
            If the record is damaged, is of a later release, or does not replay as it was played. `describe` can still
            read it.

        Examples
        --------
        >>> TalksGame.load(TalksGame(seed=7).record()).rounds_left
        4
        """
        record = records.read_record(source, records.TALKS_FORMAT)
        _check_fields(record)
        talks = cls(
            **{key: record[key] for key in ("seed", "firm", "model_version", "ceasefire") if key in record}
        )
        for number, saved in enumerate(record["rounds"], 1):
            terms = [*_named(saved, "draft", Treaty._fields), saved["draft"].get("guarantee")]
            replayed = _recorded(talks.propose(*terms))
            if any(saved.get(key) != value for key, value in replayed.items()):
                raise BadInput(f"round {number}", saved, records.EDITED, where="record")
        if record["game"] is not None:
            doctrine = checked_doctrine(talks._accepted(), *_named(record, "doctrine", Doctrine._fields))
            talks.doctrine = talks._promised(*doctrine)
            talks.game = Game.load(record["game"])
        return talks

    @staticmethod
    def describe(source: Mapping[str, Any] | str | Path) -> str:
        """Tell saved talks from their record alone, even if this release cannot replay them.

        Parameters
        ----------
        source : mapping, str or Path
            The result of `record`, or a file written by `save`.

        Returns
        -------
        str
            Each draft with its replies, how the talks ended, and the course of the cease-fire.

        Raises
        ------
        BadInput
            If it is not a record of talks.

        Examples
        --------
        >>> TalksGame.describe(TalksGame(seed=7).record()).splitlines()[-1]
        'The talks are not finished.'
        """
        return wrapped(records.account(records.read_record(source, records.TALKS_FORMAT)))

    def __repr__(self) -> str:
        status = "signed" if self.game else f"{len(self.replies)} of {ROUNDS} rounds played"
        return f"<TalksGame with a {'firm' if self.firm else 'flexible'} Russia: seed {self.seed}, {status}>"


def _recorded(reply: Reply) -> dict[str, Any]:
    """Return the part of a round's record that a replay must reproduce. The wording of the replies may differ."""
    return {
        "draft": reply.draft.terms,
        "objections": {each.side: each.objection for each in reply.all_verdicts},
    }


def _named(entry: Any, key: str, names: Sequence[str]) -> list[Any]:
    """Return the named values of a table in a record."""
    try:
        return [entry[key][name] for name in names]
    except (LookupError, TypeError):
        raise records.damaged(key, entry) from None


def _check_fields(record: records.Record) -> None:
    if record.get("version") not in PLAYABLE:
        allowed = f"{listed([*map(str, PLAYABLE)], 'or')}; a later version of the talks needs a later release"
        raise BadInput("version", record.get("version"), allowed, where="record")
    checked_version(record.get("model_version"), "record")
    for key, kind in FIELDS.items():
        if key not in record or not isinstance(record[key], kind):
            raise records.damaged(key, record.get(key))
    if records.checksum(record) != record.get("checksum"):
        raise BadInput("checksum", record.get("checksum"), records.EDITED, where="record")
