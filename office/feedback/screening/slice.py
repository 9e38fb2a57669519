"""Registers the centre's pages."""

from office.feedback import rules
from office.kit.slice import Slice

SHAPES = {
    "received": "todo", "handling": "doing", "asking": "wait", "reviewing": "part",
    "reopened": "doing", "overdue": "late", "waiting": "wait", "proven": "done",
    "confirmed": "done", "unproven": "stop", "disputed": "back", "declined": "back",
    "rejected": "back", "duplicate": "stop",
}  # fmt: skip

SLICE = Slice(for_macros={"feedback_rules": rules, "feedback_shapes": SHAPES})
