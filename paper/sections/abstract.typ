#import "../lib.typ": *

#block(inset: (x: 1.1cm), below: 1.2em, text(size: 9.7pt)[
  #set par(first-line-indent: 0pt)
  #align(center, strong[Abstract])
  Ukraine and its partners have reportedly agreed on a tiered military response to Russian breaches of a future cease-fire. We use an agent-based model to ask what this plan would deter, and on which assumptions the answer depends.
  #claim("quote") #claim("quote-conditions") #claim("violence") #claim("belief-message") #claim("belief-brief") #claim("abstract-varied") #claim("abstract-history") #claim("month-lead") #claim("abstract-risk")
  The directions of these effects follow largely from the rules that we give Russia, and their sizes from assumed values.
  Survival is calibrated to truces in civil wars, and the model misses the fall in violence after the Minsk agreements. #claim("quote-caution")

  #v(.5em)
  *Keywords:* #data.plan.keywords.join(", ")
])
