"""Response frameworks: the tiered rules, as data.

The built-in frameworks are the files in ``environment/data/frameworks/``; the plan is ``multi-tier.toml``. `parts`
declares their clauses, `triggers` what opens a tier, and `measures` what a tier can do. `framework` loads them,
`checks` validates them, and `text` describes them in English. `environment.events` applies them to a breach.
"""
