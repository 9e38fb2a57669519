"""Outgoing papers: from submission through signatures to a number in the register."""
