"""Takes back an evaluation or a place's word, with the notices that nobody has read yet."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.kit.acts import changes_of
from office.kit.changes import change, revisions
from office.kit.notices.tables import notice
from office.petitions.answering.flow import tell_body
from office.petitions.evaluation.flow import RETURNING
from office.petitions.evaluation.tables import voices
from office.petitions.evaluation.voters import ASKING, DENYING, TELLING
from office.petitions.rules import HAS_ANSWER, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.kit.changes import Change, Revision
    from office.kit.database.rows import Values


def just_done(connection: Connection, ask: Ask) -> Values | None:
    """Return the petition as the act named by `?done=` left it, while that act stands."""
    for made in changes_of(connection, ask.query.get("done", ""), ask.session.person):
        steps = [one.after for one in revisions(connection, made) if one.table == petitions.name]
        return steps[-1] if steps else None
    return None


def undo(ask: Ask) -> None:
    with change(ask.site.office, ask.by, ask.now) as c:
        for made in changes_of(c.connection, ask.form.get("undo", ""), ask.session.person):
            undo_verdict(c, made)


def undo_verdict(c: Change, made: int) -> None:
    steps = revisions(c.connection, made)
    if not any(one.table == voices.name or _is_verdict(one) for one in steps):
        raise Refused("data.not_yours")  # other acts have their own conditions for it
    c.undo(made)
    sent = (
        notice.c.at == steps[0].at,
        notice.c.key.in_((ASKING, TELLING, DENYING, RETURNING)),
    )
    c.connection.execute(notice.delete().where(*sent, notice.c.read_at.is_(None)))
    for one in filter(_is_return, steps):
        # The mail about the return has gone out already.
        tell_body(c, one.before, "evaluation.notice_not_returned")


def _is_verdict(step: Revision) -> bool:
    return _is_return(step) or _state(step, step.after) == State.EVALUATED


def _is_return(step: Revision) -> bool:
    return _state(step, step.before) in HAS_ANSWER and _state(step, step.after) == State.RETURNED


def _state(step: Revision, row: Values | None) -> object:
    return row["state"] if row and step.before and step.table == petitions.name else ""
