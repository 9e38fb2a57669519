"""The rehearsal of the night before, started and read in the office."""
