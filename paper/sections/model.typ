#import "../lib.typ": *

= The plan and the model <sec-model>

== The plan

@tab-plan lists the clauses of the plan as the model reads them. Each value is _stated_ in a source, _inferred_ from one, or
_assumed_. Reports differ on some clauses, for instance on whether the clock starts with the breach or with its proof; the
model can switch between these readings. The comparison is _observe-only_: the same monitors and the same findings, and
nobody bound to act on them. Ukraine returns fire there too, but takes no further action to halt a violation.

#figure(
  {
    set text(size: 8.2pt, hyphenate: false)
    set par(justify: false, leading: .5em, first-line-indent: 0pt)
    let clauses = data.frameworks.at("multi-tier").clauses
    table(
      columns: (2.1cm, 1fr, 2.6cm), stroke: none, inset: (x: 3.5pt, y: 2.6pt), align: left + top,
      table.hline(stroke: .9pt),
      table.header(..([clause], [what it says], [its values are]).map(head => text(weight: "semibold", head))),
      table.hline(stroke: .5pt),
      ..clauses.values().map(it => (it.heading, it.sentence, text(fill: quiet, it.status))).flatten(),
      table.hline(stroke: .9pt),
    )
  },
  kind: table,
  placement: auto,
  caption: [The plan, clause by clause, as the model reads it.],
) <tab-plan>

== The parties and the course of events

The model is agent-based @terhoeven2025. The repository describes it in full by the ODD+D protocol @grimm2020 @mueller2013. It
covers a line of #count("line")~km in #count("sectors") sectors for #p("scenario.days"), event by event.

_Russia and Ukraine_ meet opportunities along the line. Their value depends on the sector, the balance of forces there and
the army's readiness, which recovers while it is quiet: a pause can be used to regroup. At each opportunity a
leadership complies or orders a violation of one of five levels: harassing fire, sustained shelling, deep strike, local
incursion or expanded attack. It reviews a violation every day and stops, continues or escalates. Undisciplined units of both
sides fire without orders.

_Monitors_ detect a violation with a chance that depends on its level, on night and on jamming. An undisputed attempt to find who is
responsible takes #p("verification.delay_hours") on average, and #ppct("verification.success") of attempts succeed. Responders know
only what has been found, never what happened.

_Each coalition state_ decides for itself whether to honour its commitment. _The United States_ is committed, conditional or disengaged,
and its stance can change. What arrives in time makes an attack likelier to be halted, costs the violator, and may lead to an exchange of fire.
The chance that an exchange becomes direct war is #ppct("war.per_exchange"), the share of uses of force between states that did so, times factors for the
measure, the strength sent and the severity of the violation, which are assumed.

The cease-fire ends by _collapse_, when an expanded attack continues unhalted for #p("endings.collapse_hours"), by _abrogation_, when a
party renounces it, or by _direct war_ between Russia and those who respond. After a collapse or a renunciation the partners' commitments are called
once more, now against an open war. Who comes, at what cost and at which risk of direct war is drawn as for any tier, with commitments less reliable by
#p("response.open_war") log-odds. These costs and risks count in every result.

== How a violator decides

A violator looks ahead through the stages $j$ between its daily reviews and the hours at which a tier is due, and solves them
backwards, as in models of perfect deterrence @zagare2000. With $m$ the value of the opportunity, $g_ell$ and $k_ell$ the gain and loss per hour at
level $ell$, $eta$ the believed rate at which it is halted and $T$ the length of the stage, continuing is worth
$ V_j (ell) = (m g_ell - k_ell) (1 - e^(-eta T)) / eta + (1 - e^(-eta T)) thin S
  + e^(-eta T) EE [ p thin (W_(j+1)^+ - C_(j+1)) + (1 - p) thin W_(j+1) ], $ <eq-value>
where $S$ is the worth of a violation that has ended and may still be answered, $p$ the believed probability that the next tier is called and delivered, $C$ its cost to the violator, which includes the risk of
direct war, and $W$ the value of the best option afterwards: stop, continue or escalate. Choice is quantal response
@mckelvey1995 @signorino1999: better options are likelier, and mistakes happen.

The violator also weighs the peace to come, which it expects to end at a rate of #p("payoff.peace_ends") where nobody enforces it. It knows the public stance of
the United States and how much of the promised force is deployed. Protection that is known to come later therefore makes an attack cheaper now
@powell2006. It also sees Ukraine's retaliation, and a known end of the guarantee. It expects that response to a war which the model then plays out, and no other.

Two assumptions that nothing measures decide how attacks and lesser violations hang together. An attack keeps #ppct("payoff.beside_attack") of what strikes at the
same opening would be worth, and #ppct("halting.local_in_attack") of Ukraine's local action counts against it. Where a result may turn on them, @sec-findings gives it
at both ends.

The three types of violator differ in what an attack costs them. At a typical opportunity an hour of expanded attack gains one unit. It costs
#data.violators.hardly units if the violator is hardly motivated, #data.violators.marginally if marginally and #data.violators.strongly if strongly
motivated. Some opportunities are much better than the typical one, so each type may attack.

== How reliable a promise is

The _reliability_ $r$ of a commitment is the probability that one state honours it in a reference situation. Will, solidarity with those who
have committed, American backing, the severity of the breach, the record of earlier ones, exposure to Russia, fatigue, doubt about the finding and fear of
the direct war that its measures may bring @snyder1984 move it up or down, so the share of commitments that are kept is an outcome:
$ "logit" P_i = "logit" r + "will"_i + "solidarity" + "backing" + "severity" + "record" \
  - "exposure"_i - "fatigue"_i - "doubt" - "fear". $ <eq-promise>
By default a coalition state has the reliability of defence pacts in #cite(<berkemeier2018>, form: "prose"), #p("reliability.coalition"). The values for
the United States, #p("reliability.usa"), and for Ukraine's own forces, #p("reliability.ukraine"), are judgement. A violator starts from the
probability that enough states come in time, which follows from these individual chances, and learns from what it sees.

== What is measured

Results are about cease-fires that have taken hold, as is the evidence, unless they say otherwise. We report first how often one lasts a year, how many expanded attacks there are a year while it is in force, and the
risk of direct war a year. Where a single measure is needed we use the _deterrence effect_: the share of the violence under observe-only that the plan
prevents, with violence summed over the line and the year, and open war counted from the day on which a cease-fire ends. Its parts are general
deterrence (attacks that never begin), immediate deterrence (violations that stop at a review) and denial (the physical effect of
what arrives), after the distinction of #cite(<huth1984>, form: "prose").

All comparisons are paired: the same opportunities, weather and moods meet each arrangement @salmon2011. Brackets are #data.confidence
intervals; a number without one rests on fewer than ten pairs that decide about it. They contain the chance of the simulation and nothing else. The larger
doubt is in the _likely range_, in round brackets: the fifth to the ninety-fifth percentile over values of the fitted parameters that agree with the evidence. The
mean over them is the _best guess_; every other number is of the default parameters. All other
assumptions keep their values in the range, among them what forces can halt and how reliable commitments are.
