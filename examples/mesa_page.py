"""Show a cease-fire in Mesa's SolaraViz with custom components.

Run ``solara run examples/mesa_page.py --no-check-version``. Without that option, Solara first asks PyPI for updates.
"""

import pandas as pd
import solara
from mesa.visualization import Slider, SolaraViz, make_plot_component

from ceasefire import CeasefireModel
from ceasefire.page.dashboard.solara_server import protect
from ceasefire.page.mesa import CONTROLS, OPENING, Layout, chart, clocks, front

__all__ = ["Layout", "Page"]  # Solara looks for these names

protect()  # without it, Solara serves anybody and contacts its makers


def activity_counts(model):
    """Display the number of agents in each activity. Any function of the model can be a dashboard component."""
    table = pd.DataFrame(agent.doing() for agent in model.agents)
    solara.Markdown("\n".join(f"- {what}: {count}" for what, count in table["what"].value_counts().items()))


violence = make_plot_component("violence")  # any column of model.datacollector

# Any key of `ceasefire run --set` can be a control.
controls = {**CONTROLS, "verification.delay_hours": Slider("Hours to verify", 15, 1, 72, 1)}


@solara.component
def Page():
    """Display the dashboard, with a separate model for each visitor."""
    model = solara.use_memo(lambda: CeasefireModel(**OPENING), [])
    SolaraViz(
        model,
        components=[front, clocks, chart, activity_counts, violence],
        model_params=controls,
        name="Cease-fire",
    )
