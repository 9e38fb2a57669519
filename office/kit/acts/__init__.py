"""What a form asks for is done once, in portions if it is much, and can be undone."""

from office.kit.acts.bulk import Bulk, Step
from office.kit.acts.once import act_key, act_once, was_sent
from office.kit.acts.undo import Done, changes_of, done_by, undo_within

__all__ = (
    "Bulk",
    "Done",
    "Step",
    "act_key",
    "act_once",
    "changes_of",
    "done_by",
    "undo_within",
    "was_sent",
)
