"""The base classes of `Results`: a study's runs, and one class for each family of analyses."""
