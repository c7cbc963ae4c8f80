"""The web app's article: its precomputed numbers, its sentences and the geometry of its charts."""
