"""SALib around the model: which of three parameters moves the violence of a quarter most (Morris screening)."""

import numpy as np
from SALib.analyze import morris
from SALib.sample import morris as sample

from ceasefire import CeasefireModel

KEYS = ["reliability", "verification.delay_hours", "ladder.expanded_attack.loss"]
problem = {"num_vars": 3, "names": KEYS, "bounds": [[0, 1], [3, 48], [2, 4]]}


def violence(point):
    """Return the mean over the same eight cease-fires at every point, with the other parameters fixed."""
    settings = dict(zip(KEYS, point, strict=True))
    models = (CeasefireModel(days=90, seed=seed, fixed_parameters=True, **settings) for seed in range(8))
    return np.mean([model.run()["violence"] for model in models])


points = sample.sample(problem, 4, seed=1)
print(morris.analyze(problem, points, np.array([violence(point) for point in points])).to_df())
