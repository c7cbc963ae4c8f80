#import "../lib.typ": *

= Findings <sec-findings>

#let lead(body) = strong(body)
#let change = [_What would change it._]

== How much of the gain is Ukraine’s own?

#lead[#claim("earns-lead")] #claim("earns") #claim("holds") @tab-who-earns sets them side by side.

#tabled("who-earns", [One-year survival by Russia’s incentive to attack: means and #(data.interval)s over calibrated parameter sets, from
  #n("frameworks.pairs") paired runs. An interval is omitted where the sets differ by less than the noise of their runs. Differences are taken before rounding.]) <tab-who-earns>

#change #claim("earns-change") #claim("holds-change") #claim("holds-term")

== What is the risk of direct war?

#lead[#claim("price-lead")] #claim("price") #claim("price-term")

#change #claim("price-change")

#fig("frameworks", [One-year survival and the risk of direct war per year, by framework and Russia’s incentive to attack.
  #how("frameworks")])

== What if partners do not keep their word?

#lead[#claim("reliability-lead")] #claim("reliability") #claim("reliability-effect")

#fig("reliability", [One-year survival (left) and major attacks per year (right) against the reliability of partners, by Russia’s
  incentive to attack. #how("reliability")])

#change #claim("reliability-change")

== What does the United States change?

#lead[#claim("us-lead")] #claim("us") @tab-united-states has the other readings.

#change #claim("us-change")

#tabled("united-states", columns: (1fr, auto, auto, auto, auto), [The role of the United States: means and #(data.interval)s over calibrated parameter sets. Changes are against the first row. Intervals are omitted as in @tab-who-earns.], size: 8.2pt) <tab-united-states>

== What tires the allies?

#lead[#claim("allies-lead")] #claim("allies")

#change #claim("allies-change")

== What if Russia signs in bad faith?

#lead[#claim("month-lead")] #claim("month")

#change #claim("month-change")

== Is a cease-fire that lasts also quiet?

#lead[#claim("quiet-lead")] #claim("quiet") #claim("deadlines-why")

#change #claim("violations-ends") #claim("quiet-change")

#fig("displacement", [How often Russia begins each kind of violation under the plan, relative to monitoring only, by its incentive to attack.
  #how("frameworks")])

#fig("deadlines", [Deadlines missed, by reliability and by how verification works. _Quick_: findings take as long as at the lower end of the range,
  #prange("verification.delay_hours") hours; _conclusive_: every attempt succeeds. Means of #n("deadlines.pairs") runs per bar over calibrated parameter sets.])

#if there("commitment") [
  == Would the parties agree? Talks at fixed parameters

  Before a cease-fire come talks. In the model Russia and Ukraine bargain over packages of terms, and each compares a package with the war that
  would go on. What the package's cease-fire is worth to it is simulated with the model above @raiffa1982 @fearon1995, at fixed
  parameters. #claim("talks")

  #fig("commitment", [Left: packages with an agreed response that each party prefers to the war; they include those with Western forces, which
    Russia refuses. Right: talks that agree at all, and that agree on a response. #n("commitment.runs") talks per point at fixed parameters, with #data.confidence Monte Carlo intervals.])
]
