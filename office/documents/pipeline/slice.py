"""Registers the pipeline's jobs."""

from office.documents.pipeline.erasing import FINISH_ERASING
from office.kit.slice import Slice

SLICE = Slice(jobs=[FINISH_ERASING])
