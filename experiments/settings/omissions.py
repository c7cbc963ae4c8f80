"""Topics of the debate that are not settings, each with the nearest question that can be asked.

These are the limits of the model that a search must state. They are declared in this layer because refusals of unknown
settings need them; `analysis.wording.limits` has the limits that answers state.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from environment.errors import LONGEST_NAME, BadInput
from environment.support.toml_files import is_toml


class Omission(NamedTuple):
    """A topic that no setting describes.

    Attributes
    ----------
    words
        A regular expression for the words that name it, in lower case with single spaces. The browser uses it too.
    limit
        A sentence on what the model lacks.
    advice
        A sentence, without its full stop, on the nearest thing that can be asked.
    command
        A command that asks it.
    keys
        The settings that the search lists for it. The web app also lists quantities, and its menu ``framework``.
    """

    words: str
    limit: str
    advice: str
    command: str
    keys: tuple[str, ...] = ()

    @property
    def pattern(self) -> str:
        """The regular expression that finds the topic among whole words."""
        return rf"\b({self.words})\b"


STRIKE_GAIN = "ladder.deep_strike.gain"
PROVOCATION = Omission(
    r"provo[ck]\w*|entrap\w*|moral hazard|embolden\w*",
    "In the model, Ukraine cannot provoke Russia into a new war, or drag its partners into one.",
    "You can vary how much it values retaliation",
    "ceasefire sweep --vary reply.relief=2,4,8",
    ("reply.relief",),
)
OMISSIONS = (
    Omission(
        r"winter\w*|summer|season\w*|weather|mud",
        "The model has no seasons, so it cannot say what winter changes.",
        "You can vary Russia's gain from deep strikes",
        f"ceasefire compare plan --change {STRIKE_GAIN}=0.8",
        (STRIKE_GAIN,),
    ),
    Omission(
        r"casualt\w*|deaths?|dead|die|killed|wounded|fatalit\w*|lives|civilians?|refugees?",
        "The model counts no casualties or refugees.",
        "You can measure the amount of fighting",
        "ceasefire compare plan --quantity violence",
        ("violence",),
    ),
    Omission(
        r"(energy|infrastructure|air|aerial|sea|naval|maritime|partial|limited) (only )?(truce|cease ?fire)s?"
        r"|black sea",
        "The model's cease-fire covers all fighting, so it has no energy, air or sea truce within a war.",
        "You can measure the power outages that deep strikes cause during a full cease-fire",
        "ceasefire compare plan --quantity outages",
        ("outages",),
    ),
    Omission(
        r"free ?rid\w*|burden shar\w*|shirk\w*|buck passing",
        "In the model, no partner holds back because others respond, so there is no free-riding.",
        "You can lower the reliability of single states",
        "ceasefire compare plan --change state.Germany.reliability=0",
        ("state.DEU.reliability", "coalition_members"),
    ),
    Omission(
        r"zaporizhzhia (nuclear |power )*plant|power plant|znpp|prisoners?|pows?|children|amnesty|war crimes?|tribunal",
        "The talks have no terms on prisoners, children, war crimes or the Zaporizhzhia power plant.",
        "You can evaluate a treaty on the line, troops, monitoring, the army, reconstruction and sanctions",
        "ceasefire talks --package line=zone,deployment=rear,sanctions=phased",
    ),
    Omission(
        r"belarus|north korea\w*|iran\w*|taiwan|second front|other (fronts?|theat(re|er)s?)",
        "The model has no other front, and no allies of Russia.",
        "You can schedule a fall in the partners' reliability, as if a crisis elsewhere distracted them",
        "ceasefire compare plan --change schedule.crisis.day=180 --change schedule.crisis.reliability=0.2",
        ("schedule.later.day", "schedule.later.reliability"),
    ),
    Omission(
        r"nuclear|nukes?|atomic",
        "The model leaves out nuclear escalation: a run ends when direct war begins.",
        "You can vary the chance that an exchange of fire becomes direct war, and what Russia would lose by it",
        "ceasefire sweep --vary war.per_exchange=0.02,0.09 --quantity war_risk",
        ("war.per_exchange", "payoff.direct_war"),
    ),
    Omission(
        r"public (opinion|support)|polls?|voters?|referend\w*|elections?|midterms?",
        "The model has no public opinion or elections.",
        "You can schedule a change in the stance of the United States or in any partner's reliability",
        "ceasefire compare plan --change schedule.vote.day=180 --change schedule.vote.us.stance=disengaged",
        ("schedule.later.day", "schedule.later.us.stance", "schedule.later.reliability"),
    ),
    Omission(
        r"econom\w*|gdp|oil|budgets?|money|dollars?|euros|billions?|fund(ed|ing)|financ\w*|spending",
        "The model has no economy, and counts no money.",
        "You can assume how far a stronger Ukraine devalues a new war, or vary what sanctions cost a violator",
        "ceasefire sweep --vary measures.sanctions.punishment=1,6,15",
        ("measures.sanctions.punishment", "war_denial"),
    ),
    Omission(
        r"cyber\w*|hybrid|sabotage|disinformation",
        "The model has no cyber attacks, sabotage or disinformation.",
        "You can vary how often incidents are falsely reported",
        "ceasefire sweep --vary false_alarm.per_year=0.5,1.5,5",
        ("false_alarm.per_year",),
    ),
    Omission(
        r"no ?fly|sky ?shield|air polic\w*",
        "The model has no airspace to close: every measure halts every kind of violation.",
        "You can vary the halting rate that the coalition's air force adds",
        "ceasefire compare plan --change measures.reassurance_force_air.denial=0.025",
        ("measures.reassurance_force_air.denial",),
    ),
    Omission(
        r"china|chinese|india\w*|brazil\w*|global south|blue helmets?|united nations",
        "The model has no forces from China, the United Nations or other third parties.",
        "You can vary how much the monitors see",
        "ceasefire sweep --vary framework.monitoring.coverage_multiplier=0.5,1,1.5",
        ("framework.monitoring.coverage_multiplier",),
    ),
    Omission(
        r"nato|eu (membership|accession)|article (5|five)|(mutual|collective) defen[cs]e",
        "The model has a guarantee like Article 5, but no membership of NATO or the European Union.",
        "You can compare the plan with that guarantee, the framework of collective defence",
        "ceasefire compare plan collective-defence",
        ("framework",),
    ),
    Omission(
        r"budapest|assurances?",
        "The model has no assurances like those of the Budapest Memorandum, which bind nobody to respond.",
        "You can compare the plan with responses that are decided after each breach, and with monitoring only",
        "ceasefire compare plan ad-hoc",
        ("framework",),
    ),
    Omission(
        r"istanbul|(russian?|moscow|kremlin) (s |as |a |has )*(veto|guarantor)\w*",
        "In the model, Russia is no guarantor, and has no veto over the response.",
        "You can see what is left if a veto blocks every response by the partners",
        "ceasefire compare plan --change reliability=0",
        ("reliability",),
    ),
    Omission(
        r"backstops?",
        "The US backstop is not one setting: the United States leads the third tier, and supports the coalition.",
        "You can let Europe take its place (the framework multi-tier-europe), or leave it out",
        "ceasefire compare plan --change state.USA.takes_part=0",
        ("state.USA.takes_part", "reliability.usa", "framework"),
    ),
    Omission(
        r"porcupine|arming ukraine",
        "The model converts no money or weapons into Ukraine's strength.",
        "You can assume a share by which that strength lowers the value of a new war to Russia",
        "ceasefire sweep --vary war_denial=0,0.25,0.5",
        ("war_denial", "army"),
    ),
    Omission(
        r"snap ?back",
        "A snapback of sanctions is a framework. It leaves out the proposal's automatic activation and peacetime aid.",
        "You can compare it with the plan",
        "ceasefire compare plan snapback",
        ("framework",),
    ),
    Omission(
        r"fortress\w*|fortif\w*|terrain|trench\w*|minefields?",
        "The model has no terrain or fortifications. The talks assume that Ukraine halts violations 15% more slowly "
        "if it cedes the fortified rest of Donetsk oblast.",
        "You can make the same assumption for a cease-fire",
        "ceasefire compare plan --change scale.halting.by_ukraine=0.85",
        ("scale.halting.by_ukraine",),
    ),
    Omission(
        r"buffer\w*|(demilitari[sz]ed|security|separation|disengagement) (zone|strip|area)s?|dmz",
        "The model has no buffer zone that separates the forces along the line. Its only demilitarised zone is a term "
        "of the talks (line=zone), in which Ukraine withdraws from the rest of Donetsk oblast.",
        "You can evaluate a treaty with that withdrawal",
        "ceasefire talks --package line=zone",
    ),
    Omission(
        r"donbass?|donetsk|crimea|ced(e|es|ing)|cession|land swaps?|territor\w*",
        "Where the line runs is a term of the talks, and not a setting of a cease-fire.",
        "You can evaluate a treaty in which Ukraine withdraws from the rest of Donetsk oblast, which is then "
        "demilitarised (line=zone) or ceded (line=withdrawal)",
        "ceasefire talks --package line=zone",
    ),
    Omission(
        r"frozen assets?|reconstruction|reparations?|sanctions? relief|lift\w* (of |the )?sanctions",
        "Reconstruction and relief from sanctions are terms of the talks, and not settings of a cease-fire.",
        "You can evaluate a treaty that has them",
        "ceasefire talks --package reconstruction=assets,sanctions=phased",
    ),
    PROVOCATION,
)


def omissions_in(text: str) -> list[Omission]:
    """Return the topics that a search or a name mentions.

    >>> [omission.keys for omission in omissions_in("harsh_winter")], omissions_in("reassurance_force_sea")
    ([('ladder.deep_strike.gain',)], [])
    """
    words = " ".join(re.findall(r"[a-z]+|[0-9]+", text[:LONGEST_NAME].lower()))
    return [omission for omission in OMISSIONS if re.search(omission.pattern, words)]


def with_omission(fault: BadInput, name: str | None = None) -> BadInput:
    """Return the error about an unknown `name`, by default its field, with any limit in place of its suggestion.

    The name of a file is the user's own, and stands for no topic.
    """
    name = name or fault.field
    for omission in [] if is_toml(name) else omissions_in(name):
        allowed = f"only what the model has. {omission.limit} {omission.advice}: `{omission.command}`"
        return BadInput(fault.field, fault.received, allowed, where=fault.where)
    return fault
