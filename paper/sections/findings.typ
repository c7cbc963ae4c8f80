#import "../lib.typ": *

= Findings <sec-findings>

#let change = [_What would change it._]

== #claim("holds-title")

#claim("holds-likely") #claim("holds") #claim("holds-ends") #claim("holds-term") @tab-headline has all types of violator.

#change #claim("holds-change")

#tabled("headline", [The plan beside monitors alone (observe-only) and Ukraine acting alone, by type of violator, at the default parameters. #how("frameworks")]) <tab-headline>

== #claim("month-title")

#claim("month")

#change #claim("month-change")

== #claim("reliability-title")

#claim("reliability") #claim("reliability-effect") #claim("reliability-likely")

#change #claim("reliability-change")

#fig("reliability", [Cease-fires that hold a year (left) and expanded attacks a year (right) against the reliability of partners, by type of
  violator. Dotted: monitors alone. #how("reliability")])

== #claim("price-title")

#claim("price-likely") #claim("price") #claim("price-term")

#change #claim("price-change")

== #claim("deadlines-title")

#claim("deadlines") #claim("deadlines-why")

#change #claim("deadlines-change")

#fig("deadlines", [Deadlines missed, by reliability and by how verification works. _Quick_: findings take as long as at the lower end of the range,
  #prange("verification.delay_hours") hours; _conclusive_: every attempt succeeds. #how("deadlines")])

== #claim("others-title")

#claim("others-likely") #claim("others") #claim("others-price") @tab-united-states has other readings of the part of the United States.

#change #claim("others-change")

#tabled("united-states", columns: (1fr, auto, auto, auto, auto), [What the United States change: best guesses with likely ranges. Changes are against the first row.], size: 8.2pt) <tab-united-states>

#fig("frameworks", [Cease-fires that hold a year and the risk of direct war a year, by arrangement and type of violator.
  #how("frameworks")])

== #claim("violations-title")

#claim("violations") #claim("violations-ends") #claim("violations-likely")

#change #claim("violations-change")

#fig("displacement", [How often a violator begins each kind of violation under the plan, relative to monitors alone, by type of violator.
  #how("frameworks")])

#if there("commitment") [
  == #claim("talks-title")

  Before a cease-fire come talks. In the model Russia and Ukraine bargain over packages of terms, and each compares a package with the war that
  would go on. What the package's cease-fire is worth to it is simulated with the model above @raiffa1982 @fearon1995. #claim("talks")
  #claim("talks-agreed")

  #change #claim("talks-change")

  #fig("commitment", [Left: packages with an agreed response that each party prefers to the war. Right: talks that agree at all, and that agree on a
    response. #n("commitment.runs") talks a point, #data.confidence intervals.])
]
