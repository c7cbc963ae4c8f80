"""Classes for Russia that each have one habit from Mesa's tutorials or from ordinary Python."""

import dataclasses
import functools

import mesa
from habit_helper import next_ticket
from habit_partner import CALLS, Partner
from mesa.time import Schedule

from ceasefire.agents.party import ThirdParty
from ceasefire.agents.russia import Russia


class Habit(Russia):
    """Orders incursions, and adds up what it observes at each decision."""

    reported_outcomes = ("noted",)
    noted = ticks = 0

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.prepare()

    def prepare(self):
        pass

    def tick(self):
        self.ticks += self.model.time

    def observe(self, situation):
        return self.ticks

    def at_opportunity(self, situation):
        self.noted += self.observe(situation)
        return 4 if situation.hours < 150 else int(self.noted) % 3

    def at_review(self, situation):
        self.noted += self.observe(situation)
        return int(situation.age < 96)

    def gives_up(self, outlook):
        return False


class ReadsClock(Habit):
    def observe(self, situation):
        assert self.model.time == situation.hours
        return self.model.time + self.model.day


class CountsSteps(Habit):
    def observe(self, situation):
        return self.model.steps


class Steps(Habit):
    def step(self):
        self.tick()


class Voter(mesa.Agent):
    anger = 0

    def vote(self):
        self.anger += self.random.random()


class CreatesAgents(Habit):
    def prepare(self):
        self.voters = Voter.create_agents(self.model, 5)

    def observe(self, situation):
        self.voters.shuffle_do("vote")
        return self.voters.agg("anger", max)


class SchedulesAtStart(Habit):
    def prepare(self):
        self.model.schedule_event(self.tick, at=self.model.day + 100)


class SchedulesInDecision(Habit):
    def observe(self, situation):
        self.model.schedule_event(self.tick, after=0)
        self.model.schedule_event(self.tick, after=2.5)
        self.model.schedule_event(self.tick, after=1).cancel()
        return self.ticks


class CountsPastTheEnding(Habit):
    """Attacks until the cease-fire collapses, while its recurring event goes on."""

    @property
    def noted(self):
        return (self.ticks + self.model.time) * (self.model.outcomes()["ending"] != "survived")

    def prepare(self):
        self.model.schedule_recurring(self.tick, Schedule(interval=2))
        self.model.reliability = 0

    def at_opportunity(self, situation):
        return 5

    def at_review(self, situation):
        return 1


class ReadsLog(Habit):
    def observe(self, situation):
        assert len(self.model.log) == self.model.place
        return sum(row.event for row in self.model.log)


class KeepsLog(Habit):
    def prepare(self):
        self.diary = self.model.log

    def observe(self, situation):
        return len(self.diary)


class ReadsOutcomes(Habit):
    def observe(self, situation):
        return self.model.outcomes()["days_survived"] + self.model.totals.verified


class ReadsActivities(Habit):
    def observe(self, situation):
        return len(str(self.model.parties.responders[0].doing())) + self.model.agenda.next_time()


class CollectsData(Habit):
    def prepare(self):
        self.collector = mesa.DataCollector({"hours": lambda model: model.time})

    def observe(self, situation):
        self.collector.collect(self.model)
        return sum(self.collector.model_vars["hours"])


class FindsPartners(Habit):
    def observe(self, situation):
        return self.model.agents.select(agent_type=Partner).agg("calls", sum)


class RemovesPartners(Habit):
    def observe(self, situation):
        partners = self.model.agents.select(agent_type=Partner)
        if len(partners) > 34:
            next(iter(partners)).remove()
        return len(partners)


class ReplacesDecision(Habit):
    def observe(self, situation):
        self.model.parties.defender.replies = lambda reply: bool(self.tick())
        return self.ticks


class Envoy(ThirdParty):
    fields = ("visits",)

    def each_day(self, world, state):
        self.visits += 1


class AddsParty(Habit):
    envoy = None

    def observe(self, situation):
        self.envoy = self.envoy or Envoy(self.model)
        return self.envoy.visits


class SharesVariable(Habit):
    def observe(self, situation):
        return sum(CALLS)


class HasListInClass(Habit):
    memory = []  # noqa: RUF012 - shared on purpose

    def observe(self, situation):
        self.memory.append(situation.value)
        return sum(self.memory)


class UsesHelper(Habit):
    def observe(self, situation):
        return next_ticket()


@dataclasses.dataclass
class Tally:
    visits: int = 0


@functools.cache
def tally_of(sector):
    return Tally()


class UsesCache(Habit):
    def observe(self, situation):
        tally_of(situation.sector).visits += 1
        return tally_of(situation.sector).visits


class Draws(Habit):
    def observe(self, situation):
        return self.random.random() + self.rng.random() + self.paired_random(situation)


class AsksBuiltInRule(Habit):
    def observe(self, situation):
        return Russia.at_opportunity(self, situation=situation) + self.belief(1, self.model.time)
