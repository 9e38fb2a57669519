"""Registers the texts that all sub-packages of the documents share, and their common job."""

from office.kit.slice import Slice
from office.sessions.documents.closed_notes import CATCH_UP

SLICE = Slice(jobs=[CATCH_UP])
