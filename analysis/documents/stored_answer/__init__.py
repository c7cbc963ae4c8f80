"""Store a printed answer as files that a colleague can open."""
