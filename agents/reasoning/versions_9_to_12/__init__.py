"""What the sides expect in model versions 9 to 12, which ``response.by_measure=0`` selects.

These rules are frozen, so that earlier runs can be repeated and the solvers keep their results. Skip them unless you
work on those. `agents.reasoning.reliability` and `agents.reasoning.expectations` choose between them and the forecasts.

A side expects nothing of a tier but a substantial force. It tracks the probability of that force by US stance and
deployment, and keeps the strength and the fighting share of the first day.

- `probabilities`: what it expects before any response.
- `fields`: the parts of its record that only these rules read.
- `expectations`: what it expects during a run.
"""
