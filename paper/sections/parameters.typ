#import "../lib.typ": *

#heading(numbering: none)[Appendix A: parameters and calibration]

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
  ([Share of fatigue in quiet periods], "cohesion.fatigue_in_quiet"),
  ([Punishment: strikes (third tier)], "measures.coordinated_strikes.punishment"),
  ([Punishment: sanctions (third tier)], "measures.sanctions.punishment"),
  ([Punishment: land force (second tier)], "measures.reassurance_force_land.punishment"),
  ([Denial per hour: strikes], "measures.coordinated_strikes.denial"),
)
#let others = (
  ([Denial per hour: land force], "measures.reassurance_force_land.denial"),
  ([Denial per hour: Ukraine’s action], "measures.local_action.denial"),
  ([Weight of the initial belief], "beliefs.strength"),
  ([Spillover $s$ of reputation], "beliefs.spillover"),
  ([Spread of Russia’s motives], "opportunities.motive_spread"),
  ([Payoff of direct war, in $C$ and $K$], "payoff.direct_war"),
  ([Precision $lambda$], "abrogation.precision"),
  ([Weight $theta$ of a later war], "payoff.later_war"),
  ([Expected end of a peace $h$, per year], "payoff.peace_ends"),
  ([Wait for a force, hours], "beliefs.waits_hours"),
  ([Wait for help in a war, hours], "beliefs.waits_in_war_hours"),
  ([Time to collapse, hours], "endings.collapse_hours"),
  ([Time between reviews, days], "endings.review_days"),
  ([Ukraine’s effect on a major attack], "halting.local_in_attack"),
  ([Direct war per exchange of fire], "war.per_exchange"),
)
#let cells((label, key)) = {
  let it = looked-up("parameters", key)
  (label, it.value + if it.status != "assumed" { "†" }, it.range)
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
  kind: table,
  caption: [The main parameters that are not calibrated, with the ranges over which they are varied. The reliability of historically typical partners lies below its range. Values are assumed, unless derived from a source (†). The rows from "Reluctance" to "Fear of war" are log-odds coefficients of @eq-promise. Payoffs are in hours of gain from a typical major attack.],
) <tab-parameters>

#figure(
  tab("calibration", size: 8.2pt, columns: (auto,) * 4), kind: table,
  caption: [The calibrated parameters. The last column is the share of the prior's variance that the calibration removes.],
) <tab-calibration>

#if there("validation") [
  #figure(
    {
      let it = data.tables.validation
      let use = it.heads.position(head => head == "use")
      let part(title, start) = (
        table.cell(colspan: 4, emph(title)),
        ..it.rows.filter(row => row.at(use).starts-with(start)).map(row => (row.at(1), row.at(2), row.at(3), row.last())).flatten().map(capitalised),
      )
      set text(size: 8.2pt, hyphenate: false)
      set par(justify: false, leading: .5em)
      table(
        columns: (1fr, auto, auto, auto), align: left + top, stroke: none, inset: (x: 3.5pt, y: 2.4pt),
        table.hline(stroke: .9pt),
        table.header(..([Pattern], [Historical], [Model], []).map(head => text(weight: "semibold", head))),
        table.hline(stroke: .5pt),
        ..part([Calibration targets], "fitted"),
        table.hline(stroke: .3pt),
        ..part([Not fitted, but consulted during development], "held"),
        table.hline(stroke: .9pt),
      )
    },
    kind: table,
    caption: [The model against historical patterns, with #data.confidence Monte Carlo intervals. The plan is compared with armed peacekeepers. With _no framework_, there are no monitors either.
      #if data.tables.validation.rows.any(row => row.last() == "touched" and row.any(cell => cell.starts-with("held"))) [
        _Touched_ means that the model's interval overlaps the historical range, but its estimate lies outside.]],
  ) <tab-patterns>
]
