"""The cases. Those of one file are played together, in one pair of councils."""
