"""The page that opens a year, and the shared words and templates."""

from office.kit.slice import Slice

SLICE = Slice()
