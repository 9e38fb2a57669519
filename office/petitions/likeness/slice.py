"""Registers the pages that compare, merge and split petitions."""

from office.kit.slice import Slice

SLICE = Slice()
