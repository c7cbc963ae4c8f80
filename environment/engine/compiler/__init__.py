"""Compile the event loop with Numba, cache it on disk, or run it as plain Python."""
