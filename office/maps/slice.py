"""Registers the villages and the page of the maps."""

from office.kit.slice import Slice

SLICE = Slice()
