"""The simulated world: what happens in a cease-fire, and what the parties (`agents`) observe of it.

Read in this order:

1. `events`: what happens, and when. Its docstring follows one breach through the three tiers.
2. `frameworks`: the tiered rules as data. The plan itself is ``data/frameworks/multi-tier.toml``.
3. `rules`: the numbered formulas that the events use, and `parameters`, which loads their values from `data`.
4. `state` and `parties`: what changes during a run, and what an agent sees when it decides.
5. `loop` and `model`: the event loop, and the Mesa model around it.
6. `outcomes` and `log`: what a run records. `narration` puts the log into words.

`talks` simulates the negotiations before a cease-fire. `engine`, `mesa_support`, `support` and `errors` are machinery.
"""

from functools import partial

from packaging_support.names import submodule

__getattr__ = partial(submodule, __name__)
