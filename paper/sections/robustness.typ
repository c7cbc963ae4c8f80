#import "../lib.typ": *

= Which results survive other assumptions? <sec-robustness>

@tab-variants repeats the main experiments of @sec-findings in seven variants of the model. Two change the baseline. _Durable peace_ lets Ukraine's own strength deny Russia a quarter of the value of war ($delta$) and raises the cost of an attack, until about four in five cease-fires last a year with monitoring only.
That is the share of serious disputes between neighbouring states since the Second World War after which no new one began within a year, by our count from the data of #cite(<gibler2016>, form: "prose"). _Fragile peace_ makes attacks cheap, so that collapses are common.
The others let Russia's motives vary between cease-fires; double both its wait for a force and the time to a collapse; replace that wait's cutoff by a steep, smooth discount on delay; give Russia the loss aversion and probability weights of prospect theory @tversky1992; or make the partners share every random draw. None is recalibrated.

@tab-joint draws over two hundred numerical assumptions from their ranges at once, including both time limits, the time between reviews and the spillover of reputation. Good faith, the initial US stance, the range of Russia's value of war, the size of Ukraine's army, the share $delta$, the plan's clauses and the decision rules stay fixed. The range of reliability lies above that of typical partners. The ranges are mostly assumed, so the draws test a direction but do not say how likely it is. All rows but the first share their sets, and fix only what their label names.

#grouped(
  "finding-variants",
  ((1, []), (1, []), (2, [Survival, points]), (4, [Violations, %]), (2, [Endings, points]), (3, [Survival by promise])),
  ([Variant], [Baseline\ survival], [Fast], [Slow], [Major,\ fast], [Major,\ slow], [Incur-\ sions], [All\ lesser], [Timely\ only], [War help\ only], [Empty], [Under-\ rated], [Empty,\ by tier]),
  [Changes from Ukraine alone in variants of the model. The baseline is one-year survival with monitoring only. _Fast_ partners have the default speed, and _slow_ ones take a week but keep their reliability. Endings are collapses / renunciations. In the last column, Russia learns without spillover.
    A variant has #n("variants.pairs") paired runs, with Monte Carlo margins of about a point for survival and up to seven for violations.],
) <tab-variants>

#grouped(
  "finding-joint",
  ((1, []), (1, []), (2, [Survival, points]), (2, [Major attacks, %]), (2, [Collapses, points]), (2, [Renunciations, points])),
  ([Case], [Sets], ..([Mean], [Sign, %]) * 4),
  [Changes from Ukraine alone with nearly all assumptions varied. Round brackets give #(data.interval)s over the sets, and square ones #data.confidence Monte Carlo intervals of the mean. Means in points have Monte Carlo margins of up to two points for survival and renunciations, and one for collapses. _Sign_ is the share of sets whose change has the sign of the mean, averaged over draws of each set's true change given its noisy runs. It and the interval are unavailable (n/a) where a set's runs are too noisy; dashes were not computed.],
) <tab-joint>

*What holds.* #claim("robust-survival") #claim("robust-violence") #claim("robust-belief")

*What does not.* #claim("fragile-sizes") #claim("fragile-endings") #claim("fragile-belief") #claim("fragile-learning")

#if there("all-assumptions") [*A gain is not assured.* Every direction whose share we can estimate fails in some sets of assumptions (@tab-joint). #claim("whole-shares") #claim("whole-risk")]

*Which results need the agents?* None of the directions needs separate decisions. If all partners share every random draw, they decide almost as one defender, and every entry of @tab-variants keeps its direction. #if supported("separate") [Separate decisions only lower the gain a little.] That variant keeps the US stance and states that differ in will; we have not built a game of two players. What the directions do use is the course of a violation in time: its levels, its race with the response, and repeated calls from which Russia learns.
