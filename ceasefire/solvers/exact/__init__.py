"""The optimal violator: an exact solution of its decision problem in a reduced scenario.

The engines can run the same scenario (ODD.md), so simulated values differ only by Monte Carlo error and the finite
horizon.

- Slow variables are extrapolated. Stance, fatigue and readiness would take thousands of ticks to converge. Every 15
  ticks they are extrapolated on the *core*: the states in which the other unit's case is closed. MacQueen's bound uses
  an ordinary tick, so it stays valid.
- The solver and the engines share one state key (R33, `agents/reasoning/policy.py`), and the solver asks the agents who
  responds.
- Every responding state sends combat forces, since a choice of support would multiply each call's outcomes.
"""
