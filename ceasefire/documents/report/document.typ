// The PDF template of a report. Its content comes from data.json. It has no date, so that builds are reproducible.
#let report = json("data.json")

#set document(title: report.heading, date: none, author: "Ceasefire")
#set text(font: "Libertinus Serif", size: 10pt, lang: "en")
#set par(justify: false, leading: 0.62em)
#set page(
  paper: "a4",
  margin: (x: 2.1cm, top: 2.2cm, bottom: 2.3cm),
  footer: context [
    #set text(size: 8pt, fill: luma(90))
    #h(1fr) #counter(page).display("1 / 1", both: true)
  ],
)
#show raw: set text(font: "DejaVu Sans Mono", size: 7.6pt)
#show heading.where(level: 1): it => block(above: 1.7em, below: 0.8em, text(size: 13pt, it.body))
#show heading.where(level: 2): it => block(above: 1.2em, below: 0.6em, text(size: 10.5pt, it.body))

#let parts-of(parts) = for (label, lines) in parts {
  block(below: 0.65em, grid(columns: (5em, 1fr), strong(label), lines.join(linebreak())))
}
#let table-of(rows) = block(above: 1.1em, below: 1.1em, {
  set text(size: 8.8pt)
  set par(leading: 0.5em)
  table(
    columns: rows.first().len(),
    align: (x, y) => (if x == 0 { left } else { right }) + (if y == 0 { bottom } else { top }),
    stroke: none,
    inset: (x: 5pt, y: 2.6pt),
    table.hline(stroke: 0.9pt),
    table.header(..rows.first().map(strong), table.hline(stroke: 0.5pt)),
    ..rows.slice(1).flatten(),
    table.hline(stroke: 0.9pt),
  )
})
// A chart with many rows is scaled to the height of a page.
#let chart-of(section) = context {
  let chart(..size) = image(section.chart + ".svg", alt: section.alt, ..size)
  let is-tall = measure(chart(width: 14.5cm)).height > 23cm
  block(above: 1.4em, if is-tall { chart(height: 23cm) } else { chart(width: 14.5cm) })
}
#let pairs(rows) = for (label, body) in rows {
  block(below: 0.55em, par(hanging-indent: 1em)[#text(fill: luma(80))[#label:] #body])
}

#show title: it => block(below: 0.9em, { set par(leading: 0.45em); text(size: 18pt, weight: "bold", report.heading) })
#title()

#if report.warning != "" {
  block(fill: rgb("#fdf1e3"), stroke: (left: 2.5pt + rgb("#b5520b")), inset: 8pt, width: 100%, report.warning)
}

#if report.sections.len() == 0 [Too few runs are complete for an answer.]
#for (position, section) in report.sections.enumerate() {
  if position > 0 { heading(level: 1, section.question) }
  parts-of(section.above)
  section.tables.map(table-of).join()
  parts-of(section.below)
  if section.chart != "" { chart-of(section) }
  if position + 1 < report.sections.len() { pagebreak(weak: true) }
}

The numbers of each exhibit are in `tables/`, and have names in `numbers.json` and `numbers.tex`.
#if report.further.len() > 0 [Further tables: #report.further.join(", ").]

= Design
#pairs(report.design)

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
