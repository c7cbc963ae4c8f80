"""The side jobs of the Mesa model (`environment.model`).

`loop_model` and `guarded_model` are its base classes. The first advances the event loop with Mesa's `clock`, and calls
`python_agents`. The second turns changes to a model into `assignments`, or refuses them (`assignment_checks`).
`outcome_series` collects data, and `own_agents`, `user_code` and `model_warnings` serve users' classes.
"""
