"""Registers the words of feedback and its demonstration. Its pages are below and in `portal/`."""

from office.feedback.demo import add_demo_feedback
from office.kit.slice import Slice

SLICE = Slice(demo=add_demo_feedback)
