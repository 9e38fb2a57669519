"""Gives every office page the macros that show flagged personal data."""

from office.kit.slice import Slice
from office.privacy import detection

SLICE = Slice(for_macros={"personal_data": detection})
