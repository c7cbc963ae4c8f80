"""Statements that an expert who reads one cease-fire would insist on, as checks of an event log.

Each check takes the log as a list of records and yields a description of every event that contradicts it.
"""

from dataclasses import dataclass, field

from environment.data import tables

INCURSION, ATTACK = 4, 5
NO_TROOPS = {state.name for state in tables.states() if state.rules_out_troops}
NEUTRAL = {state.name for state in tables.states() if state.neutral}
CHECKS = []


def check(function):
    CHECKS.append(function)
    return function


@dataclass
class Attack:
    """One of Russia's major attacks, with the events in its sector from its start until it or the cease-fire ends."""

    start: dict
    events: list = field(default_factory=list)
    end: str = ""

    def find(self, name, **fields):
        return find(self.events, name, **fields)

    @property
    def hours(self):
        return self.events[-1]["t"] - self.start["t"]


def find(log, name, **fields):
    return [e for e in log if e["event"] == name and all(e[key] == value for key, value in fields.items())]


def attacks(log):
    """Return Russia's major attacks in the order of their start."""
    found, ongoing = [], {}
    for event in log:
        name, sector, by_russia = event["event"], event["sector"], event["actor"] == "Russia"
        if by_russia and name in ("violation_begins", "violation_escalates") and event["level"] == ATTACK:
            found.append(ongoing.setdefault(sector, Attack(event)))
        for place, attack in list(ongoing.items()):
            if sector == place or name == "ending":
                attack.events.append(event)
            if name == "ending" or (sector == place and by_russia and name in ("halted", "violation_ends")):
                ongoing.pop(place).end = event.get("ending", name)
    return found


def calls(log):
    """Return the partners' choices by call: (case, tier, hour) -> events in order."""
    found = {}
    for event in find(log, "option_chosen"):
        found.setdefault((event["case"], event["tier"], event["t"]), []).append(event)
    return found


def confirmed(log, attack):
    """Return the hour from which Russia is known to be conducting an attack, or None."""
    reports = [e for e in attack.events if e["event"] in ("detected", "observed") and e["level"] == ATTACK]
    findings = find(log, "verified", actor="Russia", evidence=reports[0]["evidence"]) if reports else []
    return max(findings[0]["t"], attack.start["t"]) if findings else None


@check
def an_attack_that_ends_the_ceasefire_was_confirmed(log):
    for attack in attacks(log):
        if attack.end == "collapse" and attack.hours >= 120 and confirmed(log, attack) is None:
            yield attack.start


@check
def the_defender_is_never_blamed_for_an_incursion_or_attack(log):
    yield from (e for e in find(log, "verified", actor="Ukraine") if e["level"] == ATTACK)
    incursions = {}
    for event in log:
        if event["event"] in ("violation_begins", "violation_escalates") and event["actor"] == "Russia":
            incursions[event["sector"]] = event["level"] >= INCURSION
        blamed = event["event"] == "verified" and event["actor"] == "Ukraine" and event["level"] == INCURSION
        if blamed and incursions.get(event["sector"]) and _russias(log, event):
            yield event


def _russias(log, finding):
    """Return whether Ukraine had no violation of its own in the sector that the monitors could have misjudged."""
    own = find(log, "violation_begins", actor="Ukraine", sector=finding["sector"])
    return not any(0 <= finding["t"] - e["t"] < 720 for e in own)


@check
def no_inquiry_into_a_major_attack_is_dropped(log):
    yield from find(log, "dismissed", level=ATTACK)


@check
def ukraine_does_not_hold_and_report_during_a_major_attack(log):
    for attack in attacks(log):
        yield from attack.find("reply")


@check
def ukraine_decides_on_self_defence_in_the_first_hour(log):
    if find(log, "tier_opened"):
        for attack in attacks(log):
            if [e["t"] for e in attack.find("self_defence")] != [attack.start["t"]]:
                yield attack.start


@check
def ukraine_does_not_refuse_local_action_that_it_is_already_taking(log):
    for attack in attacks(log):
        called = [e["t"] for e in attack.find("tier_opened", tier=1, level=ATTACK)]
        if attack.find("self_defence", acts="yes"):
            refusals = attack.find("response_decided", actor="Ukraine", honoured="no")
            yield from (e for e in refusals if e["t"] in called)


@check
def nobody_takes_a_major_attack_for_unauthorised_fire(log):
    yield from (e for e in find(log, "tier_opened", level=ATTACK) if e["posterior"] < 0.7)


@check
def partners_who_did_not_come_are_asked_about_a_major_attack(log):
    """An earlier refusal in the same case is reconsidered once the parties have stopped waiting, within 48 hours."""
    for attack in attacks(log):
        since = confirmed(log, attack)
        cases = {e["case"] for e in attack.find("review", actor="Russia")} - {None}
        if since is None or not cases or attack.events[-1]["t"] <= since + 48:
            continue
        tier = [e for e in log if e["case"] in cases and e["tier"] == 2]
        asked = [e for e in tier if e["event"] in ("tier_opened", "tier_called_again") and e["t"] >= since]
        came = any(e["arrived"] >= 0.3 * COALITION - 1e-5 for e in find(tier, "response_arrived"))
        if find(tier, "response_failed") and not asked and not came:
            yield attack.start


COALITION = sum(state.weight for state in tables.states() if state.group == "coalition")


@check
def no_state_responds_twice_at_one_tier_of_a_case(log):
    seen = set()
    for event in find(log, "response_arrived"):
        if (key := (event["case"], event["tier"], event["actor"])) in seen:
            yield event
        seen.add(key)


@check
def states_keep_within_their_pledges(log):
    yield from (e for e in find(log, "option_chosen", option="force") if e["actor"] in NO_TROOPS)


@check
def nobody_uses_force_or_fears_war_where_the_united_states_stops_short(log):
    for (_, tier, _), (first, *others) in calls(log).items():
        if tier == 3 and first["actor"] == "United States" and first["option"] == "support":
            yield from (e for e in others if e["option"] == "force" or "war_risk" in e["reasons"])


@check
def followers_do_not_fire_before_the_united_states_has_arrived(log):
    there = set()
    for event in log:
        if event["event"] == "response_arrived" and event["actor"] == "United States":
            there.add((event["case"], event["fights"]))
        elif event["event"] == "exchange" and event["tier"] == 3 and (event["case"], "yes") not in there:
            yield event


@check
def fire_is_exchanged_only_by_states_that_chose_force(log):
    fighting = set()
    for event in log:
        if event["event"] == "response_arrived" and event["fights"] == "yes":
            fighting.add((event["case"], event["tier"]))
        elif (
            event["event"] == "exchange" and event["tier"] and (event["case"], event["tier"]) not in fighting
        ):
            yield event
