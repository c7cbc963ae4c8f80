"""The parties, and what each of them decides.

Read in this order:

1. `russia`: whether to violate the cease-fire, to escalate, or to renounce it.
2. `ukraine`: the same questions, with its own reasons to renounce, and whether to retaliate.
3. `leadership`: the decision process that both share. Its calculations are in `reasoning`.
4. `coalition`: whether a state that is asked to respond declines, gives support or sends combat forces.
5. `united_states`: how the United States differs from the other states. Its calculations are in `us_backing`.

`party` has the base classes, `records` sets up each party's data, and `cast` lists the parties of every run. `doing`
describes an agent's activity in words. `talks` has the negotiators of a treaty. `environment.events` decides when each
party is asked.
"""

from functools import partial

from packaging_support.names import submodule

__getattr__ = partial(submodule, __name__)
