"""Value packages from cease-fires that each run a whole deal to its end."""
