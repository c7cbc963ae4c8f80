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

*Violations have levels,* since a violator that is kept from one may turn to another. Opportunities arise along the line, more often where an army is
locally superior and rested. At each, Russia complies or orders harassing fire, sustained shelling, a deep strike, a local incursion or an expanded attack.
Ukraine chooses among the first three. An order for an attack keeps #ppct("payoff.beside_attack") of what fire alone would have been worth, and one for an incursion
#ppct("payoff.beside_incursion"). Without the latter, limited land grabs would be rare, though they are common @altman2017. Units of both sides also fire
without orders, so that not every incident shows an intention.

*Responders act on findings,* never on what happened, since the author of a violation can be in doubt. Monitors detect a violation with a chance that depends on
its level, on night and on jamming. An undisputed attempt of the plan's commission to name the author takes #p("verification.delay_hours") on average, and
#ppct("verification.success") of attempts are conclusive. The clock of the plan runs meanwhile.

*What arrives denies, punishes and risks war,* the three ways in which forces are held to deter. It raises the rate at which a violation is halted, costs
the violator, and may lead to exchanges of fire. Each becomes direct war with a chance of #ppct("war.per_exchange"), the share of uses of force between states that did
so @gibler2016, times assumed factors for the measure, the strength sent and the severity. Against an expanded attack only
#ppct("halting.local_in_attack") of Ukraine's local action counts, because a defender meets an attack with much of it in any case.

*The cease-fire ends* by _collapse_, when an expanded attack continues unhalted for #p("endings.collapse_hours"), by _abrogation_, when a party renounces it
at a review every #p("endings.review_days"), or by _direct war_ between Russia and those who respond. After a collapse or an abrogation the partners are called
once more, now against an open war and less reliably. Otherwise a violator could escape every response by ending the cease-fire. The risk of that response counts
in every result.

== How a violator decides

A threat deters only someone who looks ahead. The violator therefore solves the stages $j$ between its daily reviews and the hours at which a tier is due
backwards, as in models of perfect deterrence @zagare2000. With $m$ the value of the opportunity, $g_ell$ and $k_ell$ the gain and loss per hour at
level $ell$, $eta$ the believed rate at which it is halted and $T$ the length of the stage, continuing is worth
$ V_j (ell) = (m g_ell - k_ell) (1 - e^(-eta T)) / eta + (1 - e^(-eta T)) thin S
  + e^(-eta T) EE [ p thin (W_(j+1)^+ - C_(j+1)) + (1 - p) thin W_(j+1) ], $ <eq-value>
where $S$ is the worth of a violation that has ended and may still be answered, $p$ the believed probability that the next tier is called and delivered, $C$ its cost
to the violator, the risk of direct war included, and $W$ the value of the best option afterwards: stop, continue or escalate ($W^+$ once that tier has come). Choice is
quantal response @mckelvey1995 @signorino1999, since governments err: better options are likelier, and none is certain.

A violation also costs what it means to be known as its author, which is how monitoring restrains, and graver ones forgo a share of the peace. Russia expects
Ukraine's retaliation. It knows how much of the force is deployed and when a guarantee lapses, so protection that is still to come makes an attack cheaper now
@powell2006. Russia may also sign in bad faith, under pressure or for a pause @werner2005; the peace is then worth nothing to it, and only the response
to a war can hold it.

No evidence settles how much an attack tempts Russia. At a typical opportunity an hour of expanded attack, or _major attack_, gains one unit. Its cost is a fitted parameter
with a median of #data.violators.marginally units, and the main results use this _calibrated incentive_ with its uncertainty. We also set the cost to
#data.violators.hardly (_low incentive_) and to #data.violators.strongly (_high incentive_). Some opportunities are much better than the typical one, so an attack seldom pays
with the low incentive and often with the high one. The other fitted parameters follow as far as they are correlated with this cost, so that they still agree
with the evidence. With the low incentive both sides then value the peace less, and cease-fires end by abrogation more than by attack. It supports no finding.

== How reliable a promise is

Promises are kept by single states, so each decides for itself. The _reliability_ $r$ is the probability that a state honours its commitment in a reference case:
a first, proven breach of middle severity, rested partners and no risk of war. The situation moves it, so the share of commitments that are kept is an outcome:
$ "logit" P_i = "logit" r + "will"_i + "solidarity" + "backing" + "severity" + "record" \
  - "exposure"_i - "fatigue"_i - "doubt" - "fear". $ <eq-promise>
States wait for one another and for American backing. A grave breach or a record of earlier ones makes them readier, the record up to a limit. Exposure to Russia,
fatigue from earlier answers and from a long crisis, and doubt about the finding make them less ready, and so does fear of the war that their own measures may bring @snyder1984. Where nothing was agreed
beforehand they come less often, since refusing breaks no promise @tomz2023. Allies answer to the same politics, so in #ppct("cohesion.in_step") of the plan's calls one
draw decides for all.

A coalition state has the reliability of defence pacts in #cite(<berkemeier2018>, form: "prose"), #p("reliability.coalition"). The values for the United States,
#p("reliability.usa"), and for Ukraine's own forces, #p("reliability.ukraine"), are judgement. The stance of the United States is public and can change: committed,
conditional or disengaged. Conditional backing lasts only while Ukraine's confirmed breaches leave it in good standing, which gives Ukraine a reason for restraint.
Russia is not fooled: it starts from the probability that enough states come in time, computed from @eq-promise, and learns from each delivery and failure.

== What is measured

Results assume that both sides sign in good faith, unless they say otherwise. We report how often a cease-fire lasts a year, the major attacks per year
while it is in force, and the risk of direct war per year. The _deterrence effect_ is the share of the violence with monitoring only that the plan prevents, summed over
the line and the year, with open war counted from the day on which a cease-fire ends. Its parts are general deterrence (violations that never begin), immediate
deterrence (those that stop at a review) and denial, after #cite(<huth1984>, form: "prose").

Unless a section says that its parameters are fixed, runs are spread over _calibrated parameter sets_: posterior draws of the fitted parameters, Russia's
incentive among them. Each block of four runs uses one set, and an estimate is the mean over all runs. All comparisons are paired: each framework meets the same
sets, opportunities and moods @salmon2011. Round brackets give the _#(data.interval)_ over the sets, after removing the noise of their runs. Square brackets give the
#data.confidence _Monte Carlo interval_, clustered by block, which shows only how precisely the runs determine the mean.
