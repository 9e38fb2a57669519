"""Starts a rehearsal of the hall's machine, network and tablets, and shows its result."""
