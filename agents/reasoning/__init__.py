"""How Russia's and Ukraine's leaderships reach a decision.

Read in this order:

1. `weighing`: the expected utility of each option.
2. `ladder`: backward induction over the tiers, which gives the value of stopping or continuing a violation.
3. `choice` and `decision_rules`: how utilities become a choice.
4. `forecast`, with `rehearsal`, `arrivals` and `strength`: what each tier would deliver, computed before a run.
5. `beliefs` and `doctrine`: how a leadership learns from each response.
6. `expected_effects`: what it expects now, which is the forecast times its trust. `belief_view` shows that to Python.

`reliability` and `expectations` choose between these rules and the frozen ones in `versions_9_to_12`.
`decision_tables` precomputes what stays constant in a run, and `temptation` finds when a major attack would pay.
`policy` and `adjustment` apply the policies that the solvers find.
"""
