"""Form actions that are idempotent, run in batches when large, and can be undone.

An *action* is all that one submission of a form did, in one or more changes.
"""

from office.kit.acts.bulk import Bulk, Step
from office.kit.acts.idempotency import is_resubmission, run_idempotent, submission_key
from office.kit.acts.undo import ActionSummary, get_action_summary, undo_action, undoable_changes

__all__ = (
    "ActionSummary",
    "Bulk",
    "Step",
    "get_action_summary",
    "is_resubmission",
    "run_idempotent",
    "submission_key",
    "undo_action",
    "undoable_changes",
)
