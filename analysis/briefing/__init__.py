"""The earlier place of `analysis.documents.briefing`."""
