#import "../lib.typ": *

= Comparison with the evidence <sec-validation>

We calibrated #count("fitted") of the model's #count("parameters") parameters to cease-fires without an agreed response. The rate of violations and the speed at which truces fade come from the OSCE's monitors in Donbas, mostly as reported in the press @lb2018, and from
#cite(<acled2020>, form: "prose"). Fire in the first days comes from the Ukrainian military's own daily figures during three short truces of the present war. Survival at three months and a year comes from truces in civil wars without a settlement or peacekeepers,
in Fortna's data as distributed by #cite(<gelman2020>, form: "prose"). We use these because nobody enforced them, but they need not resemble a cease-fire between states, so the levels of survival deserve little weight. We have not fitted the model to interstate cease-fires. The repository lists each target in #raw("analysis/evidence/patterns.toml"). We emulate
the model's values of these targets with Gaussian processes, sample the posterior with an ensemble sampler @goodman2010, and check the procedure by simulation-based calibration @talts2018. The fitted model meets every target, but most of these parameters remain poorly identified, and none describes the partners.

#if there("validation") [
  *Patterns that were not fitted.* #claim("patterns") @tab-patterns lists the seven. An earlier version of the model
  did not match the historical effect of armed peacekeepers, and we then added mechanisms that we knew would change that result. We also consulted the
  patterns on survival before making Russia's value of a new war a hidden trait. #claim("allies") Their forces are assumed to engage only a major attack. We first counted the combat forces that partners send, which missed both targets on force from above.
  After seeing that result we changed the measure to exchanges of fire, since the record counts force that was used.

  *Past enforcers.* A language model coded breaches of lines that a third party had publicly promised to enforce (#raw("analysis/evidence/enforcer_record/")). The intervals of this record resample whole conflicts. #claim("enforcers") #claim("enforcers-lesser") #claim("enforcers-verdict")
  We fitted nothing to it. The list is incomplete, and includes fire after an attack had ended, which the model lacks. In none of its major attacks did a guarantor fire on a nuclear power's own forces. #claim("never-fire")

  #figure(
    {
      let it = data.tables.validation
      let use = it.heads.position(head => head == "use")
      let rows = it.rows.filter(row => row.at(use).starts-with("held")).map(row => (row.at(1), row.at(2), row.at(3), row.last()))
      set text(size: 8.5pt, hyphenate: false)
      set par(justify: false, leading: .5em)
      table(
        columns: (1fr, auto, auto, auto), align: left + top, stroke: none, inset: (x: 3.5pt, y: 2.8pt),
        table.hline(stroke: .9pt),
        table.header(..([Pattern], [Historical], [Model], []).map(head => text(weight: "semibold", head))),
        table.hline(stroke: .5pt),
        ..rows.flatten().map(capitalised),
        table.hline(stroke: .9pt),
      )
    },
    kind: table, placement: auto,
    caption: [Patterns that were not fitted, but were consulted. The plan is compared with armed peacekeepers, and met that pattern only after the model was revised. With _no framework_, there are no monitors either. Parameters that are not calibrated have their default values.
      #if data.tables.validation.rows.any(row => row.last() == "touched" and row.any(cell => cell.starts-with("held"))) [
        _Touched_ means that the model's interval overlaps the historical range, but its estimate lies outside.]],
  ) <tab-patterns>
]

#if "validation.others" in data.tables [
  *Other cease-fires.* We simulated the terms of truces in Kashmir, Nagorno-Karabakh, Lebanon and between Thailand and Cambodia, without
  recalibrating. #claim("others-observed")
]

#if there("signs") [*Directional tests.* We changed single settings and compared the direction of each effect with theory, both at fixed parameters and over the calibrated sets. #claim("signs") The failures concern the speed and cost of attribution, and the number of Ukrainian violations. None varies the partners' commitment, but one shows that faster verification can turn Russia from incursions to major attacks.]

*Minsk.* In the data of the Uppsala Conflict Data Program, fatal events fell further after both Minsk agreements than violations do in the model. Both followed open war, which the model omits and whose last days fell within the cease-fire, whereas simulated violence starts low and rises.
Our first recorded prediction, whose baseline is the first two weeks, therefore fails on both. Two measures that we declared after the first miss, the level relative to the third and fourth weeks and the duration, lie within the model's wide ranges. They are weak tests, and not blind.
We keep that prediction and record a second with the later baseline, without an outside timestamp (#raw("docs/prediction.md")). The model cannot test whether Minsk failed for lack of enforcement, because it assumes that enforcement deters.
