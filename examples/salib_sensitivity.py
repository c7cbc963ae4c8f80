"""Rank three parameters by their effect on violence over 90 days, using SALib's Morris screening."""

import numpy as np
from SALib.analyze import morris
from SALib.sample import morris as sample

from ceasefire import CeasefireModel

KEYS = ["reliability", "verification.delay_hours", "ladder.expanded_attack.loss"]
problem = {"num_vars": 3, "names": KEYS, "bounds": [[0, 1], [3, 48], [2, 4]]}


def violence(point):
    """Return the mean violence at the given parameter values, using the same eight seeds for every point."""
    settings = dict(zip(KEYS, point, strict=True))
    models = (CeasefireModel(days=90, seed=seed, fixed_parameters=True, **settings) for seed in range(8))
    return np.mean([model.run()["violence"] for model in models])


points = sample.sample(problem, 4, seed=1)
print(morris.analyze(problem, points, np.array([violence(point) for point in points])).to_df())
