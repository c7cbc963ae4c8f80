"""The model's parameters, tables and built-in frameworks, each value with its unit and source."""
