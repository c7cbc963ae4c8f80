"""A partner that notes when it is called."""

from ceasefire.agents.coalition import State

CALLS = []


class Partner(State):
    calls = 0

    def honours(self, call):
        CALLS.append(self.model.time)
        self.calls += 1
        return self.paired_random(call) < 0.5
