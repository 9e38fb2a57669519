"""Registers feedback's catalogue and holdings. Its pages are in sub-packages and `portal/`."""

from office.casework.feedback import holdings
from office.kit.holdings import HOLDINGS
from office.kit.slice import Slice

SLICE = Slice(hooks=[HOLDINGS.implement([holdings.HOLDING])])
