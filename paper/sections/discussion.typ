#import "../lib.typ": *

= Discussion <sec-discussion>

#if supported("argument") [
  == Three hypotheses

  #claim("argument") Both views of why cease-fires fail (@sec-literature) are built in, so only data could decide between them.

  *Provisions act on particular endings.* This is a premise of the model more than a result, but it can be tested. A timely response matters, as #cite(<fortna2003>, form: "prose") argues, where an opportunistic attack would otherwise run its course.
  It does little where a government has come to prefer war, as #cite(<werner2005>, form: "prose") argue. Studies of duration that pool both endings may therefore average a large effect
  with none. A collapse grows from a local attack, whereas a renunciation is declared or opens on a broad front. If the two are coded as competing risks, rapid enforcement should lower only the first, and guarantees only the second.

  *Fast enforcement changes the composition of violations more than their number.* If forces arrive within a few days and seldom act against fire, there should be fewer large attacks and about as much shelling. Small incursions should rise only if the attacker can keep firing during them, a payoff that we chose after seeing results. Continued shelling would then not show that a plan had failed,
  nor would survival show that people near the line were safe. Monitors should report major attacks, violence and survival separately.

  *Unanswered lesser breaches reveal whether reputations carry over.* Our support is exploratory, and confined to the favourable case. If they do carry over, as #cite(<weisiger2015>, form: "prose") would expect, such breaches should foretell major attacks and renunciations, and a tier that partners will not honour should undermine the guarantee behind it.
  If each threat is judged separately, as #cite(<press2005>, form: "prose") would expect, they should foretell little.
]

#include "limits.typ"

= Conclusion

#if supported("argument") [
  In our model, if Russia signs in good faith, an agreed response to cease-fire violations works through three mechanisms. Forces that arrive in time halt attacks before the cease-fire collapses. The expectation of such forces deters some major attacks, and turns some into incursions where those pay, while the daily fire continues.
  And the expectation of help in a new war makes a return to war less attractive, by a route that we largely assume to be separate. The last two need only belief, which refusals erode. #robust-directions
  The gain is substantial if partners are fast and believed, and small if they are as slow and unreliable as an analogy with recent allies suggests. Either way it comes with a risk of direct war. That most of the five-year gain needs partners who keep their promise is an exploratory result of the favourable case, and assumes that Russia learns from refusals.
  Evidence on how cease-fires end, how fast partners act and how adversaries learn would be worth more than further precision in the simulation.
] else [#claim("argument")]

#heading(numbering: none)[Data and replication]

Apart from the historical figures and the checks in @sec-limits, every estimate, table and chart in this paper is computed from stored simulations, and each finding is printed only if a stated condition on the numbers is true. Some of these conditions were written or revised after seeing the results, so they keep the text true to the numbers but are not tests declared in advance. That also applies to the conditions that use a second seed. The code is open source, but has no archival identifier yet. After #raw("ceasefire paper --make") has run the studies,
#raw("ceasefire paper") rebuilds the paper byte for byte, and #raw("ceasefire trace NAME") recalculates any number. The supplement, #raw("docs/findings/supplement/") in the repository,
has further tables, the studies with their seeds, and the conditions of all claims. The calibration targets, the coded cases and their coding rule are in #raw("analysis/evidence/").
