#import "../lib.typ": *

= Limits

*The model compares; it does not forecast.* Only ratios of gains to costs matter for choice, and the evidence does not fix them.

*Cease-fires that have taken hold.* The evidence is of truces that had lasted a month. What is said of those that are not meant rests on an assumed worth of war.

*Forces help by what they can halt, and that is assumed.* Small forces rarely deterred as tripwires @reiter2021 @musgrave2023.

*Ukraine's own action is assumed.* With monitors alone it returns fire and may retaliate, but does not act to halt a violation. If it
would in any case, the plan adds only what the partners add.

*War spreads only through those who respond.* Monitors alone therefore carry no risk of direct war in the model, whatever follows the end of a cease-fire.

*The violator is a single mind.* It does not learn to exploit a loophole over months, and no domestic politics constrains it.

*Much is left out:* the economy, mobilisation, nuclear signals, changes in technology, and politics inside the guarantor states beyond will and
fatigue. Over the term of a guarantee these omissions weigh more than over a year.

*Sources.* The text of the plan is not public. Several of its clauses are known from press reports, which differ. The American guarantee was
unsigned when this paper was written.

The model is not for predicting what a government will do, for choosing targets, forces or rules of engagement, or for arguing that a commitment is safe. Its
subject is a war in which people die. "Violence" here is a share of open war along the line, not a count of the dead.

= Data and replication <sec-replication>

Every number, table and figure in this paper is computed from stored simulations, and every sentence about a result is chosen by its numbers. The
replication archive holds the simulations. From it, #raw("ceasefire paper") rebuilds this paper byte for byte, and
#raw("ceasefire trace NAME") leads from a number to its runs and calculates it again. The supplement lists all numbers
(#raw("numbers.json")), all tables (#raw("tables/")) and the conditions of all claims (#raw("tables/claims.csv")).

#tabled("studies", [The simulations behind this paper. Digest: the beginning of the checksum of the stored runs.], size: 8pt) <tab-studies>
