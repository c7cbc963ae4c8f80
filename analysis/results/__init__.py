"""The classes that users hold, with their plots and exports."""
