"""The words of each speech: written by a machine, corrected by listening, found by search."""
