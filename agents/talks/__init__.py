"""The agents in the talks: their preferences, beliefs and bargaining strategies."""
