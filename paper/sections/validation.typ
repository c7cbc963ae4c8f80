#import "../lib.typ": *

= Calibration and consistency checks <sec-validation>

The calibration gives the model a plausible baseline. It does not validate the partners' effect, because no comparable plan has been observed.

*Calibration.* We fitted #count("fitted") of the model's #count("parameters") parameters to seven patterns from cease-fires without an agreed response (@tab-calibration#if there("validation") [ and @tab-patterns] in Appendix A). The rate of violations and the speed at which truces fade come from the OSCE's monitors in Donbas, mostly as reported in the press @lb2018, and from
#cite(<acled2020>, form: "prose"). Fire in the first days comes from the Ukrainian military's own figures during three short truces of the present war. Survival comes from truces in civil wars without a settlement or peacekeepers,
in Fortna's data as distributed by #cite(<gelman2020>, form: "prose"). We use these because nobody enforced or settled them, as the baseline requires. Peace between states lasts longer, and @sec-robustness repeats the results with such a baseline, although we have not refitted the model to it. We emulate
the model with Gaussian processes, sample the posterior with an ensemble sampler @goodman2010, and check the procedure by simulation-based calibration @talts2018. The model meets every target, but most parameters remain poorly identified, so the intervals over them are wide. None describes the partners.

#if there("validation") [
  *Patterns that were not fitted.* #claim("patterns") The effect of armed peacekeepers was met only after we added mechanisms that we knew would change it, and we made Russia's value of war a hidden trait with these patterns in view.
  #claim("allies") Their speed is one reason to call the default favourable. We first counted the combat forces that partners send, which missed both targets on force from above, and then changed the measure to exchanges of fire, which is what the record counts.
]

*Minsk.* In the data of the Uppsala Conflict Data Program, fatal events fell further after both Minsk agreements than violations do in the model, so our recorded predictions fail on both. Both followed open war, which the model omits. It should therefore not be used for the first weeks of a cease-fire; our results compare whole years with and without partners.
The model cannot test whether Minsk failed for lack of enforcement, because it assumes that enforcement deters.

The supplement has weaker checks against other cease-fires and past enforcers, and directional tests, some of which contradict theory.
