#import "../lib.typ": *

= The model <sec-model>

The model is an agent-based, discrete-event simulation built on the Python library Mesa @terhoeven2025. It covers a front line of #count("line")~km in #count("sectors") sectors, for #p("scenario.days")
unless stated otherwise. @fig-model shows its structure. The repository has a full description that follows the ODD+D protocol
@grimm2020 @mueller2013, and the source and range of every parameter. Appendix A lists those that matter most. Most values are assumed: a language model chose them and their ranges, and no expert has checked them. We therefore treat the defaults as one point from which to vary, and not as estimates.

#include "diagram.typ"

== The plan and two baselines

With _monitoring only_, violations are recorded but nobody is committed to respond. Ukraine returns fire and may retaliate. With _Ukraine alone_, its forces also
try to halt a confirmed breach. _The plan_ adds the coalition and the United States, whose forces build up over the first
months; Appendix B lists its clauses. Ukraine might halt violations without any plan, so we define the _partners' contribution_ as the difference between
the plan and Ukraine alone. All three use the same procedure to identify the perpetrator of a violation.

== Violations and responses

*Violations differ in severity,* so a violator that is deterred from one kind can turn to another. Opportunities arise along the line, more often where an army is
locally superior and rested. At each opportunity, Russia either complies or orders harassing fire, sustained shelling, a deep strike, a local incursion or a major attack.
Ukraine can order only the first three. Russia can keep firing while it attacks on the ground: it keeps #ppct("payoff.beside_attack") of the value of that fire during a major attack, and
#ppct("payoff.beside_incursion") during an incursion. Otherwise small land grabs would be rare in the model, although they are common in history @altman2017. If partners do not respond to an
incursion within a day, its value rises by #ppct("opportunities.opening"), so it can grow into a major attack. Russia can call off an attack that goes badly. Units on both
sides also fire without orders.

*Partners respond only to verified breaches.* Monitors detect a violation with a probability that depends on
its severity, on darkness and on jamming. A commission then tries to identify the perpetrator. An undisputed attempt takes #p("verification.delay_hours") on average, and
#ppct("verification.success") of attempts are conclusive. This time counts towards the plan's deadlines. An inquiry into an incursion continues until it identifies the attacker. A major attack is attributed
within #p("verification.attack_hours"), and Ukraine defends itself against it without waiting for the result.

*A response halts violations, imposes costs and risks war,* each in proportion to the strength that arrives. Each of its measures, such as sanctions or strikes, has a _punishment_ and a _denial_ rate (@tab-parameters). A violation is halted at the sum of the denial rates and that of Ukraine's return fire, divided by its resistance. Partners who send combat forces may exchange fire with Russian forces, but coalition forces are assumed to do so only in a major attack or an open war.
The base probability that an exchange becomes direct war is #ppct("war.per_exchange"), the historical rate for uses of force between states
@gibler2016. We multiply it by assumed factors for the type of response, its strength and the severity of the breach. A measure that exchanges no fire with the partners risks no direct war. Ukraine's local action has only
#ppct("halting.local_in_attack") of its usual effect against a major attack, because Ukraine would resist such an attack even without a plan.

*A cease-fire can end in three ways.* It _collapses_ if a major attack continues for #p("endings.collapse_hours"). A party can _renounce_ it
at a review held every #p("endings.review_days"). Or _direct war_ can break out between Russia and the partners. Reviews begin at a random time in the second month, unless Russia signed in bad faith. After a collapse or a renunciation, the partners are asked
to respond once more, although they are less willing to join an open war. Without this rule, a violator could avoid any response by ending the cease-fire. All reported risks
of direct war include this last response.

== Whether to violate

The violator looks ahead, as in models of perfect deterrence @zagare2000. Its daily reviews and the deadlines of the tiers divide a violation into stages $j$, which it solves by
backward induction. Let $m$ be the value of the opportunity, $g_ell$ and $k_ell$ the gain and loss per hour at
severity $ell$, $eta$ the rate at which the violator expects to be halted, and $T$ the length of the stage. The value of continuing is
$ V_j (ell) = (m g_ell - k_ell) (1 - e^(-eta T)) / eta + (1 - e^(-eta T)) thin S
  + e^(-eta T) EE [ p thin (W_(j+1)^+ - C_(j+1)) + (1 - p) thin W_(j+1) ], $ <eq-value>
where $S$ is the value of a violation that has ended but may still draw a response. The violator expects the next tier to arrive with probability $p$, at a cost $C$:
the punishments of its measures, plus the probability of direct war times that war's cost. $W$ is the value of its best next option (stop, continue or escalate), and $W^+$ is that value after the tier has arrived. Governments
make mistakes, so choices follow a quantal response @mckelvey1995 @signorino1999: better options are more likely, but none is certain.
Monitoring restrains a violator because being identified has a cost. Severe violations also reduce the value of the peace, and Russia expects
Ukraine to retaliate.

We scale payoffs so that an hour of major attack gains one unit at a typical opportunity. Its cost is calibrated,
with a median of #data.violators.marginally units, so attacks pay only at unusually good opportunities. Within a parameter set, this incentive is the same in every cease-fire, a simplification that favours the plan and that we relax in @sec-robustness.

== Whether to renounce

At each review, Russia compares a new war with the peace. It renounces the cease-fire with probability $Q_t$, where
$ "logit" Q_t = lambda [ (1 - delta) thin w thin rho_t - D_t - Omega_t ], quad D_t = sum_n b_(n t) thin K_n . $ <eq-renounce>
The value of war $w$ is a hidden trait, drawn uniformly in each run from an assumed range (#prange("abrogation.war_value")). The army's readiness $rho_t$ falls with fighting and recovers with rest. Ukraine's strength denies Russia the
share $delta$ of that value, which is zero by default. A Ukrainian army smaller than today's raises the value, by a ratio contest with an assumed exponent. The deterrent $D_t$ sums over the partners' tiers: $b_(n t)$ is Russia's belief that tier $n$ would respond to an open war, and $K_n$ is the cost of that response, made up like $C$ from payoffs such as those in @tab-parameters. The precision $lambda$ is assumed.

The peace may itself end in a later war, which the partners would answer too. Russia deducts a share $theta$ of that later response from the value of the peace:
$ Omega_t = max(0, B_t - theta [h / (h + d) D_t + F_t]). $ <eq-window>
The benefit of peace $B_t$ is calibrated. Russia expects an unenforced peace to end at the rate $h$, and $d$ is its discount rate. $F_t$ is a _closing window_ @powell2006, the cost that Russia avoids by going to war before the partners' force is complete.
Nothing estimates $theta$. At zero, Russia ignores a later war, and at one it takes that war for granted. We assume #p("payoff.later_war").

If Russia signs in _bad faith_, under pressure or to gain a pause @werner2005, then $Omega_t$ is zero. _Good faith_ means only that the peace has a value, which a new war may still exceed.

== How partners choose

A state that is asked to respond can decline, give support without combat, or send combat forces. Its _reliability_ $r$ is the probability that it responds in either way in a reference case:
a first, verified breach of medium severity, with no fatigue and no risk of war. Circumstances shift the probability $P_i$ that state $i$ responds:
$ "logit" P_i = "logit" r & + "will"_i + "solidarity" + "backing" + "severity" + "record" \
  & - med "exposure"_i - "fatigue"_i - "doubt" - "fear". $ <eq-promise>
States are more willing if other states respond (solidarity), if the United States backs them, if the breach is severe and, up to a limit, if there were earlier breaches (record). Exposure to Russia,
fatigue, doubt about the perpetrator and fear of war make them less willing @snyder1984. Without prior agreement they respond less often, since refusing breaks no
promise @tomz2023. Partners face similar politics, so in #ppct("cohesion.in_step") of requests they share one random draw.

A coalition state that responds sends combat forces with a probability of #ppct("response.fights") in the reference case, unless it is neutral or its public pledge rules out troops. For the United States the
probability is #ppct("response.fights_usa"), and in the tier that it leads, nobody sends them unless it does. Both probabilities are assumed. We give all partners the reliability of defence pacts found by
#cite(<berkemeier2018>, form: "prose"), #ppct("reliability.coalition"). This is an analogy. That study counts allies who did in a war what their treaty required, which was mostly to fight, whereas $r$ concerns any response to a lesser breach. The value also pools early pacts, most of which were honoured, with later ones. In that study's data, six of forty-three later defence pacts were honoured, and #sourced("later-alliances") of later alliances of all kinds. The reliability of Ukraine's own forces, #ppct("reliability.ukraine"), is assumed. 

The stance of the United States is public, and changes at random. It starts _conditional_, and may become _committed_ or _disengaged_. A disengaged United States blocks the third tier. Conditional backing lasts only while Ukraine largely complies too.

A response arrives after #p("response.preagreed_minimum_hours") plus a random delay with a mean of #p("response.preagreed_mean_hours"). This time runs from the partners' decision, not from the breach. Its mean of #sourced("precedent") fits NATO's response to Russian drones over Poland @devdiscourse2025, but past enforcers often took days to fire.

== What Russia believes <sec-beliefs>

Russia's initial belief in a response does not come from the plan's text. By default it starts out knowing the partners' reliability, and expects what each measure would deliver with the strength that arrives, by @eq-promise, within #p("beliefs.waits_hours"), or within #p("beliefs.waits_in_war_hours") in an open war.
Russia first expects each tier at its announced time and discounts it by #ppct("beliefs.delay_discount") for each day of expected delay. It then learns from how soon, and how often, at least #ppct("beliefs.force_that_counts") of all partners' strength arrives.

Russia _learns a reputation_, as #cite(<weisiger2015>, form: "prose") would expect, which multiplies its initial forecast for every tier and for an open war:
$ R_t = (1 + s thin A_t) / (1 + s thin E_t). $ <eq-reputation>
Here $A_t$ counts the responses that have arrived at any of the partners' tiers. $E_t$ counts those that were due by Russia's initial forecast for each breach, given its severity, the evidence and the US stance. If responses are Poisson events, $R_t$ is the posterior mean of a factor with a Gamma prior of mean one and variance $s$, the _spillover_. We assume $s$ to be #p("beliefs.spillover"). Its range (#prange("beliefs.spillover")) runs from the spread of published rates at which alliances were honoured to that of partners who come either always or never.
Each tier also has its own record, which fades with time.
Without spillover, Russia only _learns by tier_. The third tier supplies most of the deterrent but is seldom called, so refusals at the second then hardly change Russia's fear of a major attack or of a war. This resembles the view of #cite(<press2005>, form: "prose").

== The talks <sec-talks>

One experiment starts before the cease-fire. The guarantee is settled first. Russia and Ukraine then bargain over a _package_ of terms, such as territory, Western troops, monitoring, Ukraine's army and sanctions. The United States mediates with a single text @raiffa1982, which it revises as it learns from their replies. Each side demands less as a deadline nears @faratin1998, and outside events can end the talks.

A side values a package by its direct stakes in the terms, and by the discounted violence, ground and risk of war that it expects from the cease-fire. These expectations come from a regression on simulated cease-fires, whose error our intervals include. The stakes are assumed, and are drawn anew in each run. A side signs only what it prefers to continued war, although the mediator's pressure can tip Ukraine's decision. The agreed cease-fire is then simulated.

Three assumptions matter most. First, Kyiv treats its stated red lines as costs. A _firm_ Russia keeps its own: it demands the rest of Donetsk oblast and refuses Western troops. A _flexible_ one gives way at a cost. Second, half of the wars that end unsigned are final, and the others leave a cease-fire with Ukraine alone. We chose that share after seeing results. Third, a Russia in good faith never counts a breakdown of the peace as a gain.

== Design of the experiments <sec-design>

We report _one-year survival_ (the share of cease-fires still in force after a year, even amid major attacks), and violations and the risk of direct war, both per year in force. Unless stated otherwise, Russia signs in good faith.
All comparisons are paired: the plan and its baselines get the same parameters and random numbers @salmon2011. Each experiment removes or changes one part of the partners' commitment, and we examine its result at three levels.

First, runs are spread over _calibrated parameter sets_, which are posterior draws of the #count("fitted") calibrated parameters, with four runs of each set. This gives the sizes in @sec-findings. Round brackets give their _#(data.interval)_ over the sets, from which we remove the variance that is due to the noise of the runs. Where four runs are too few for that, square brackets give the
#data.confidence _Monte Carlo interval_, which shows only how precisely the runs determine the mean. It is a point or two for survival. Differences are taken before rounding.
Second, we repeat each main experiment in _variants_ of the model that change its baseline or one of its rules, on two seeds. Third, we repeat it with nearly all numerical assumptions drawn from their ranges at once. We call a direction _robust_ only if it holds at all three levels (@sec-robustness).
