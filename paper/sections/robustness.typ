#import "../lib.typ": *

= Which results survive other assumptions? <sec-robustness>

@tab-variants repeats the main experiments of @sec-findings in seven variants of the model. Two change the baseline. _Durable peace_ lowers Russia's value of war and raises the cost of an attack, until about four in five cease-fires last a year with monitoring only.
That is the share of serious disputes between neighbouring states since the Second World War after which no new one began within a year, by our count from the data of #cite(<gibler2016>, form: "prose"). _Fragile peace_ makes attacks cheap, so that collapses are common.
The others let Russia's motives vary between cease-fires; double both its wait for a force and the time to a collapse; replace that wait's cutoff by a steep, smooth discount on delay; give Russia the loss aversion and probability weights of prospect theory @tversky1992; or make the partners share every random draw. None is recalibrated.

The last rows draw over two hundred numerical assumptions from their ranges at once, including both time limits and the time between reviews. Good faith, the initial US stance, the range of Russia's value of war, Ukraine's inability to deter a war, the plan's clauses and the decision rules stay fixed. The ranges are mostly assumed, so the draws test a direction but do not say how likely it is.

#figure(
  {
    let it = data.tables.finding-variants
    let head(..words) = words.pos().map(word => text(weight: "semibold", word))
    let group(width, word) = table.cell(colspan: width, align: center, stroke: (bottom: .3pt), text(weight: "semibold", word))
    set text(size: 8pt, hyphenate: false)
    set par(justify: false, leading: .45em)
    table(
      columns: (auto,) * it.heads.len(), align: (x, y) => (if x == 0 { left } else { center }) + bottom, stroke: none, inset: (x: 2.6pt, y: 2.6pt),
      table.hline(stroke: .9pt),
      table.header(
        [], [], group(2, [Survival, points]), group(4, [Violations, %]), group(2, [Endings, points]), group(3, [Survival by promise, points]),
        ..head([Variant], [Baseline\ survival], [Fast], [Slow], [Major,\ fast], [Major,\ slow], [Incur-\ sions], [All\ lesser], [Collapse,\ timely], [Renounce,\ war help], [Empty], [Under-\ rated], [Empty,\ learned]),
      ),
      table.hline(stroke: .5pt),
      ..it.rows.map(row => (..if row.first().starts-with("All") { (table.hline(stroke: .3pt),) }, ..row)).flatten(),
      table.hline(stroke: .9pt),
    )
  },
  kind: table, placement: auto,
  caption: [Changes from Ukraine alone under other assumptions. The baseline is one-year survival with monitoring only. _Fast_ partners have the default speed, and _slow_ ones take a week but keep their reliability. The columns on endings give collapses with only the timely response, and renunciations with only help in an open war. In the last column, Russia learns a reputation.
    A variant has #n("variants.pairs") paired runs, with Monte Carlo margins of about a point for survival and up to seven for violations. The last rows have at least #n("joint-empty.sets") sets of assumptions, and wider margins; except in the columns for fast and slow partners, speed varies too.],
) <tab-variants>

*What holds.* #claim("robust-survival") #claim("robust-violence") #claim("robust-endings") #claim("robust-belief")

*What does not.* #claim("fragile-sizes") #claim("fragile-belief") #claim("fragile-speed")
Nor does learning always erode an empty promise within a year. It does so only slightly with all assumptions varied, and not at all without a cutoff, where an incident closes before Russia gives up waiting.

#if there("all-assumptions") [*A gain is not assured.* #claim("whole-shares") #claim("deterrence-varied") #claim("screened")]

*Other checks.* #claim("separate") Separate partners thus matter little for these results, and a model with one defender would probably share them. #if there("learning") [#claim("learning") #claim("learning-change")] The supplement varies single assumptions, and has a global sensitivity analysis.
