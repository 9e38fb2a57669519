"""Turns the words of a source into tasks: the machine proposes, a person confirms.

The sheet shows a source's text, cut into fragments (`piece` in the table and the form), beside a
row for each proposed task. A row is held back if it is saved but not yet given.
"""
