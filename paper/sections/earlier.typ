#import "../lib.typ": *

= Earlier findings, and which stand <sec-earlier>

In an earlier version of the model a response was feared but never carried out once war had ended the cease-fire, the violator did not look ahead,
strikes and an attack excluded each other at an opening, and Ukraine's local action did nothing against an attack. @tab-earlier puts what that version found beside what this one finds. #claim("earlier")

#tabled("earlier", columns: (1fr, auto, auto, auto), [Findings of the earlier version, and the same numbers now. Brackets are #data.confidence intervals; two
  values are the two ends of the assumption on which a finding turns.], size: 8.2pt) <tab-earlier>
