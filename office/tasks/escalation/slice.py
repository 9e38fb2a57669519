"""Registers the ladder of a late task, its papers, and explanations of delay."""

from office.kit.slice import Slice

SLICE = Slice()
