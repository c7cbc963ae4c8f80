#import "../lib.typ": *

#block(inset: (x: 1.1cm), below: 1.2em, text(size: 9.7pt)[
  #set par(first-line-indent: 0pt)
  #align(center, strong[Abstract])
  Ukraine and its partners have reportedly agreed on a tiered military response to Russian breaches of a future cease-fire. We ask when this plan would deter. Our agent-based model is calibrated to past cease-fires, but the partners' behaviour is assumed.
  #claim("quote") #claim("abstract-sample") #claim("quote-half") #claim("quote-conditions") #claim("quote-deterred") #claim("quote-speed")
  How much speed matters rests on Russia disregarding forces that take over #p("beliefs.waits_hours"). #claim("quote-varied") #claim("quote-risk") #claim("quote-caution")

  #v(.5em)
  *Keywords:* #data.plan.keywords.join(", ")
])
