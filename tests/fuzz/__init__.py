"""Fuzzing of the project's own parsers; `scripts/fuzz` runs it."""
