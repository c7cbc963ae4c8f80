#import "../lib.typ": *

= Findings <sec-findings>

#let lead(body) = strong(body)
#let change = [_What would change it._]

== Is the gain not Ukraine’s own doing?

#lead[#claim("earns-lead")] #claim("earns") #claim("holds") @tab-who-earns sets them side by side.

#tabled("who-earns", [Who earns the gain: cease-fires of a hundred that last a year. #how("frameworks")]) <tab-who-earns>

#change #claim("earns-change") #claim("holds-change") #claim("holds-term")

== What is the price?

#lead[#claim("price-lead")] #claim("price") #claim("price-term")

#change #claim("price-change")

#fig("frameworks", [Cease-fires that hold a year and the risk of direct war a year, by arrangement and type of violator.
  #how("frameworks")])

== What if partners do not keep their word?

#lead[#claim("reliability-lead")] #claim("reliability") #claim("reliability-effect")

#fig("reliability", [Cease-fires that hold a year (left) and expanded attacks a year (right) against the reliability of partners, by type of
  violator. #how("reliability")])

#if there("commitment") [
  Before a cease-fire come talks. In the model Russia and Ukraine bargain over packages of terms, and each compares a package with the war that
  would go on. What the package's cease-fire is worth to it is simulated with the model above @raiffa1982 @fearon1995. #claim("talks")

  #fig("commitment", [Left: packages with an agreed response that each party prefers to the war; they include those with Western forces, which
    Russia refuses. Right: talks that agree at all, and that agree on a response. #n("commitment.runs") talks a point, #data.confidence intervals.])
]

#change #claim("reliability-change")

== What do the United States change?

#lead[#claim("us-lead")] #claim("us") @tab-united-states has the other readings.

#change #claim("us-change")

#tabled("united-states", columns: (1fr, auto, auto, auto, auto), [What the United States change: best guesses with likely ranges. Changes are against the first row.], size: 8.2pt) <tab-united-states>

== What tires the allies?

#lead[#claim("allies-lead")] #claim("allies")

#change #claim("allies-change")

== What if Russia signs without meaning it?

#lead[#claim("month-lead")] #claim("month")

#change #claim("month-change")

== Is a cease-fire that holds quiet?

#lead[#claim("quiet-lead")] #claim("quiet") #claim("deadlines-why")

#change #claim("violations-ends") #claim("quiet-change")

#fig("displacement", [How often a violator begins each kind of violation under the plan, relative to monitors alone, by type of violator.
  #how("frameworks")])

#fig("deadlines", [Deadlines missed, by reliability and by how verification works. _Quick_: findings take as long as at the lower end of the range,
  #prange("verification.delay_hours") hours; _conclusive_: every attempt succeeds. #how("deadlines")])
