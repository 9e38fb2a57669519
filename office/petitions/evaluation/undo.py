"""Takes back an evaluation or a place's word, with the notices that nobody has read yet."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.errors import UserError
from office.kit.acts import undoable_changes
from office.kit.changes import change, revisions
from office.kit.notices.tables import notice
from office.petitions.answering.operations import notify_body
from office.petitions.evaluation.operations import RETURNING
from office.petitions.evaluation.tables import voices
from office.petitions.evaluation.voters import ASKING, DENYING, TELLING
from office.petitions.rules import HAS_ANSWER, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.requests import PageRequest
    from office.kit.changes import Change, Revision
    from office.kit.database.rows import Values


def just_done(connection: Connection, request: PageRequest) -> Values | None:
    """Return the petition as the act named by `?done=` left it, while that act stands."""
    for result in undoable_changes(
        connection, request.query.get("done", ""), request.session.person
    ):
        steps = [
            revision.after
            for revision in revisions(connection, result)
            if revision.table == petitions.name
        ]
        return steps[-1] if steps else None
    return None


def undo(request: PageRequest) -> None:
    with change(request.site.office, request.acting_user, request.now) as tx:
        for result in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            undo_verdict(tx, result)


def undo_verdict(tx: Change, result: int) -> None:
    steps = revisions(tx.connection, result)
    if not any(step.table == voices.name or _is_verdict(step) for step in steps):
        raise UserError("data.not_yours")  # other acts have their own conditions for it
    tx.undo(result)
    sent = (
        notice.c.at == steps[0].at,
        notice.c.key.in_((ASKING, TELLING, DENYING, RETURNING)),
    )
    tx.connection.execute(notice.delete().where(*sent, notice.c.read_at.is_(None)))
    for revision in filter(_is_return, steps):
        # The mail about the return has gone out already.
        notify_body(tx, revision.before, "evaluation.notice_not_returned")


def _is_verdict(step: Revision) -> bool:
    return _is_return(step) or _state(step, step.after) == State.EVALUATED


def _is_return(step: Revision) -> bool:
    return _state(step, step.before) in HAS_ANSWER and _state(step, step.after) == State.RETURNED


def _state(step: Revision, row: Values | None) -> object:
    return row["state"] if row and step.before and step.table == petitions.name else ""
