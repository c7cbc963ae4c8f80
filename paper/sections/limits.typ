#import "../lib.typ": *

== Limits <sec-limits>

*The evidence is thin.* Survival is fitted to truces in civil wars, nearly all of which had lasted a month, and nothing about the partners is calibrated. Varying the inputs guards against wrong values, but not against a mechanism that we omitted or a range that is too narrow. The calibration uses how long cease-fires lasted, not how they ended, so the
balance of collapses and renunciations, and with it the share of each part of the plan, is weakly constrained. Several values were chosen after seeing results, including the weight of a later war, the timing of the strategic reviews, the value of fire during an
incursion, the limit on how much earlier breaches rally the partners, and the value of US backing to Ukraine. The plan itself is known only from press reports, which differ. A language model wrote the code and this text, chose the assumed values and their ranges, and selected and coded historical cases. These and all reviews of this work are _model-labelled_: no expert has checked them.

*Some defaults lie at the edge of their range,* for lack of a sourced value. Russia signs in good faith, its motives are the same in every cease-fire, and partners do not tire in quiet periods. #claim("edges")
Partners also sign at once and for the longest term offered, their commission attributes as well as any, coalition forces fire only in a major attack, pledges against troops always hold, and Russia keeps the whole value of its fire during a major attack.

*The usual intervals cover only the calibrated parameters.* Their ends are estimated from four runs per parameter set and can be off by several points. #data.nested

*Ukraine's role is narrow.* Only the size of its army changes what a new war is worth, by an assumed exponent. By default its ability to halt violations deters no renunciation, which handicaps Ukraine alone as a baseline. It cannot provoke Russia into a new war or drag its partners into one, and its restraint under a guarantee is assumed. The model therefore says nothing about
moral hazard or entrapment @snyder1984. Ukraine hardly ever renounces a cease-fire, even under daily strikes, so one can last in name only.

*Russia's learning is simple.* It starts out knowing the partners' reliability, and no data estimate how fast it would revise that belief. Russia never violates in order to learn, and does not tell one partner from another, so Europe's responses vouch for the United States.
It weighs attacks and war separately (@sec-parts). Partners cannot free-ride.

*Much is left out:* casualties, nuclear escalation, the economy, public opinion and winter. A force's effect is assumed to be proportional to its size, so the model cannot say how many troops are needed.
Only partners that exchange fire can be drawn into war, so both baselines have no risk of direct war by assumption. The odds of direct war multiply a general rate for disputes by assumed factors, and are untested against a nuclear power. The model's subject is a war in which people die. It is not for predicting what a government will do, for military planning, or for arguing that a
commitment is safe.
