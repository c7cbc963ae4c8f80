"""Multi-objective search for response frameworks that improve on the plan.

The search takes its evaluation function as an argument (`objectives.Evaluate`), so it can be exact or simulated.
"""
