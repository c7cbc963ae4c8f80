#import "../lib.typ": *

= Introduction

The Minsk agreements provided for monitors but not for a response to breaches. They were violated within days, and Russia's full-scale
invasion ended them. For a future cease-fire, Ukraine's partners have pledged guarantees @paris2026. According to the _Financial Times_, they have agreed the consequences of a breach with Ukraine in advance @unn2026. We call this
agreement _the plan_. It has three steps, or _tiers_. First, a breach brings a warning and local action by Ukraine within
#hours("tier_1", "deadline"). Second, if fighting continues, a coalition (#count("states") states in our model) is asked to send forces. Third, if the breach becomes a
_major attack_ (the plan says "expanded attack"), a joint military response with the United States follows #hours("tier_3", "opens") after the breach began.

Whether such a plan deters is really three questions, because a cease-fire can go wrong in three ways. It can be eroded by daily fire and small incursions. It can _collapse_ in an
offensive that nobody halts. Or a government can _renounce_ it and return to open war. The partners' commitment likewise has two parts: a _timely response_ to a breach, through the second and third tiers, and
the prospect of _help in an open war_, which is a guarantee in the usual sense. We ask which part prevents which failure, and how much of either depends on what the partners do rather than on what Russia expects of them.

Historical data cannot answer this directly. We know of no cease-fire with such a plan, and similar arrangements were not
assigned at random, since peacekeepers are sent where peace is hard to keep @fortna2004. We therefore use a simulation, in which we can remove one part and hold everything else constant.
It cannot establish what Russia would do. It can show what follows from explicit assumptions, and on which of them a policy argument depends. That map is our contribution: we give each size together with the assumption that decides it.

Three results emerge. #strong(claim("helps-message")) #strong(claim("violence-message")) #strong(claim("belief-message")) To establish the last, we separate the partners' conduct from Russia's belief about it, and show how the value of keeping a promise depends on an unsettled question: whether reputations carry over from small tests to large ones.

@sec-findings gives these results, divides the gain between the two parts of the commitment, and values the terms of the treaty. @sec-validation compares the model with the evidence, @sec-robustness varies its assumptions, and @sec-discussion discusses implications and limits.
