#import "../lib.typ": *

= Sensitivity to assumptions <sec-robustness>

Most payoffs and response parameters are assumed. @fig-assumptions varies the main ones one at a time, and shows the plan's gain in survival over monitoring only.
#claim("robust") #claim("holds-change") #claim("holds-term")

The model's structure is also an assumption. #claim("core") #claim("earlier") The supplement lists them.

#fig("assumptions", [The plan's gain in one-year survival when one assumption is moved to either end of its range. The grey line and band show the
  default assumptions. Open markers show the gain with Ukraine alone, for the calibrated incentive only. #how("assumptions")]) <fig-assumptions>

#if there("drivers") [
  *Global sensitivity.* @tab-drivers varies the main parameters together over their whole ranges, and fixes the others at their defaults.
  A total-order Sobol index is the share of the variance of #what("drivers.signal")
  that a parameter explains alone or with others. #claim("drivers")

  #tabled("drivers", [Sobol indices of the parameters that explain most of the variance of #what("drivers.signal").], size: 8.3pt) <tab-drivers>
]
