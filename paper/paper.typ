#import "lib.typ": *

#set document(title: data.plan.title, author: data.plan.authors, keywords: data.plan.keywords + ("model version " + str(data.model),), date: none)
#set page(paper: "a4", margin: (x: 2.3cm, top: 2.2cm, bottom: 2.2cm), numbering: "1", footer: context {
  set text(size: 8.5pt, fill: quiet)
  align(center, counter(page).display("1"))
})
#set text(font: "Libertinus Serif", size: 10pt, lang: "en", region: "gb")
#set par(justify: true, leading: .62em, first-line-indent: 1.2em, spacing: .62em)
#set heading(numbering: "1.1")
#show heading: it => { set text(hyphenate: false); set par(justify: false); it }
#show heading.where(level: 1): it => block(above: 1.7em, below: .8em, text(size: 13pt, weight: "semibold", it))
#show heading.where(level: 2): it => block(above: 1.3em, below: .65em, text(size: 11pt, weight: "semibold", style: "italic", it))
#set math.equation(numbering: "(1)")
#show math.equation.where(block: true): set block(spacing: 1em)
#show figure: set block(above: 1.2em, below: 1.2em)
#show figure.where(kind: table): set figure.caption(position: top)
#show figure.caption: it => block(width: 100%, align(left, text(size: 9pt)[
  #strong[#it.supplement #context it.counter.display(it.numbering).] #it.body]))
#show link: set text(fill: accent)
// BibTeX's "and others".
#show regex(",? (&|and) others\\.?"): " et al."
#show raw: set text(font: "DejaVu Sans Mono", size: .82em)
#show raw.where(block: true): it => block(width: 100%, fill: luma(246), inset: 7pt, radius: 2pt, it)

#block(width: 100%, below: 1.4em, {
  set par(justify: false, first-line-indent: 0pt)
  set align(center)
  text(size: 17pt, weight: "semibold", data.plan.title)
  v(.8em, weak: true)
  parbreak()
  text(size: 11.5pt, style: "italic", data.plan.subtitle)
  parbreak()
  v(.9em, weak: true)
  text(size: 10.5pt, data.plan.authors.join(", "))
  parbreak()
  v(.5em, weak: true)
  text(size: 9pt, fill: quiet)[Working paper. Generated from stored results by #raw("ceasefire paper") with model version #data.model.]
})

#if data.reduced or data.unsupported.len() > 0 [
  #block(width: 100%, inset: 7pt, stroke: .6pt + warning, radius: 2pt, below: 1.2em, text(size: 9pt, fill: warning)[
    #set par(first-line-indent: 0pt)
    *Draft.* #if data.reduced [Some results below have fewer runs than the full paper requires.]
    #if data.unsupported.len() > 0 [#str(data.unsupported.len()) of #str(data.claims.len()) claims are not supported by their numbers; they are
      underlined and marked in the margin.]
  ])
]

#include "sections/abstract.typ"
#include "sections/question.typ"
#include "sections/literature.typ"
#include "sections/model.typ"
#include "sections/findings.typ"
#include "sections/robustness.typ"
#include "sections/validation.typ"
#include "sections/discussion.typ"

#[
  #set par(first-line-indent: 0pt, justify: false, leading: .55em, spacing: .55em)
  #set text(size: 8.2pt)
  #bibliography("references.bib", style: "american-psychological-association", title: "References")
]

#include "sections/parameters.typ"
#include "sections/clauses.typ"
