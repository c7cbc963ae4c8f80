"""Turn an event log into a replay on the map, for the web app and the Mesa dashboard."""
