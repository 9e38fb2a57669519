"""Registers the pages on which bodies answer."""

from office.kit.slice import Slice
from office.petitions.answering.mailing import MAIL

SLICE = Slice(jobs=[MAIL])
