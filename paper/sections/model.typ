#import "../lib.typ": *

= The model <sec-model>

The model is agent-based @terhoeven2025 and covers a line of #count("line")~km in #count("sectors") sectors, event by event, for #p("scenario.days")
unless a result says otherwise. This section gives each mechanism with its reason; the repository has the full description by the ODD+D protocol
@grimm2020 @mueller2013.

== The plan and two baselines

With _monitoring only_, violations are recorded and nobody is bound to act. Ukraine returns fire and may retaliate. With _Ukraine alone_, its forces also
move to halt a confirmed breach, and no partner is bound. _The plan_ adds the coalition and the United States, whose forces build up over the first
months (the appendix has its clauses). The second baseline is needed because Ukraine might halt violations without any plan: only the step
from there is the _partners' contribution_. Both baselines identify the perpetrator of a violation as the plan's commission does.

== From a violation to its end

*Violations have levels,* since a violator that is deterred from one may turn to another. Opportunities arise along the line, more often where an army is
locally superior and rested. At each, Russia complies or orders harassing fire, sustained shelling, a deep strike, a local incursion or a major attack.
Ukraine chooses among the first three. An order for a major attack retains #ppct("payoff.beside_attack") of the value that fire alone would have had, and one for an incursion
#ppct("payoff.beside_incursion"). Without the latter, limited land grabs would be rare, although they are common @altman2017. An incursion that lasts a day without help from
partners gains #ppct("opportunities.opening") in value, so it can grow into a major attack. A major attack can go worse than expected and be called off. Units of both
sides also fire without orders.

*Partners act on findings,* since the perpetrator of a violation can be in doubt. Monitors detect a violation with a probability that depends on
its level, on darkness and on jamming. An undisputed attempt by the plan's commission to identify the perpetrator takes #p("verification.delay_hours") on average, and
#ppct("verification.success") of attempts are conclusive. The plan's clock runs meanwhile. An inquiry into an incursion or a major attack continues until it identifies the attacker, and
Ukraine defends itself against a major attack without waiting for it.

*A response denies, punishes and risks war,* in proportion to the strength that arrives. It raises the rate at which a violation is halted and imposes costs on
the violator. The part of it that fights may exchange fire with Russian forces. Each exchange becomes direct war with a probability of #ppct("war.per_exchange"), the share of uses of force between states that did
so @gibler2016, times assumed factors for the measure, the strength and the severity. Against a major attack only
#ppct("halting.local_in_attack") of Ukraine's local action counts, because much of that defence would happen without any plan.

*The cease-fire ends* by _collapse_, when a major attack continues unhalted for #p("endings.collapse_hours"), by _abrogation_, when a party renounces it
at a review every #p("endings.review_days"), or by _direct war_ between Russia and those who respond. After a collapse or an abrogation the partners are called
once more, now against an open war and less reliably. Otherwise a violator could escape every response by ending the cease-fire. The risk of that response counts
in every result.

== How a violator decides

A threat deters only someone who looks ahead. The violator therefore solves the stages $j$ between its daily reviews and the hours at which a tier is due
backwards, as in models of perfect deterrence @zagare2000. With $m$ the value of the opportunity, $g_ell$ and $k_ell$ the gain and loss per hour at
level $ell$, $eta$ the believed rate at which it is halted and $T$ the length of the stage, continuing is worth
$ V_j (ell) = (m g_ell - k_ell) (1 - e^(-eta T)) / eta + (1 - e^(-eta T)) thin S
  + e^(-eta T) EE [ p thin (W_(j+1)^+ - C_(j+1)) + (1 - p) thin W_(j+1) ], $ <eq-value>
where $S$ is the value of a violation that has ended and may still draw a response, $p$ the believed probability that the next tier is called and delivered, $C$ its cost
to the violator, the risk of direct war included, and $W$ the value of the best option afterwards: stop, continue or escalate ($W^+$ once that tier has come). Choice is
quantal response @mckelvey1995 @signorino1999, since governments err: better options are likelier, and none is certain.

Being identified as the perpetrator has a cost, which is how monitoring restrains, and severe violations forgo a share of the value of peace. Russia expects
Ukraine's retaliation. It knows how much of the force is deployed and when a guarantee lapses, so protection that is still to come makes an attack cheaper now
@powell2006. Russia may also sign in bad faith, under pressure or for a pause @werner2005; the peace then has no value to it, and only the response
to a war can deter it.

No evidence settles how much an attack tempts Russia. At a typical opportunity an hour of major attack gains one unit. Its cost is a fitted parameter
with a median of #data.violators.marginally units, and the main results use this _calibrated incentive_ with its uncertainty. We also set the cost to
#data.violators.hardly (_low incentive_) and to #data.violators.strongly (_high incentive_). Some opportunities are much better than the typical one, so an attack seldom pays
with the low incentive and often with the high one. The other fitted parameters follow as far as they are correlated with this cost, so that they still agree
with the evidence. No finding relies on the low incentive.

== How partners choose

Each state that is called declines, supports without combat, or uses force. The _reliability_ $r$ is the probability that it responds at all in a reference case:
a first, verified breach of medium severity, with rested partners and no risk of war. The situation shifts that probability:
$ "logit" P_i = "logit" r + "will"_i + "solidarity" + "backing" + "severity" + "record" \
  - "exposure"_i - "fatigue"_i - "doubt" - "fear". $ <eq-promise>
States follow one another and the United States. A severe breach makes them more willing, and so do earlier breaches, up to a limit. Exposure to Russia,
fatigue, doubt about the finding and fear of war make them less willing @snyder1984. Without prior agreement they respond less often, since refusing breaks no
promise @tomz2023. Partners face similar politics, so in #ppct("cohesion.in_step") of calls one random draw decides for all. If a tier is automatic, a state's own
circumstances can raise its probability but not lower it.

A coalition state that responds uses force with a probability of #ppct("response.fights") in the reference case, unless its public pledge rules out troops. For the United States the
probability is #ppct("response.fights_usa"), and in the tier that it leads, nobody uses force unless it does. Both probabilities are judgement. All partners have the reliability of defence pacts in
#cite(<berkemeier2018>, form: "prose"), #ppct("reliability.coalition"). That study counts allies who did what their treaty required, and these partners have pledged a response
whose form they choose. Most of those treaties required fighting, so the value is cautious. The reliability of Ukraine's own forces, #ppct("reliability.ukraine"), is judgement. The stance of the United States is public and can change between committed,
conditional and disengaged. Conditional backing lasts only while Ukraine is in good standing, and each confirmed Ukrainian breach lowers that standing in proportion to its severity.

Russia starts from the probability, computed from @eq-promise, that #ppct("beliefs.force_that_counts") of the called strength arrives within #p("beliefs.waits_hours"), whatever the plan
promises. It first expects each tier at its deadline, discounts the tier by #ppct("beliefs.delay_discount") for each day of expected delay, and learns from arrivals and failures.

== What is measured

Results assume that both sides sign in good faith, unless they say otherwise. We report how often a cease-fire lasts a year, the major attacks per year
while it is in force, and the risk of direct war per year. The _deterrence effect_ is the share of the violence with monitoring only that the plan prevents, summed over
the line and the year, with open war counted from the day on which a cease-fire ends. Its parts are general deterrence (violations that never begin), immediate
deterrence (those that stop at a review) and denial, after #cite(<huth1984>, form: "prose").

Unless a section says that its parameters are fixed, runs are spread over _calibrated parameter sets_: posterior draws of the fitted parameters, Russia's
incentive among them. Each block of four runs uses one set, and an estimate is the mean over all runs. All comparisons are paired: each framework meets the same
sets, opportunities and moods @salmon2011. Round brackets give the _#(data.interval)_ over the sets, after removing the noise of their runs. Square brackets give the
#data.confidence _Monte Carlo interval_, clustered by block, which shows only how precisely the runs determine the mean.
