#import "../lib.typ": *

= Validation <sec-validation>

We calibrated #count("fitted") of the model's #count("parameters") parameters to cease-fires without an agreed response. None of them describes the
partners. The patterns below come from the same kind of runs as the findings. The directional tests keep the calibrated parameters at their default values.

#if there("validation") [
  *Held-out patterns.* #claim("patterns") @tab-patterns lists the held-out patterns, including the speed of past allies and their use of force. The test is not blind, however. An earlier version of the model
  did not match the historical effect of armed peacekeepers, and we then added mechanisms that we knew would change that result. We also consulted the
  patterns on survival before making Russia's value of a new war a hidden trait. #claim("forces") #claim("observers")
  #claim("shape") #claim("alive")

  #figure(
    {
      let it = data.tables.validation
      let use = it.heads.position(head => head == "use")
      let rows = it.rows.filter(row => row.at(use).starts-with("held")).map(row => (row.at(1), row.at(2), row.at(3), row.last()))
      set text(size: 8.5pt, hyphenate: false)
      set par(justify: false, leading: .5em)
      table(
        columns: (1fr, auto, auto, auto), align: left + top, stroke: none, inset: (x: 3.5pt, y: 2.8pt),
        table.hline(stroke: .9pt),
        table.header(..([pattern], [historical], [model], []).map(head => text(weight: "semibold", head))),
        table.hline(stroke: .5pt),
        ..rows.flatten(),
        table.hline(stroke: .9pt),
      )
    },
    kind: table, placement: auto,
    caption: [Held-out patterns. Parameters that are not calibrated have their default values.
      #if data.tables.validation.rows.any(row => row.last() == "touched" and row.any(cell => cell.starts-with("held"))) [
        _Touched_ means that the model's interval overlaps the historical range, but its estimate lies outside.]],
  ) <tab-patterns>
]

#if "validation.others" in data.tables [
  *Other cease-fires.* We simulated the terms of truces in Kashmir, Nagorno-Karabakh, Lebanon and between Thailand and Cambodia, without
  recalibrating. #claim("others-observed") @tab-others lists the comparisons.

  #tabled("validation.others", columns: (1fr, auto, auto, auto), [Observed and simulated outcomes of cease-fires that were not used in calibration.
    For days and ratios, brackets give the range of most simulated cease-fires, not a Monte Carlo interval; _later_ is beyond the simulated period.]) <tab-others>
]

#if there("signs") [*Directional tests.* #claim("signs") The repository lists and explains them.]

*A pre-registered prediction.* A model cannot be tuned to events that have not happened yet. The repository therefore records, with date, model version and checksum, how
violations should change within a future cease-fire between Russia and Ukraine (#raw("docs/prediction.md")): their level after the first two weeks, how soon they return, how widely they spread,
the longest quiet period and which side is accused. #raw("ceasefire predict") compares a file of events with these ranges. They are wide and overlap between monitoring only and the plan, so one
cease-fire can count against the model but says little about whether the plan works.
