#import "../lib.typ": *

= Introduction

The Minsk agreements had monitors and no agreed response to a breach. They were violated within days, and Russia's full-scale
invasion ended them. The plan that Ukraine and its partners are reported to
have agreed fixes the consequences in advance @unn2026 @paris2026. A breach brings a warning and local action by Ukraine within
#hours("tier_1", "deadline"). If hostilities continue, the #count("states") states of a coalition are called upon to send forces. If the breach has become an
"expanded attack", which we call a _major attack_, a coordinated military response with the United States is called #hours("tier_3", "opens") after it began.

Does such a plan deter violations that monitoring by itself would not? How much of the gain comes from Ukraine's own action, and how much from its partners'
commitments? What risk of a wider war does it carry? No cease-fire has had such a plan, and the arrangements that come closest were not assigned by chance: peacekeepers go
where peace is hard to keep @fortna2004. We therefore use a model in which everything but the agreed response can be held equal.
