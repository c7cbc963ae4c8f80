#import "../lib.typ": *

= Limits <sec-limits>

*One unmeasured setting shares out the gain.* How much of Ukraine's local action counts against an expanded attack decides what is left for the partners to add. That
Ukraine only returns fire and retaliates with monitoring only is assumed too.

*The #data.interval is too narrow.* It holds every assumption fixed, among them how reliable commitments are and what forces can halt. The second is judgement and a
main driver of the results (@sec-robustness); small forces have rarely deterred @reiter2021 @musgrave2023. The ends of the interval are themselves estimates from few runs per parameter set. They are
least certain for small differences and rare events, and a low end just above zero does not exclude a gain of nearly nothing.

*When an attack ends the cease-fire is assumed.* The #p("endings.collapse_hours") (range #prange("endings.collapse_hours")) were set so that the last tier can arrive. They move the
partners' contribution much: the longer an attack must run, the more attacks Ukraine halts by itself, and the less partners add.

*Results over five years and more are the least certain.* The backing of a conditional United States is assumed to lapse as Ukraine's confirmed breaches add up, and that decides
much of them. Motives are the same in every cease-fire of a parameter set unless a result says otherwise, which probably makes them too dark. The economy, mobilisation, nuclear signals and new
weapons are left out.

*The evidence is thin.* The model is checked against few cease-fires, nearly all of which had lasted a month, and the comparison with armed forces was no blind test. What is said of
cease-fires signed in bad faith rests on an assumed worth of war. Three sizes were chosen with results in view: what an incursion keeps of the worth of fire, the limit of the
record, on which the tiring of allies rests, and what American backing is worth to Ukraine. Russia's red lines in the talks are assumed, not found.

*The parties are simple.* Nobody probes a promise in order to learn, nobody plans a pause in order to regroup, and states have no publics. Russia overrates the chance that a
breach is confirmed. The length of the line changes the violations recorded, and by default not the opportunities to attack.

*War spreads only through those who respond.* With monitoring only, the model therefore has no risk of direct war, whatever follows the end of a cease-fire.

*The text of the plan is not public.* Several of its clauses are known from press reports, which differ. The American guarantee was unsigned when this paper was written.

The model compares frameworks under stated assumptions. It is not for predicting what a government will do, for choosing targets, forces or rules of engagement, or for arguing that a
commitment is safe. Its subject is a war in which people die. "Violence" here is a share of open war along the line, not a count of the dead.

= Data and replication <sec-replication>

Every number, table and figure in this paper is computed from stored simulations, and every finding is worded by its numbers. From the replication archive,
#raw("ceasefire paper") rebuilds the paper byte for byte, and #raw("ceasefire trace NAME") leads from a number to its runs and calculates it again. The supplement lists all numbers
(#raw("numbers.json")) and tables (#raw("tables/")), among them the studies with their seeds and checksums and the conditions of all claims.
