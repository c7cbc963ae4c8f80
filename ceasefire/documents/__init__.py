"""Documents that put several questions to the results: the report and the briefing."""
