"""Registers the words that all parts of the documents share."""

from office.kit.slice import Slice

SLICE = Slice()
