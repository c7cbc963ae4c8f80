"""Parts of the Mesa model (`environment.model`): assignments during a run, and data collection."""
