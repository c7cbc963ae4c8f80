#import "../lib.typ": *

= What is known, and what it predicts <sec-literature>

*Agreements that change incentives last longer.* Cease-fires with demilitarised zones, guarantees and peacekeepers outlast those
without @fortna2003 @fortna2004. Armed troops reduce violence; observers by themselves do not @hultman2014. Incentives have
limits, though: where the parties expect better terms from a new war, and where outsiders pressed them to stop, cease-fires are
likelier to fail @werner2005. A response that is agreed beforehand should thus do more than monitoring, and least where the temptation is
greatest.

*Promises are kept often, not always.* Leeds, Long and Mitchell found that allies honour most of their commitments in war
@leeds2000. A later count with other definitions found far fewer, and fewest since the Second World War @berkemeier2018. Extended
deterrence works better where the defender is both able and likely to intervene @huth1984 @johnson2015. So the chance that the
cease-fire lasts should rise with reliability.

*Certainty deters more than severity.* In research on crime, the certainty of being caught deters more than the severity of the
punishment that follows @nagin2013. If this carries over, much depends on how surely and how soon a breach is verified, and little on the list of
punishments.

*Attribution is difficult.* Where the perpetrator of an attack is in doubt, deterrence suffers from false alarms as well as from silence
@baliga2020. Violators seek out what is deniable, small or quickly done: they take land by fait accompli more often than by
threat @altman2017, and slice by slice @maass2021. A plan that responds to severe breaches may therefore move violence to lesser ones.

*Forces deter by what they can do, or by the war they could start.* Deterrence by denial needs forces that can stop an attack
@snyder1961. A tripwire works by the risk that fighting gets out of hand @schelling1966, and there is little evidence that small
forces achieve it @reiter2021 @musgrave2023. That risk is also a cost, because a state that responds with force may be drawn into war.

*Guarantees change the bargain.* Wars continue where no side can commit itself to keep the peace once the balance has shifted
@fearon1995 @powell2006. A guarantee solves the problem for the side that it protects. The same guarantee takes from the other
side the option to resume the war on better terms. Which effect prevails is an open question.
