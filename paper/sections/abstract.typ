#import "../lib.typ": *

#block(inset: (x: 1.1cm), below: 1.2em, text(size: 9.7pt)[
  #set par(first-line-indent: 0pt)
  #align(center, strong[Abstract])
  Ukraine and its partners have reportedly agreed on a tiered military response to Russian breaches of a future cease-fire. We know of no precedent, so we build theory with an agent-based model.
  #claim("abstract-routes") #claim("abstract-violence") #robust-directions
  Sizes are only illustrations. #claim("quote") #claim("quote-conditions") #claim("abstract-cases") #claim("abstract-range") #claim("abstract-talks") #claim("abstract-risk")
  Most inputs are assumed and unreviewed, and the baseline, fitted to truces in civil wars, misses the fall in violence after the Minsk agreements. The results are hypotheses, not a forecast.

  #v(.5em)
  *Keywords:* #data.plan.keywords.join(", ")
])
