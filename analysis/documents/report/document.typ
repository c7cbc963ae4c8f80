// The PDF template of a report. Its content comes from data.json. It has no date, so that builds are reproducible.
#let report = json("data.json")

#set document(title: report.title, date: none, author: "Ceasefire")
#set text(font: "Libertinus Serif", size: 10pt, lang: "en")
#set par(justify: false, leading: 0.62em)
#set page(
  paper: "a4",
  margin: (x: 2.1cm, top: 2.2cm, bottom: 2.3cm),
  footer: context [
    #set text(size: 8pt, fill: luma(90))
    #report.title #h(1fr) #counter(page).display("1 / 1", both: true)
  ],
)
#show raw: set text(font: "DejaVu Sans Mono", size: 7.6pt)
#show heading.where(level: 1): it => block(above: 1.7em, below: 0.8em, text(size: 13pt, it.body))
#show heading.where(level: 2): it => block(above: 1.2em, below: 0.6em, text(size: 10.5pt, it.body))
#show figure.caption: it => block(width: 100%, align(left, text(size: 8.5pt)[*#it.supplement #context it.counter.display(it.numbering).* #it.body]))
#show figure: set figure.caption(position: top)
#show figure.where(kind: image): set figure.caption(position: bottom)
#set figure(gap: 0.7em)

#let block-of(part, commands) = {
  let side(x) = if part.align.at(x) == "l" { left } else { right }
  let last = part.heads.len() - 1
  let head(x, lines) = table.cell(align: side(x) + bottom, strong(lines.filter(line => line != "").join(linebreak(), default: "")))
  block(breakable: part.rows.len() > 24, table(
    columns: part.widths.enumerate().map(((x, room)) => if room == 0 { auto } else if x == last { 1fr } else { room * 1pt }),
    align: (x, _) => side(x),
    stroke: none,
    inset: (x: 4pt, y: 2.4pt),
    table.hline(stroke: 0.9pt),
    table.header(..part.heads.enumerate().map(((x, lines)) => head(x, lines)), table.hline(stroke: 0.5pt)),
    ..part.rows.map(row => row.enumerate().map(((x, cell)) => if commands and x == last { raw(cell) } else [#cell])).flatten(),
    table.hline(stroke: 0.9pt),
  ))
}
#let table-of(entry) = {
  show figure: set block(breakable: true)
  show figure.caption: set block(sticky: true)
  figure(
    kind: table,
    caption: [#strong(entry.title + ".") #entry.note],
    {
      set text(size: 8.8pt)
      set par(leading: 0.5em)
      align(left, for part in entry.blocks { block-of(part, entry.name in ("failures", "single-runs")) })
    },
  )
  v(0.6em)
}
#let figure-of(entry) = {
  figure(
    image(entry.name + ".svg", width: if entry.name in ("estimates", "effect", "map") { 82% } else { 100% }, alt: entry.title + ". " + entry.alt),
    caption: [#strong(entry.title + ".") #entry.caption],
  )
  v(0.6em)
}
#let pairs(rows) = for (label, body) in rows {
  block(below: 0.55em, par(hanging-indent: 1em)[#text(fill: luma(80))[#label:] #body])
}

#show title: it => block(below: 0.9em, { set par(leading: 0.45em); text(size: 18pt, weight: "bold", report.title) })
#title()
#block(below: 1.2em, text(size: 11.5pt, fill: luma(60), report.question))

#if report.warning != "" {
  block(fill: rgb("#fdf1e3"), stroke: (left: 2.5pt + rgb("#b5520b")), inset: 8pt, width: 100%, report.warning)
}

= Results
#report.lead

#let main = if report.tables.any(entry => entry.name == "change") { "change" } else { "estimates" }
#for entry in report.tables { if entry.name == main { table-of(entry) } }
#for entry in report.figures.slice(0, calc.min(1, report.figures.len())) { figure-of(entry) }
#for entry in report.tables { if entry.name not in (main, "design", "failures", "single-runs") { table-of(entry) } }
#for entry in report.figures.slice(calc.min(1, report.figures.len())) { figure-of(entry) }
#for entry in report.tables { if entry.name in ("failures", "single-runs") { table-of(entry) } }

Every number in these tables has a name in `numbers.json` and `numbers.tex`. `ceasefire trace NAME` lists the runs behind the
number and recalculates it.

= Design
#pairs(report.design)
#v(0.6em)
#for entry in report.tables { if entry.name == "design" { table-of(entry) } }

#if report.frameworks.len() > 0 [
  = #if report.frameworks.len() > 1 [Frameworks] else [The framework], clause by clause
  #for (name, headline, clauses) in report.frameworks {
    heading(level: 2, name + ": " + headline)
    for (id, sentence) in clauses {
      enum.item[#sentence #text(size: 8pt, fill: luma(80), "[" + id + "]")]
    }
  }
]

= Assumptions and limits
#for text in report.assumed { list.item(text) }
The model is not for #report.not_for.slice(0, -1).join(", "), or #report.not_for.last().

= Provenance
#pairs(report.provenance)

= How to reproduce this report
#for (what, command) in report.again {
  block(below: 0.4em)[#what:]
  block(fill: luma(244), inset: 6pt, width: 100%, below: 0.9em, raw(command))
}

= References
#for text in report.references { list.item(text) }
