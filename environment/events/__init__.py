"""Event handlers, which change the state of a run. `environment.loop.handle` passes each event to its handler.

A Russian breach takes this path while the plan is in force (``environment/data/frameworks/multi-tier.toml``):

1. Russia takes an opportunity to violate the cease-fire (`violations.on_opportunity`, `attacks`).
2. Monitors detect an *incident* (`monitoring.on_detect`), and add it to the `evidence_record`. They verify it
   (`verification.on_verify`) until the evidence names its cause (`attribution`).
3. The confirmed breach opens a *case* (`cases.record_breach`), whose clock runs from the start of the breach.
4. A tier opens once its ``opens_hours`` have passed on that clock and its trigger holds (`tier_calls`):

   - tier 1, a warning and Ukraine's local action, as soon as the breach is confirmed;
   - tier 2, the coalition's forces, from 24 hours if the monitors report that hostilities continue;
   - tier 3, led by the United States, from 72 hours if they report a major attack.

5. The tier's states are asked in turn (`commitments.ask_states`). Each declines, gives support or sends combat forces
   (`agents.coalition`), but if a lead state declines, the others are not asked.
6. Responses arrive after a delay, and may halt the violation (`responses.on_arrival`, `effects`). Russia learns from
   them, and stops, continues or escalates (`violations.on_review`).
7. The case closes after a quiet period (`cases.on_quiet`). The cease-fire ends instead if a major attack lasts too
   long, an exchange of fire becomes a direct war, or a side renounces it (`endings`, `aftermath`).

`days` has the daily updates, and `changes` the changes that a user has scheduled.

Handlers take two records: ``world`` is the scenario, and ``state`` is the run. A prefix says what a field describes:

================  ======================================  ===============================================
Prefix            Describes                               Declared, without the prefix, in
================  ======================================  ===============================================
``state.v_``      a violation, as it really is            `environment.state.Violations`
``state.i_``      an incident, as the monitors see it     `environment.state.Incidents`
``state.c_``      a case, and the response to it          `environment.state.Cases`
``state.t_``      a total over the run                    `environment.outcomes.Totals`
``world.k_``      a tier of the framework                 `environment.engine.compiled_scenario.TierTable`
``world.level_``  a level of violation                    ``environment/data/ladder.toml``
================  ======================================  ===============================================

The index ``k`` is a tier, counted from 0, ``i`` is a responding state, and ``slot`` is a violation or an incident
(`environment.state`). Thus ``world.k_opens[1]`` is the opening time of tier 2, and ``state.c_armed[case, 1]`` says
whether its deadline is still pending in a case. Parameters keep their keys, with underscores: ``response.open_war`` is
``world.response_open_war``.
"""
