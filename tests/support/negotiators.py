"""Negotiators as a user would write them."""

import random

from agents.talks.negotiators import Negotiator


class Stubborn(Negotiator):
    def insists(self, view):
        return 0.9 * view.own[view.admissible].max()


class Boulware(Negotiator):
    """The built-in strategy of that name, written out."""

    def insists(self, view):
        return view.own[view.admissible].max() * (1 - view.next_progress**2)


class Moody(Negotiator):
    """Uses every source of randomness, keeps state in its class, and writes into its view."""

    turns = 0

    def insists(self, view):
        type(self).turns += 1
        view.other[:] = 0
        mood = self.random.random() + self.rng.random() + random.random()
        return view.own[view.admissible].max() * mood * 3 / self.turns
