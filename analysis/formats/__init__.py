"""Write tables and named numbers as text, LaTeX, JSON and spreadsheets."""
