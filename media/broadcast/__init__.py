"""Encodes the plenary for the public, in a process that the hub starts on demand."""
