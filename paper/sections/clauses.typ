#import "../lib.typ": *

#show: block.with(above: 1.7em)
#heading(numbering: none)[Appendix B: the plan, clause by clause]

The table shows how the model represents the plan. Each value is _stated_ in a source, _inferred_ from one, or _assumed_, and the assumed ones are named below each clause. Reports differ on some clauses, for instance on whether the
clock starts with the breach or with its verification; the model can switch between these readings.

#{
  set text(size: 7.8pt, hyphenate: false)
  set par(justify: false, leading: .5em, first-line-indent: 0pt)
  let clauses = data.frameworks.at("multi-tier").clauses
  let described(clause) = {
    clause.sentence
    if clause.assumed.len() > 0 [ \ #emph[Assumed: #clause.assumed.join("; ").]]
  }
  table(
    columns: (1.8cm, 1fr, 1.9cm), stroke: none, inset: (x: 3.5pt, y: 2.2pt), align: left + top,
    table.hline(stroke: .9pt),
    table.header(..([Clause], [Content], [Basis of values]).map(head => text(weight: "semibold", head))),
    table.hline(stroke: .5pt),
    ..clauses.values().map(it => (it.heading, described(it), text(fill: quiet, it.status))).flatten(),
    table.hline(stroke: .9pt),
  )
}
