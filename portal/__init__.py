"""The council's public website."""
