"""Registers the pipeline's jobs."""

from office.documents.pipeline.erasing import FINISH_ERASING
from office.documents.pipeline.starting import RENDER
from office.kit.slice import Slice

SLICE = Slice(jobs=[RENDER, FINISH_ERASING])
