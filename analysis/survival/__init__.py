"""How long cease-fires last and how they end: incidence, survival, hazards, shape, restraint."""
