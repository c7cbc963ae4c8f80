#import "../lib.typ": *

= Introduction

The Minsk agreements provided for monitors but not for a response to breaches. They were violated within days, and Russia's full-scale
invasion ended them. For a future cease-fire, Ukraine's partners have pledged guarantees @paris2026. According to the _Financial Times_, as relayed by #cite(<unn2026>, form: "prose"), they have agreed the consequences of a breach with Ukraine in advance. We call this
agreement _the plan_. It has three steps, or _tiers_. First, a breach brings a warning and local action by Ukraine within
#hours("tier_1", "deadline"). Second, if fighting continues, a coalition (#count("states") states in our model) is asked to send forces. Third, if the breach becomes a
_major attack_ (the plan says "expanded attack"), a joint military response with the United States follows #hours("tier_3", "opens") after the breach began.

Whether such a plan deters is really three questions, because a cease-fire can go wrong in three ways. It can be eroded by daily fire and small incursions. It can _collapse_ in an
offensive that nobody halts. Or a government can _renounce_ it and return to open war. The partners' commitment likewise has two parts: a _timely response_ to a breach, through the second and third tiers, and
the prospect of _help in an open war_, which is a guarantee in the usual sense. We ask which part prevents which failure, and how much of either depends on what the partners do rather than on what Russia expects of them.

Historical data cannot answer this directly. We know of no cease-fire with such a plan, and similar arrangements were not
assigned at random, since peacekeepers are sent where peace is hard to keep @fortna2004. We therefore use a simulation to build theory. It joins mechanisms that the literature treats separately, and lets us remove one while holding the others constant.
Most of its inputs cannot be measured, so it cannot estimate the plan's effect. Our claims are instead about mechanisms and directions, and we call them exploratory unless they survive wide variation of those inputs. Every size is an illustration for a stated case.

Three results emerge if Russia signs in good faith. #strong(claim("helps-message"))
#strong(claim("violence-message")) Slow partners prevent fewer, and where small incursions pay, part of what is deterred returns in that form.
*Belief and conduct prevent different failures:* what Russia expects deters attacks and renunciations, whereas what the partners do prevents collapses and, over time, decides what Russia expects. #claim("belief-message") That rests on the assumption that Russia learns from refusals.

*Some results follow from the rules by construction.* A believed threat deters, and refusals erode that belief. Largely by construction, too, the timely response prevents collapses, whereas expected help prevents renunciations. *The simulation finds the others:* whether violence falls or only changes form, whether speed matters for survival or only for attacks, whether conduct adds anything to belief, and how long a promise outlives the refusals that expose it. Our answer to the last is exploratory.
We draw three hypotheses that data on other cease-fires could refute (@sec-discussion).
