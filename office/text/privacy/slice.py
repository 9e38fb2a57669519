"""Gives every office page the macros that show flagged personal data."""

from office.kit.hooks import MACRO_VALUES
from office.kit.slice import Slice
from office.text.privacy import detection

SLICE = Slice(hooks=[MACRO_VALUES.implement({"personal_data": detection})])
