"""Exact solutions of finite games: trees, equilibria, and the cease-fire with strategic responders.

Games are solved in sequence form.

- The cease-fire game reuses the simulation's stages, hazards, costs and levels. In a test, Russia's best response
  matches the perceived ladder (R19) to nine decimals. This needs reliability 1, since the coalition's move decides who
  responds, and `beliefs.delay_discount = 0`, since the game uses true arrival probabilities. If partners are asked
  before Ukraine's tier is due, payoffs before a direct war differ slightly.
- Logit equilibria are traced by arc length, in log-odds with exact derivatives, which handles probabilities of 1e-80.
  If precision runs out, the last lambda is reported.
- Optimal commitment is solved exactly, by mixed-integer programming, for up to 60 information sets. The two-level game
  has 211, which takes minutes. Larger games therefore take the best of a grid of response probabilities by tier and the
  coalition's uncommitted strategy.
- Noisy observation needs a tremble. Otherwise a commitment that deters is never tested and costs nothing. A small
  chance that Russia's move miscarries gives Bagwell's result: three equilibria, including the one without commitment.
- Tests compare with closed forms (`tests/solvers/games/theory_cases.py`), and must detect a 2% error in each input.
  They also compare with Gambit (GPL, tests only).
"""
