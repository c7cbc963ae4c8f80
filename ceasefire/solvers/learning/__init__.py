"""Search for a better Russian policy in the full model, and test whether a framework still deters it.

- A policy is data in a copy of Russia's record (`agents/reasoning/adjustment.py`), so it runs compiled and needs no
  setting.
- CMA-ES uses new random numbers in each generation. The noise in a paired difference of payoffs is large compared with
  the gain, so a fixed sample would be overfitted.
- A policy cannot inflate its payoff. Fire during ground fighting is credited at Russia's own valuation, which therefore
  ignores the adjustments. The credit after an ending comes from separate runs (`experiments/direct_runs/payoffs.py`).
- The findings show a profile and not one policy. The payoff is nearly flat in the weight on a collapse, so a search
  drifts along it while survival changes widely.
"""
