"""Registers feedback's catalogue and holdings. Its pages are in sub-packages and `portal/`."""

from office.feedback import holdings
from office.kit.slice import Slice

SLICE = Slice(holdings=[holdings.HOLDING])
