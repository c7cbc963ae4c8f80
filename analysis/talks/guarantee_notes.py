"""Say what the talks do with a guarantee: whose red line blocks its troops, and what is assumed about it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from analysis.answers.without_effect import scenario_notes
from analysis.wording.notes import ADVICE, Note, Rank, basis
from analysis.wording.phrases import capital
from environment.support.formatting import listed
from environment.talks.packages import (
    ASSUMED_EFFECTS,
    PARTIES,
    RUSSIA,
    TROOPS,
    RedLine,
    red_lines,
)
from environment.talks.parameters import schema
from environment.talks.sentences import option_label
from experiments.settings.scenario import partner_tiers
from experiments.talks.guarantee import fitting_options, has_troops, tiers_of_troops
from experiments.talks.setting import Setting, waives_red_line

THREE_EFFECTS = (
    "Three terms make a cease-fire last by assumption: the settlement first, phased relief from sanctions, and a "
    "joint commission."
)
WITHOUT_EFFECTS = Note(
    f"To switch off the effects of the three terms, add --set {ASSUMED_EFFECTS}=0.", topic=ADVICE
)


class NamedTalks(NamedTuple):
    """Some talks, with the `name` by which sentences call their guarantee."""

    setting: Setting
    name: str

    @classmethod
    def of(cls, setting: Setting) -> NamedTalks:
        """Return talks that are not part of a study, under their guarantee's own title."""
        guarantee = setting.guarantee
        return cls(setting, option_label("guarantee", guarantee.option, guarantee.title) if guarantee else "")

    @property
    def has_troops(self) -> bool:
        """Whether the given guarantee has Western troops."""
        guarantee = self.setting.guarantee
        return bool(guarantee and guarantee.has_partners and has_troops(guarantee.framework))

    @property
    def refuses_troops(self) -> bool:
        """Whether no package that Russia could sign has Western troops."""
        return any(line.when == TROOPS for line in refused_lines(self.setting))


def refused_lines(setting: Setting) -> list[RedLine]:
    """Return the red lines that Russia never crosses in some talks."""
    preferences = setting.preferences()
    return [line for line in red_lines() if line.party == PARTIES[RUSSIA] and preferences.refuses(line)]


def guarantee_notes(cases: Sequence[NamedTalks]) -> list[str]:
    """Return what the talks of some cases remove from their guarantees, and what they assume about them."""
    notes: list[str] = [*_deadlock_notes(cases), *_troop_notes(cases), *stake_notes(cases)]
    for case in cases:
        notes += clause_notes(case)
    return list(dict.fromkeys(notes))


def assumed_effect_notes(values: Sequence[Mapping[str, object]]) -> list[Note]:
    """Return the assumption behind the level of a lasting peace, if any of the talks' `values` make it."""
    switches = {bool(each[ASSUMED_EFFECTS]) for each in values}
    if switches == {False}:
        return []
    return [basis(THREE_EFFECTS), WITHOUT_EFFECTS] if switches == {True} else [basis(THREE_EFFECTS)]


def _deadlock_notes(cases: Sequence[NamedTalks]) -> Iterator[Note]:
    """Yield a warning on each red line that rules out every package of some case."""
    for setting, _ in cases:
        for line in refused_lines(setting):
            if setting.space.has(line.when).all():
                where = "" if len(cases) == 1 else "In some cases, "
                text = (
                    f"{where}Russia refuses every package, because each crosses its red line “{line.said}”."
                )
                yield Note(text, Rank.WARNING)


def _troop_notes(cases: Sequence[NamedTalks]) -> Iterator[Note]:
    """Yield the notes on the guarantees whose troops a red line blocks, and on those that a package may remove."""
    with_troops = [case for case in cases if case.has_troops]
    blocked = [case for case in with_troops if case.refuses_troops]
    removable = [
        case for case in with_troops if not case.refuses_troops and not case.setting.space.has(TROOPS).all()
    ]
    if len(blocked) == len(with_troops) > 0:
        yield basis(f"Russia is firm. It refuses Western troops, so no deal has the troops {_of(blocked)}.")
    elif blocked and not any(waives_red_line(case.setting) for case in cases):
        yield basis(
            f"A firm Russia refuses Western troops, so no deal with it has the troops {_of(blocked)}."
        )
    if removable and not blocked:
        yield basis(f"A deal without Western troops removes those {_of(removable)}.")
    for case in (*blocked, *removable):
        yield from emptied_tier_notes(case)


def _of(cases: Sequence[NamedTalks]) -> str:
    return listed([f"of {name}" for name in dict.fromkeys(case.name for case in cases)], "or")


def emptied_tier_notes(case: NamedTalks) -> Iterator[Note]:
    """Yield a note on the tiers of a guarantee that have nothing but troops."""
    framework = case.setting.guaranteed.framework
    emptied = tiers_of_troops(framework)
    if not {*partner_tiers(framework)} - {*emptied}:
        yield Note(f"Without troops, no partner responds under {case.name}.", Rank.WARNING)
    elif emptied:
        tiers = listed([f"tier {number}" for number in emptied])
        yield Note(f"Without troops, {case.name} loses {tiers}.")


def stake_notes(cases: Sequence[NamedTalks]) -> Iterator[Note]:
    """Yield the notes on each option of the talks whose direct value some guarantees borrow."""
    borrowers: dict[tuple[str, tuple[str, ...]], dict[str, None]] = {}
    for setting, name in cases:
        if (guarantee := setting.guarantee) and guarantee.is_own and guarantee.has_partners:
            given = tuple(party for party in PARTIES if _is_stake_given(setting, guarantee.option, party))
            borrowers.setdefault((guarantee.option, given), {})[name] = None
    opening = "Apart from the cease-fire that follows"
    for (option, given), names in borrowers.items():
        lender, guarantees = option_label("guarantee", option), listed([*names])
        if not given:
            yield basis(f"{opening}, each party values {guarantees} like {lender}.")
            key = _stake_key(option, PARTIES[RUSSIA])
            yield Note(
                f"To give {guarantees} another value, set {key}, or that key for another party.", topic=ADVICE
            )
            continue
        parties = listed(["the US" if party == "US" else party for party in given])
        others = f", and that of {lender} for the other parties" if len(given) < len(PARTIES) else ""
        yield basis(f"{opening}, the value of {guarantees} is the given one for {parties}{others}.")


def _stake_key(option: str, party: str) -> str:
    return f"stakes.guarantee.{option}.{party.lower()}"


def _is_stake_given(setting: Setting, option: str, party: str) -> bool:
    """Return whether the user has set a party's stake in a guarantee. Without uncertainty, every stake is fixed."""
    key = _stake_key(option, party)
    is_fixed_by_user = key in setting.fixed and setting.values["talks.uncertainty"] != "none"
    return is_fixed_by_user or setting.values[key] != schema()[key].value


def clause_notes(case: NamedTalks) -> Iterator[str]:
    """Yield the notes on the options that a guarantee's clauses rule out, and on clauses that were adjusted."""
    guarantee = case.setting.guarantee
    if not (guarantee and guarantee.is_own):
        return
    for narrowing in fitting_options(guarantee).values():
        yield capital(f"{case.name} {narrowing.cause}, so {narrowing.consequence}.")
    if case.setting.guaranteed.adjustments:
        yield from scenario_notes(case.setting.guaranteed)
