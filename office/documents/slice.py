"""Registers the texts that all sub-packages of the documents share, and their common job."""

from office.documents.closed_notes import CATCH_UP
from office.kit.slice import Slice

SLICE = Slice(jobs=[CATCH_UP])
