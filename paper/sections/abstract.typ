#import "../lib.typ": *

#block(inset: (x: 1.1cm), below: 1.2em, text(size: 9.7pt)[
  #set par(first-line-indent: 0pt)
  #align(center, strong[Abstract])
  Ukraine and its partners have reportedly agreed how to respond if Russia breaches a future cease-fire: a warning and local action within
  a day, coalition forces if fighting continues, and a joint response with the United States after three days if the breach has become a major attack. We ask whether this plan
  would help a cease-fire last, using an agent-based model of Russia, Ukraine, #count("states") coalition states
  and the United States. #claim("answer") #claim("answer-holds") #claim("answer-price") #claim("answer-reliability") #claim("answer-history") #claim("answer-likely")
  #claim("answer-whole") #claim("whole-lead") These results compare options under stated assumptions and are not forecasts.

  #v(.5em)
  *Keywords:* #data.plan.keywords.join(", ")
])
