"""Compares texts by meaning, with a model that runs in a child process."""
