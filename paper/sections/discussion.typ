#import "../lib.typ": *

= Discussion <sec-discussion>

#if supported("argument") [
  == Implications

  #claim("argument") The two views of why cease-fires fail (@sec-literature) are both built into the model, which therefore cannot test them. Provisions for a response matter, as #cite(<fortna2003>, form: "prose") argues, where an opportunistic attack would otherwise run its course.
  They do little where a government has come to prefer war, as #cite(<werner2005>, form: "prose") argue, unless they change what that war would bring. Studies of duration that pool both endings may therefore average a large effect
  with none. Coding collapses and renunciations as competing risks would test this.

  For those who draft a guarantee, the two parts make different demands. The timely response must come while Russia still reckons with it, although sanctions and arms can provide part of it. Help in an open war is assumed to count even if it is slow, but Russia must believe in it. The
  deadlines on which reports of the plan dwell then do little to deter a renunciation. A reader who doubts, with #cite(<charap2025>, form: "prose"), that partners would fight should give more weight to the results without help in an open war.
  Those results remove wartime sanctions and arms too, but still assume that partners send combat forces against some breaches. Ukraine's own strength bears on the same decision as the guarantee, and does not depend on a promise.

  What a promise is worth without conduct depends on how Russia learns. If it judges each tier separately, the model flatters an empty promise. If reputations carry over, responses to lesser breaches are the main evidence that Russia gets, and a tier that partners will not honour undermines the guarantee behind it. Even an honoured one has a price in the model, because frequent calls tire the partners.
  The two rules differ in what could be observed: unanswered lesser breaches should foretell major attacks and renunciations far better under the second.

  For those who would judge a cease-fire in force, the number of violations is a poor test. In the model it is about the same with and without partners, so continued shelling would not show that the plan had failed.
  Nor would survival show that people near the line were safe. Major attacks, the intensity of violence and survival should be reported separately.
]

#include "limits.typ"

= Conclusion

#if supported("argument") [
  Does an agreed response to cease-fire violations deter them? In our model it deters some of the most severe, the more so the sooner Russia expects forces (given how long we assume it waits for them), and leaves the total nearly unchanged#if supported("violations-lesser") [, although incursions rise]. #if supported("deterrence-varied") [With most assumptions varied, the partners still raise survival on average, but prevent few attacks unless they are fast.] The decision to return to war responds to something else:
  what Russia expects that war to cost and to achieve. If Russia signs in good faith and the guarantee starts at once, each of two premises supports a part of the gain: that partners would act much faster than states have in past crises, and that Russia would expect their help in an open war.
  Both work mostly through Russia's belief, and conduct matters as far as Russia learns from it. Neither premise is established, and acting on either carries a risk of direct war. Evidence on these premises would be worth more than further precision in the simulation.
] else [#claim("argument")]

#heading(numbering: none)[Data and replication]

Apart from the checks in @sec-limits and the note to @tab-who-earns, every estimate, table and chart in this paper is computed from stored simulations, and each finding is printed only if a stated condition on the numbers is true. Some of these conditions were revised after seeing the results, so they keep the text true to the numbers but are not tests declared in advance. After #raw("ceasefire paper --make") has run the studies,
#raw("ceasefire paper") rebuilds the paper byte for byte, and #raw("ceasefire trace NAME") recalculates any number from its runs or its stored table. The supplement, #raw("docs/supplement/") in the repository,
has further tables, among them the studies with their seeds and the conditions of all claims. The page #raw("docs/findings.md") has code that reproduces each finding,
and links to further results on monitoring, other guarantees, single states, deadlines, bluffing and negotiations.
