#import "../lib.typ": *

= Sensitivity to assumptions <sec-robustness>

This section tests the first finding, the partners' contribution to one-year survival, under other assumptions.

*One assumption at a time.* @fig-assumptions moves selected assumptions to the ends of their ranges. #claim("assumptions")

*Two further assumptions.* #claim("earns-change") #claim("quote-faith") #claim("month") #claim("month-change")

#fig("assumptions", [The partners' contribution when one assumption is changed. The grey line and band show the default assumptions. Rows are sorted by spread, which depends on the chosen ranges. #how("assumptions")]) <fig-assumptions>

#if there("contribution-drivers") [
  *Global sensitivity.* We also varied settings jointly and uniformly, and estimated each one's total Sobol index: the share of the contribution's variance that it explains alone or with others (@tab-drivers).
  #claim("drivers-lead") #claim("drivers") Both of the first two enter @eq-renounce: a guarantee can only deter a Russia that is tempted by war, and the United States leads the last tier. Speed matters less for survival than for attacks, because late help still counts in an open war.

  #claim("drivers-change") @fig-assumptions shows similar spreads for reliability and the US stance, but for equal spreads, three stances yield about twice the variance of a uniform range.
  The sample also has slower partners, and a United States that starts disengaged in a third of cases, which leaves reliability less to affect. We therefore do not rank the two in general.

  #tabled("finding-drivers", [Sobol indices of the partners' contribution, with #data.confidence intervals, from a base sample of #n("contribution-drivers.rows") and #n("contribution-drivers.runs") paired runs per point.
    The range of the value of peace covers nine tenths of the calibrated sets.]) <tab-drivers>
]

#if there("all-assumptions") [*All assumptions together.* #claim("whole-lead") #claim("whole") #claim("deterrence-varied") #claim("whole-change")]

#if there("learning") [*A Russia that learns.* #claim("learning") #claim("learning-change")]

*The model's structure* is also an assumption. #claim("earlier") The supplement lists them.
