"""A cease-fire in Mesa's SolaraViz, with components of your own. Run it with: solara run examples/mesa_page.py"""

import pandas as pd
import solara
from mesa.visualization import Slider, SolaraViz, make_plot_component

from ceasefire import CeasefireModel
from ceasefire.page.mesa import CONTROLS, OPENING, Layout, chart, clocks, front

__all__ = ["Layout", "Page"]  # Solara looks for these names


def doings(model):
    """A component is a function of the model. This one counts the agents by what they are doing."""
    table = pd.DataFrame(agent.doing() for agent in model.agents)
    solara.Markdown("\n".join(f"- {what}: {count}" for what, count in table["what"].value_counts().items()))


violence = make_plot_component("violence")  # any column of model.datacollector

# Any key of `ceasefire run --set` can be a control.
controls = {**CONTROLS, "verification.delay_hours": Slider("Hours to verify", 15, 1, 72, 1)}


@solara.component
def Page():
    """A model for each visitor; `page = SolaraViz(CeasefireModel())` would be one for all."""
    model = solara.use_memo(lambda: CeasefireModel(**OPENING), [])
    SolaraViz(
        model, components=[front, clocks, chart, doings, violence], model_params=controls, name="Cease-fire"
    )
