"""How Russia's and Ukraine's leaderships reach a decision.

Read in this order:

1. `reliability`, `strength` and `expected_response`: how likely each tier is to respond, and what it would do.
2. `beliefs` and `doctrine`: how a leadership revises these expectations after each response.
3. `ladder`: backward induction over the tiers, which gives the value of stopping or continuing a violation.
4. `weighing`: the expected utility of each option.
5. `choice` and `decision_rules`: how utilities become a choice.

`decision_tables` precomputes what stays constant in a run, and `temptation` finds when a major attack would pay.
`policy` and `adjustment` apply the policies that the solvers find.
"""
