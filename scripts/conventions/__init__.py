"""Checks of the project's own conventions, which no ready-made linter knows."""
