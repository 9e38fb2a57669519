"""Undoes an evaluation or a place's reply, and deletes its notices that are still unread."""

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.petitions.answering.operations import notify_body
from office.casework.petitions.evaluation.operations import RETURNING
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.evaluation.voters import ASKING, DENYING, TELLING
from office.casework.petitions.rules import HAS_ANSWER, State
from office.casework.petitions.tables import petitions
from office.kit.acts import undoable_changes
from office.kit.changes import Change, Revision, change, revisions
from office.kit.database.rows import Values
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import undo_notices


def just_done(request: PageRequest) -> Values | None:
    """Return the petition's values after the action in `?done=`, if that can be undone."""
    for change_id in undoable_changes(
        request.db, request.query.get("done", ""), request.session.person
    ):
        steps = [
            revision.after
            for revision in revisions(request.db, change_id)
            if revision.table == petitions.name
        ]
        return steps[-1] if steps else None
    return None


def undo(request: PageRequest) -> None:
    with change(request.site.office, request.acting_user, request.now) as tx:
        for change_id in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            undo_verdict(tx, change_id)


def undo_verdict(tx: Change, change_id: int) -> None:
    """Undo one evaluation or reply, and tell the body if a return is withdrawn."""
    steps = revisions(tx.connection, change_id)
    if not any(step.table == voices.name or _is_verdict(step) for step in steps):
        raise UserError("data.not_yours")  # other acts have their own conditions for it
    tx.undo(change_id)
    undo_notices(
        tx.connection, steps[0].at, notice.c.key.in_((ASKING, TELLING, DENYING, RETURNING))
    )
    for revision in filter(_is_return, steps):
        # The mail about the return has gone out already.
        notify_body(tx, int(revision.id), "evaluation.notice_not_returned")


def _is_verdict(step: Revision) -> bool:
    return _is_return(step) or _state(step, step.after) == State.EVALUATED


def _is_return(step: Revision) -> bool:
    return _state(step, step.before) in HAS_ANSWER and _state(step, step.after) == State.RETURNED


def _state(step: Revision, row: Values | None) -> object:
    """Return the state in a revision's `before` or `after`, or "" unless it updates a petition."""
    return row["state"] if row and step.before and step.table == petitions.name else ""
