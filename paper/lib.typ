// Functions that insert computed numbers, claims, tables and figures from data.json. An unknown name stops the build.

#let data = json("data.json")
#let accent = rgb("#0072B2")
#let quiet = luma(90)
#let warning = rgb("#B03A00")

#let looked-up(kind, name) = {
  let found = data.at(kind).at(name, default: none)
  if found == none { panic("no " + kind + " called " + name) }
  found
}
// A number from optional results that are missing prints as a dash.
#let number(name) = data.numbers.at(name, default: (
  text: "–", interval: "", percent: "–", percent_interval: "", what: "", unit: "",
  less_percent: "–",
  signed_text: "–", signed_percent: "–", percent_low: "–", percent_high: "–", percent_range: "", named_range: "",
  whole: "–", less_whole: "–", signed_whole: "–", extent: "–",
))
#let unbroken(interval) = interval.replace(" ", "\u{a0}")
#let joined(value, interval) = if interval == "" { value } else [#value~#text(size: .92em, unbroken(interval))]

#let in-points(text) = text + if text in ("1", "+1", "−1", "-1") { " point" } else { " points" }

// Print a number plain (n), with its interval (ci), as a percentage (pct) or in percentage points (pts). The "less-" forms reverse the sign.
#let n(name) = number(name).text
#let ci(name) = joined(number(name).text, number(name).interval)
#let pct(name) = number(name).percent + "%"
#let pctci(name) = joined(number(name).percent + "%", number(name).percent_interval)
#let pts(name) = joined(in-points(number(name).percent), number(name).percent_interval)
#let less-pct(name) = number(name).less_percent + "%"
#let what(name) = number(name).what
// Print a difference with its sign: plain, as a percentage or in percentage points.
#let signed(name) = joined(number(name).signed_text, number(name).interval)
#let change(name) = joined(number(name).signed_percent + "%", number(name).percent_interval)
#let more(name) = joined(in-points(number(name).signed_percent), number(name).percent_interval)
#let shift(name) = joined(number(name).signed_percent, number(name).percent_interval)
// Sentences omit Monte Carlo intervals, and round to whole points.
#let signed-pct(name) = number(name).signed_percent + "%"
#let points(name) = in-points(number(name).whole)
#let less-points(name) = in-points(number(name).less_whole)
#let signed-points(name) = in-points(number(name).signed_whole)
#let signed-whole(name) = number(name).signed_whole
// Print only the interval of a share.
#let span(name) = [#number(name).percent_low to #number(name).percent_high%]
// `hundred` prints a percentage without "%". The "guess" forms print a posterior mean with its 90% interval, and `interval` only that interval.
#let hundred(name) = number(name).percent
#let ranged(value, name) = (value + " " + unbroken(number(name).percent_range)).trim()
#let guess(name) = ranged(number(name).percent, name)
#let guesspct(name) = ranged(number(name).percent + "%", name)
#let guesspts(name) = ranged(in-points(number(name).percent), name)
#let interval(name) = number(name).named_range
#let runs-from(name) = number(name).extent

#let units = (d: "days", h: "hours", "1/y": "a year")
#let p(key) = {
  let it = looked-up("parameters", key)
  if it.unit in ("", "share", "probability", "log-odds") { it.value } else [#it.value~#units.at(it.unit, default: it.unit)]
}
#let ppct(key) = looked-up("parameters", key).percent + "%"
#let pstatus(key) = looked-up("parameters", key).status
#let prange(key) = looked-up("parameters", key).range
// A value that a parameter's source gives, other than its default.
#let sourced(name) = looked-up("sourced", name)

#let fw(framework) = looked-up("frameworks", framework).title
#let hours(tier, end) = [#looked-up("frameworks", "multi-tier").at(tier).at(end)~hours]
#let count(name) = data.counts.at(name)
#let there(name) = name in data.there

// Print the sentence that a claim's numbers support. In a draft, an unsupported claim is underlined and flagged in the margin.
#let marked(body) = {
  underline(stroke: (paint: warning, thickness: .6pt, dash: "dotted"), offset: 2.2pt, body)
  box(context place(
    dx: page.width - 2.25cm - here().position().x, dy: -.7em,
    box(width: 1.9cm, text(size: 6.5pt, fill: warning, hyphenate: false)[not supported at this size]),
  ))
}
#let claim(name) = {
  let it = looked-up("claims", name)
  if it.verdict == "no results" { return }
  let scope = (
    n: n, ci: ci, pct: pct, pctci: pctci, pts: pts, less-pct: less-pct,
    signed: signed, change: change, more: more, span: span, hundred: hundred, guess: guess, guesspct: guesspct,
    guesspts: guesspts, interval: interval, runs-from: runs-from,
    shift: shift, signed-pct: signed-pct, points: points, less-points: less-points, signed-points: signed-points,
    signed-whole: signed-whole,
    p: p, ppct: ppct, prange: prange, sourced: sourced, fw: fw, hours: hours, what: what,
  )
  let body = eval(it.say, mode: "markup", scope: scope)
  if it.verdict == "not supported" { marked(body) } else { body }
}

// Whether a claim's first case applies. Prose that builds on a finding is printed only then.
#let supported(name) = looked-up("claims", name).verdict == "holds" and looked-up("claims", name).case == 1

// The abstract and the conclusion summarise these three claims.
#let robust-directions = if ("robust-survival", "robust-violence", "robust-belief").all(supported) [
  The effects on survival and violations, and those of belief and conduct, keep their average direction under the other rules, baselines and parameters that we tried, but not in every parameter set.
]

#let capitalised(cell) = cell.replace(regex("^\\p{Ll}"), letter => upper(letter.text))
// A table in booktabs style, from the rows that the build has made.
#let tab(name, columns: auto, size: 8.5pt) = {
  let it = looked-up("tables", name)
  let letters = it.align.clusters()
  let widths = if columns == auto { letters.map(l => if l == "p" { 1fr } else { auto }) } else { columns }
  set text(size: size, hyphenate: false)
  set par(justify: false, leading: .5em)
  table(
    columns: widths,
    align: letters.map(l => (if l == "r" { right } else { left }) + top),
    stroke: none, inset: (x: 5.5pt, y: 2.8pt),
    table.hline(stroke: .9pt),
    table.header(..it.heads.map(head => text(weight: "semibold", capitalised(head)))),
    table.hline(stroke: .5pt),
    ..it.rows.flatten().map(capitalised),
    table.hline(stroke: .9pt),
  )
}
#let tabled(name, caption, columns: auto, size: 8.5pt) = figure(
  tab(name, columns: columns, size: size), caption: caption, kind: table, placement: auto,
)
// A table whose columns have headings in `groups`, each a width and its words.
#let grouped(name, groups, heads, caption) = figure(
  {
    set text(size: 8pt, hyphenate: false)
    set par(justify: false, leading: .45em)
    let group((width, words)) = if words == [] { [] } else { table.cell(colspan: width, align: center, stroke: (bottom: .3pt), text(weight: "semibold", words)) }
    table(
      columns: (auto,) * heads.len(), align: (x, y) => (if x == 0 { left } else { center }) + bottom, stroke: none, inset: (x: 2.6pt, y: 2.6pt),
      table.hline(stroke: .9pt),
      table.header(..groups.map(group), ..heads.map(words => text(weight: "semibold", words))),
      table.hline(stroke: .5pt),
      ..data.tables.at(name).rows.flatten(),
      table.hline(stroke: .9pt),
    )
  },
  kind: table, placement: auto, caption: caption,
)
#let fig(name, caption, width: 100%, placement: auto) = {
  if name not in data.figures { panic("no figure called " + name) }
  figure(image("/figures/" + name + ".svg", width: width), caption: caption, placement: placement)
}
// The caption sentence that gives a study's runs and kind of interval.
#let how(study) = [#n(study + ".pairs") paired runs per point over calibrated parameter sets, with #data.confidence Monte Carlo intervals.]
