"""Turns the words of a source into tasks: the machine proposes, a person confirms."""
