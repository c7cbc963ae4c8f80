#import "../lib.typ": *

#block(inset: (x: 1.1cm), below: 1.2em, text(size: 9.7pt)[
  #set par(first-line-indent: 0pt)
  #align(center, strong[Abstract])
  Ukraine and its partners are reported to have agreed in advance how they would respond to a breach of a future cease-fire: a warning within
  a day, coalition forces if hostilities continue, and a military response with the United States after three days. Does such a plan
  deter? We compare it with monitoring only in an agent-based model of the parties, #count("states") coalition states
  and the United States. #claim("answer") #claim("answer-holds") #claim("answer-price") #claim("answer-likely")
  #claim("answer-whole") #claim("whole-lead") Russia's incentive to attack is unknown, so no result here is a forecast.

  #v(.5em)
  *Keywords:* #data.plan.keywords.join(", ")
])
