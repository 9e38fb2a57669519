"""Registers the words of feedback, and who holds it. Its pages are below and in `portal/`."""

from office.feedback import holdings
from office.kit.slice import Slice

SLICE = Slice(holdings=[holdings.HOLDING])
