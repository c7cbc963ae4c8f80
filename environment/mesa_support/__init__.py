"""The side jobs of the Mesa model (`environment.model`).

`loop_model` and `guarded_model` are its base classes. The first advances the event loop with Mesa's `clock`, and calls
`python_agents`. The second turns changes to a model into `assignments` or `assignment_warnings`. `outcome_series`
collects data, and `own_agents` and `user_code` serve users' classes.
"""
