"""Writes the folders that `tests.releases.freeze` packs."""
