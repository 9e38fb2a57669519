"""The register of outgoing papers."""

from office.kit.slice import Slice

SLICE = Slice()
