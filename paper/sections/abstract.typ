#import "../lib.typ": *

#block(inset: (x: 1.1cm), below: 1.2em, text(size: 9.7pt)[
  #set par(first-line-indent: 0pt)
  #align(center, strong[Abstract])
  Ukraine and its partners have reportedly agreed on a tiered military response to Russian breaches of a future cease-fire. We ask when this plan would deter. Our agent-based model is calibrated to past cease-fires, but misses both Minsk agreements, and assumes partners that act faster and use force more often than past allies.
  #claim("quote") #claim("abstract-sample") #claim("quote-half") #claim("quote-conditions") It also assumes that a major attack ends a cease-fire unless halted within #p("endings.collapse_hours"). #claim("quote-deterred") #claim("quote-speed")
  #claim("abstract-wait") #claim("quote-varied") #if there("all-assumptions") [That test mostly has slower partners, and keeps some expected help in a war.] #claim("history") #claim("quote-risk") #claim("quote-caution")

  #v(.5em)
  *Keywords:* #data.plan.keywords.join(", ")
])
