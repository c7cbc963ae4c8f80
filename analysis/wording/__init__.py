"""Name settings, cases and numbers, and write tables as text, LaTeX, JSON and spreadsheets."""
