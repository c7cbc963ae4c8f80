#import "../lib.typ": *

= Introduction

The Minsk agreements provided for monitors but not for a response to breaches. They were violated within days, and Russia's full-scale
invasion ended them. For a future cease-fire, Ukraine and its partners have reportedly agreed the consequences in advance @unn2026 @paris2026. We call this
agreement _the plan_. It has three steps, or _tiers_. First, a breach brings a warning and local action by Ukraine within
#hours("tier_1", "deadline"). Second, if fighting continues, a coalition of #count("states") states is asked to send forces. Third, if the breach becomes a
_major attack_ (the plan says "expanded attack"), a joint military response with the United States follows #hours("tier_3", "opens") after the breach began.

We ask three questions. Does the plan deter violations that monitoring alone would not? How much of the gain comes from Ukraine's own forces, and how much from its
partners? And how large is the risk of a wider war? Historical data cannot answer them directly. No cease-fire has had such a plan, and similar arrangements were not
assigned at random, since peacekeepers are sent where peace is hard to keep @fortna2004. We therefore use a simulation, in which we can change the response and hold everything else constant.
