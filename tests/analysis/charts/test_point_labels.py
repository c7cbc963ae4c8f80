"""Labels of a scatter plot stay apart."""

from itertools import combinations

import numpy as np
import pytest
from matplotlib.figure import Figure

from analysis.charts.labels import place_labels
from environment.frameworks import framework as frameworks


@pytest.mark.slow
def test_marker_labels_do_not_overlap():
    axes = Figure(figsize=(7, 5)).subplots()
    axes.set(xlim=(0, 1), ylim=(0, 1))
    names = list(frameworks.shipped())
    places = np.array([[0.5, 0.5 + 0.004 * k] for k in range(len(names))])
    boxes = place_labels(axes, places, names, places)
    assert len(boxes) == len(axes.texts) == len(names)
    assert not any(one.fully_overlaps(other) for one, other in combinations(boxes, 2))
