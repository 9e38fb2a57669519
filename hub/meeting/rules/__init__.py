"""Thresholds, settings and time limits, each with the law behind it."""
