"""Registers the table, the board, the calendar and the records of bodies."""

from office.kit.slice import Slice

SLICE = Slice()
