#import "../lib.typ": *

= The model against the evidence <sec-validation>

#count("fitted") of the model's #count("parameters") parameters were fitted to cease-fires in which nobody was bound to respond. Nothing that partners
do was fitted. The held-out patterns and the directional tests of this section keep the fitted parameters fixed at their defaults.

#if there("validation") [
  *Held-out patterns.* The rows of @tab-patterns took no part in the fit. They are not a blind test: an earlier version of the model
  missed the record of armed peacekeepers, and the mechanisms that were then added were known to move it. #claim("forces") #claim("observers")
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
        table.header(..([pattern], [evidence], [model], []).map(head => text(weight: "semibold", head))),
        table.hline(stroke: .5pt),
        ..rows.flatten(),
        table.hline(stroke: .9pt),
      )
    },
    kind: table, placement: auto,
    caption: [Patterns that were held out. _Scenarios from the prior_: all parameters that were not fitted are drawn from their ranges.
      _Touched_: the interval reaches the evidence and the estimate does not.],
  ) <tab-patterns>
]

#if "validation.others" in data.tables [
  *Other cease-fires.* The model was given the terms of truces in Kashmir, Nagorno-Karabakh, Lebanon and between Thailand and Cambodia, with
  the parameters fitted elsewhere. #claim("others-observed") @tab-others has all of them.

  #tabled("validation.others", columns: (1fr, auto, auto, auto), [Cease-fires to which nothing was fitted: what was observed, and what the model gives under
    the terms of each.]) <tab-others>
]

#if there("signs") [*Directional tests.* #claim("signs") The repository lists and explains them.]

*A pre-registered prediction.* A model cannot be tuned to events that have not happened yet. The repository therefore records, with date, model version and checksum, how
violations should change within a future cease-fire between Russia and Ukraine (#raw("docs/prediction.md")): their level after the first two weeks, their return, their spread,
the longest quiet and who is accused. #raw("ceasefire predict") compares a file of events with these ranges. They are wide and overlap between monitoring only and the plan, so one
cease-fire can count against the model but says little about whether the plan works.
