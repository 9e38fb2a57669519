"""Imports the cases that a city has kept elsewhere, and remembers where each came from.

A case's `identity` recognizes it in a later import, and its `faults` are warnings about its row.
"""
