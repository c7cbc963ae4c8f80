"""The base classes of `analysis.results.Results`: a study's runs, and one class for each family of analyses."""
