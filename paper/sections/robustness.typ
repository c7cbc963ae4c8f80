#import "../lib.typ": *

= Sensitivity to assumptions <sec-robustness>

This section tests the partners' contribution to one-year survival, and the terms of the treaty, under other assumptions. @tab-parameters lists the main parameters with their ranges.

#include "parameters.typ"

*One assumption at a time.* @fig-assumptions moves selected assumptions to the ends of their ranges; @sec-deterred and @sec-parts vary the time limits. #claim("assumptions")

*Slower and less reliable partners.* #claim("reliability") #claim("reliability-change") The delay of a week in @sec-findings matches the median of six days that states took to respond militarily to an attack on another state in the International Crisis Behavior data (a language model selected the cases).

*Bad faith.* #claim("quote-faith") #claim("month") #claim("month-change") #claim("preference")

*A stronger Ukraine.* By default, Russia weighs the punishment for a new war but not whether it would succeed: $delta$ in @eq-renounce is zero. #claim("arming-lead") #claim("arming-change")

*Separate partners.* #claim("separate")

#fig("assumptions", [The partners' contribution when one assumption is changed. The grey line and band show the default assumptions. Rows are sorted by spread, which depends on the chosen ranges. #how("assumptions")]) <fig-assumptions>

#if there("all-assumptions") [*Many assumptions together.* #claim("whole-lead") #claim("whole") #claim("deterrence-varied") #claim("whole-change")]

*The terms of the treaty.* #claim("terms-lead") @fig-treaty shows their ranges. #claim("terms")

#fig("treaty", [Five terms of the plan, with the default assumptions and with assumptions drawn from their ranges. The sets are not centred on the defaults, and vary no rule, such as whether a new war would hit troops on the line. The force on the line here builds up over months. Lines are #data.confidence Monte Carlo intervals from #n("treaty.pairs") paired runs.]) <fig-treaty>

#if there("learning") [*A Russia that optimises its policy.* #claim("learning") #claim("learning-change")]

The supplement (#raw("docs/supplement/")) has a global sensitivity analysis, and a comparison with an earlier version of the model.
