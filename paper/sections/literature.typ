#import "../lib.typ": *

= Previous research <sec-literature>

*Agreements that change incentives last longer.* Cease-fires with demilitarised zones, guarantees and peacekeepers outlast those
without @fortna2003 @fortna2004. Armed troops reduce violence, but observers alone do not @hultman2014. Cease-fires are more likely to fail
if the parties expect better terms from a new war, or if outsiders pressed them to stop @werner2005. A pre-agreed response should therefore do more than
monitoring, but should do least where the incentive to attack is strongest.

*Allies do not always keep their promises.* #cite(<leeds2000>, form: "prose") found that allies honour most of their commitments in war.
A later study with different definitions found a much lower rate, especially since the Second World War @berkemeier2018. Deterrence on behalf of
another state works better if the defender is both able and likely to intervene @huth1984 @johnson2015. More reliable partners should therefore make a
cease-fire more likely to last.

*Certainty deters more than severity.* Research on crime finds that the chance of being caught matters more than the size of the
punishment @nagin2013. If the same is true of states, fast and reliable verification should matter more than the list of penalties.

*Attribution is difficult.* When the perpetrator of an attack is uncertain, both false alarms and missed attacks weaken deterrence
@baliga2020. Violators prefer actions that are deniable, small or quick. States seize land by fait accompli more often than they gain it by
threats @altman2017, and they often advance in small steps @maass2021. A plan that responds to severe breaches may therefore shift violence to lesser ones.

*Forces can deter in two ways.* Deterrence by denial requires forces that can stop an attack
@snyder1961. A tripwire force instead creates a risk that fighting will escalate @schelling1966, although there is little evidence that small
forces deter in this way @reiter2021 @musgrave2023. The same risk is a cost to the state that provides the force.

*Guarantees affect negotiations.* Wars continue when a side cannot credibly promise to keep the peace after the balance of power shifts
@fearon1995 @powell2006. A guarantee solves this problem for the protected side. It also makes peace less attractive to the other
side, which loses the option of resuming the war on better terms. Theory does not say which effect is stronger.
