"""Repeats in a staged backup what newer data has taken back, before the backup is installed."""
