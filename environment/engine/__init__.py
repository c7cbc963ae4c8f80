"""The machinery that runs the model quickly. A reader of the model's rules can skip it.

`compiled_scenario` and `layout` pack a scenario and a run into records. `agenda` is the event queue, `questions` calls
the agents, `live` advances one run from Python, and `compiler` compiles the event loop with Numba.
"""
