"""Import support that every other package needs: the version, and module names in wheels."""
