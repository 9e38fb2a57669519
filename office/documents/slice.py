"""Registers the catalogue of texts that all sub-packages of the documents share."""

from office.kit.slice import Slice

SLICE = Slice()
