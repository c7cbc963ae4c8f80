#import "../lib.typ": *

= Previous research <sec-literature>

Cease-fires with demilitarised zones, guarantees and peacekeepers outlast those without @fortna2003 @fortna2004, and in civil wars armed troops reduce violence where observers alone do not @hultman2014.
Against this, #cite(<werner2005>, form: "prose") argue that a cease-fire fails when a party expects better terms from a new war, largely regardless of its provisions. That is a commitment problem
@fearon1995 @powell2006. The two views concern different failures, a breach that gets out of hand and a deliberate return to war, and our model contains both.

Deterrence theory offers a remedy for each. Deterrence by denial requires forces that can stop an attack, while deterrence by punishment raises its cost @snyder1961, for example through a risk of escalation @schelling1966.
There is little evidence that small tripwire forces deter @reiter2021 @musgrave2023. Either remedy works better if the defender is able and likely to intervene @huth1984 @johnson2015, and allies do not always do so.
#cite(<leeds2000>, form: "prose") found that they honour most commitments in war, but a later study found a much lower rate, especially since the Second World War @berkemeier2018.
#cite(<charap2025>, form: "prose") consider a promise to fight for Ukraine not credible. They propose _snapback_ instead: sanctions, money and arms that a new attack would activate by law, beside a stronger Ukrainian army.

A threat deters only as far as it is believed, and scholars disagree about where that belief comes from. #cite(<press2005>, form: "prose") finds that leaders in a crisis judge a threat by power and interests, and hardly by past conduct.
#cite(<weisiger2015>, form: "prose") find that past conduct predicts later challenges, and that its effect extends beyond the circumstances of the original dispute. Our Russia is of the second kind, and we also simulate the first.

Neither remedy need reach small violations. Certainty of punishment deters crime more than its severity does @nagin2013, and doubt about the perpetrator weakens deterrence between states @baliga2020.
States seize land by fait accompli more often than they gain it by threats @altman2017, and they often advance in small steps @maass2021. A plan that responds to severe breaches may therefore leave lesser ones
untouched, or shift violence towards them.

Our model shares parts with other agent-based models of conflict. In the model of civil violence of #cite(<epstein2002>, form: "prose"), citizens weigh their grievance against the risk of arrest, but the police never decline to act.
#cite(<walbert2018>, form: "prose") place states in historical networks of defence agreements, where they weigh the costs and benefits of war. #cite(<masad2016>, form: "prose") has pairs of states play a crisis game under rival decision rules, and third states enter
as the support that each side expects. We follow a single agreement in time, and make its enforcement a choice. The #count("states") coalition states
and the United States each decide, so a response can be partial, and its probability depends on US backing, on fatigue and on what the others do. Questions about who takes part need these agents, but our main directions do not need their separate decisions (@sec-robustness).
