"""Registers the pages of citizens' letters."""

from office.kit.slice import Slice

SLICE = Slice()
