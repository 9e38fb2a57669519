"""Registers the centre."""

from office.kit.slice import Slice

SLICE = Slice()
