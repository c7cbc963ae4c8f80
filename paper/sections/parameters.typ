#import "../lib.typ": *

#let partners = (
  ([Reliability $r$ (past defence pacts)], "reliability.coalition"),
  ([Mean delay beyond the minimum, hours], "response.preagreed_mean_hours"),
  ([Reluctance to join an open war], "response.open_war"),
  ([US stance, effect on its willingness], "us.stance_effect"),
  ([Solidarity], "cohesion.solidarity"),
  ([US backing], "response.backing"),
  ([Severity], "response.severity"),
  ([Fatigue], "cohesion.fatigue"),
  ([Doubt about the perpetrator], "response.doubt"),
  ([Fear of war], "response.war_fear"),
)
#let others = (
  ([Hourly cost of a major attack], "ladder.expanded_attack.loss"),
  ([Value of the peace $Omega$], "abrogation.peace_russia"),
  ([Payoff of direct war, in $C$ and $K$], "payoff.direct_war"),
  ([Precision $lambda$], "abrogation.precision"),
  ([Expected end of a peace $h$, per year], "payoff.peace_ends"),
  ([Wait for a force, hours], "beliefs.waits_hours"),
  ([Time to collapse, hours], "endings.collapse_hours"),
  ([Time between reviews, days], "endings.review_days"),
  ([Ukraine’s effect on a major attack], "halting.local_in_attack"),
  ([Direct war per exchange of fire], "war.per_exchange"),
)
#let cells((label, key)) = {
  let it = looked-up("parameters", key)
  (label, it.value + if it.status == "fitted" { "*" } else if it.status != "assumed" { "†" }, it.range)
}

#figure(
  {
    set text(size: 8.2pt, hyphenate: false)
    set par(justify: false, leading: .5em)
    table(
      columns: (auto,) * 6, align: left + top, stroke: none, inset: (x: 3.5pt, y: 2.4pt),
      table.hline(stroke: .9pt),
      table.header(..([The partners], [Value], [Range], [Russia and the rules], [Value], [Range]).map(head => text(weight: "semibold", head))),
      table.hline(stroke: .5pt),
      ..partners.zip(others).map(pair => pair.map(cells)).flatten(),
      table.hline(stroke: .9pt),
    )
  },
  kind: table, placement: auto,
  caption: [The main parameters. Values are assumed, unless fitted (\*; the range is then the prior) or derived from a source (†). From the third row on, the partners' parameters are the log-odds coefficients of @eq-promise. Payoffs are in hours of gain from a typical major attack.],
) <tab-parameters>
