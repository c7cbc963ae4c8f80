#import "../lib.typ": *

#block(inset: (x: 1.1cm), below: 1.2em, text(size: 9.7pt)[
  #set par(first-line-indent: 0pt)
  #align(center, strong[Abstract])
  Ukraine and its partners have reportedly agreed on a tiered military response to Russian breaches of a future cease-fire. We use an agent-based model to ask what this plan would deter.
  #claim("abstract-attacks")
  A cease-fire can collapse in a major attack that nobody halts, or a government can renounce it and return to open war. #claim("argument") Which ending each part affects follows largely from the rules that we give Russia; the simulation adds the sizes.
  #claim("quote") #claim("abstract-sample") #claim("quote-conditions") #claim("abstract-history") The commitment also carries a risk of direct war between Russia and the partners.
  The model is calibrated to past cease-fires, but misses the Minsk agreements, and the partners' behaviour is assumed. #claim("quote-caution")

  #v(.5em)
  *Keywords:* #data.plan.keywords.join(", ")
])
