"""Registers the table of time limits and the calendar."""

from office.kit.slice import Slice

SLICE = Slice()
