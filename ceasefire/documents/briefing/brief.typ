// The PDF of a briefing. Everything in it comes from data.json; nothing is fetched and no date is taken.
#let briefing = json("data.json")
#set document(title: briefing.title + ": a briefing", date: none, author: "Ceasefire")
#set text(font: "Libertinus Serif", size: 8.7pt, lang: "en")
#set par(justify: false, leading: 0.56em, spacing: 0.75em)
#set page(
  paper: "a4",
  margin: (x: 1.6cm, top: 1.3cm, bottom: 1.6cm),
  footer: context [
    #set text(size: 8pt, fill: luma(90))
    #briefing.title: a briefing #h(1fr) #counter(page).display("1 / 1", both: true)
  ],
)
#show heading.where(level: 1): it => block(above: 1.2em, below: 0.5em, text(size: 12pt, it.body))
#let drawn(key) = if key in briefing.figures {
  let each = briefing.figures.at(key)
  block(above: 0.5em, below: 0.5em, image(key + ".svg", width: 100%, alt: each.title + ". " + each.alt))
}
#let pairs(rows) = for (label, body) in rows {
  block(above: 0.45em, below: 0.45em, par(hanging-indent: 1em)[#text(fill: luma(80))[#label:] #body])
}

#let numbers(part) = {
  set text(size: 8.5pt)
  set par(leading: 0.45em)
  table(
    columns: (1.6fr,) + (1fr,) * (part.heads.len() - 1),
    stroke: none,
    inset: (x: 3pt, y: 2.4pt),
    table.hline(stroke: 0.9pt),
    table.header(..part.heads.map(head => strong(head))),
    table.hline(stroke: 0.5pt),
    ..part.rows.flatten(),
    table.hline(stroke: 0.9pt),
  )
}

#show title: it => block(below: 0.5em, text(size: 17pt, weight: "bold", briefing.title))
#title()
#block(below: 0.9em, text(size: 11pt, fill: luma(60), briefing.summary))
#if briefing.precomputed != "" { par(text(fill: luma(80), briefing.precomputed)) }
#for body in briefing.lead { list.item(body) }
#numbers(briefing.best)
#heading(level: 1, briefing.types.title)
#text(size: 8.5pt, fill: luma(80), briefing.reading)
#numbers(briefing.types)
#if "reliability" in briefing.figures {
  block(breakable: false, {
    drawn("reliability")
    text(size: 8.5pt, fill: luma(80), briefing.curve)
  })
}

#for (place, answer) in briefing.answers.enumerate() {
  block(above: 1.2em, breakable: false, {
    heading(level: 1, str(place + 1) + ". " + answer.question)
    par(strong(answer.answer))
    if answer.facts.len() > 0 { par(answer.facts.join(" ")) }
  })
  pairs((("Assumes that", answer.condition), ("Robustness", answer.depends), ("What would change it", answer.change)))
}
#if briefing.loopholes.len() > 0 {
  block(above: 1.2em, breakable: false, {
    heading(level: 1, "Which loopholes are left?")
    par(briefing.solved)
    for body in briefing.loopholes { list.item(body) }
  })
}
#for part in briefing.parts {
  heading(level: 1, part.title)
  for body in part.texts { par(body) }
  numbers(part)
}
#heading(level: 1, "How to read this")
#set text(size: 8.5pt)
#par(briefing.notes.join(" "))
