#import "../lib.typ": *

= Sensitivity to assumptions <sec-robustness>

This section tests the first finding, the partners' contribution to one-year survival, under other assumptions.

*One assumption at a time.* @fig-assumptions moves selected assumptions to the ends of their ranges. #claim("assumptions")

*Further assumptions.* #claim("earns-change") #claim("quote-faith") #claim("month") #claim("month-change")

*Separate partners.* #claim("separate")

#fig("assumptions", [The partners' contribution when one assumption is changed. The grey line and band show the default assumptions. Rows are sorted by spread, which depends on the chosen ranges. #how("assumptions")]) <fig-assumptions>

#if there("all-assumptions") [*Many assumptions together.* #claim("whole-lead") #claim("whole") #claim("deterrence-varied") #claim("whole-change")]

#if there("learning") [*A Russia that learns.* #claim("learning") #claim("learning-change")]

The supplement (#raw("docs/supplement/")) has a global sensitivity analysis, and a comparison with an earlier version of the model.
