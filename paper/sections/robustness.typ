#import "../lib.typ": *

= Sensitivity to assumptions <sec-robustness>

Gains, losses and fears are assumptions. @fig-assumptions changes some of them one at a time, and shows what the plan then adds to monitoring only.
#claim("robust") #claim("holds-change") #claim("holds-term")

The form of the model is an assumption too. #claim("core") #claim("earlier") The supplement lists them.

#fig("assumptions", [What the plan adds to one-year survival, each assumption changed alone to the low or high end of its range. Grey:
  all as assumed. Open markers: what Ukraine adds by acting alone, simulated for the calibrated incentive. #how("assumptions")]) <fig-assumptions>

#if there("drivers") [
  *Sensitivity at fixed parameters.* @tab-drivers varies the main parameters together over their whole ranges, and fixes the others at their defaults.
  A total-order index is the share of the variance of #what("drivers.signal")
  that a parameter explains alone or with others. #claim("drivers")

  #tabled("drivers", [Parameters that explain most of the variance of #what("drivers.signal").], size: 8.3pt) <tab-drivers>
]
