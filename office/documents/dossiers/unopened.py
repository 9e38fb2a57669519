"""Who has not opened a version, by delegate group, and the reminder to them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth.service import MINUTE
from hub.clock import localtime
from hub.errors import UserError
from office.documents.dossiers import paths
from office.documents.dossiers.audience import audience_of, by_group, openers_of, reach_of
from office.documents.dossiers.context import render_page
from office.documents.dossiers.dossier import get_version
from office.documents.dossiers.folders import awaits_vote, day_of, folder_of, voting_item
from office.documents.dossiers.tables import reminders
from office.documents.rules import State
from office.kit.acts import run_idempotent
from office.kit.notices import notify
from office.kit.notices.mail import RECEIVES_MAIL
from office.kit.notices.tables import mailbox
from office.session.access import get_session

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.meeting.people import Person
    from hub.web.requests import PageRequest
    from office.documents.dossiers.folders import Version
    from office.kit.changes import Change
    from office.session.access import SessionContext

PAUSE_MINUTES = 60  # two clerks must not mail the same people twice


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    with request.site.office.connect() as connection:
        row = _issued(connection, request, context)
        folder = folder_of(connection, request, context, row.item)
        issued = [paper.issued for paper in folder.papers if paper.issued]
        waiting = _waiting(connection, context, row)
        values = {
            "groups": by_group(context.meeting, audience_of(connection, context.meeting, row)),
            "waiting": waiting,
            "mailed": _mailed(connection, request, waiting),
            "reminded": _reminded(connection, row),
            "issued": issued,
            "reach": reach_of(connection, context.meeting, issued),
        }
    voting = awaits_vote(context.meeting, folder)
    vote_day = day_of(context.meeting, voting_item(context.meeting, row.item)) if voting else None
    about = {"folder": folder, "version": row, "vote_day": vote_day, "refusal": refusal}
    return render_page(request, "unopened", context.roles, held=context, **about, **values)


def remind(request: PageRequest) -> Response:
    context = get_session(request)
    try:
        count = run_idempotent(request, lambda tx: _remind(tx, request, context))
    except UserError as error:
        return index(request, error)
    return request.redirect(paths.after(request.user.path, "remind", count or 0))


def _remind(tx: Change, request: PageRequest, context: SessionContext) -> int:
    """The notice names no document: e-mail leaves the building."""
    row = _issued(tx.connection, request, context)
    if 0 <= tx.now - _reminded(tx.connection, row) < PAUSE_MINUTES * MINUTE:
        raise UserError("dossiers.just_reminded", minutes=PAUSE_MINUTES)
    people = _mailed(tx.connection, request, _waiting(tx.connection, context, row))
    link, today, name = (
        f"/tablet?version={row.id}",
        localtime(tx.now).date(),
        context.meeting.session.name,
    )
    for person in people:
        notify(
            tx.connection,
            person.id,
            "dossiers.reminder",
            tx.now,
            link=link,
            due=today,
            session=name,
        )
    if people:
        tx.insert(reminders, version=row.id, at=tx.now, people=len(people))
    return len(people)


def _issued(connection: Connection, request: PageRequest, context: SessionContext) -> Version:
    _, row = get_version(connection, request, context)
    if row.state != State.ISSUED:
        raise UserError("documents.wrong_step")
    return row


def _waiting(connection: Connection, context: SessionContext, row: Version) -> list[Person]:
    opened = openers_of(connection, row.id)
    return [
        person
        for person in audience_of(connection, context.meeting, row)
        if person.id not in opened
    ]


def _mailed(connection: Connection, request: PageRequest, people: list[Person]) -> list[Person]:
    """Return those whom a notice reaches: a tablet shows none, so only by e-mail."""
    wanted = RECEIVES_MAIL, ~mailbox.c.muted.contains("dossiers")
    boxes = set(connection.scalars(select(mailbox.c.person).where(*wanted)))
    return (
        [person for person in people if person.id in boxes]
        if request.site.auth.settings.sends_mail
        else []
    )


def _reminded(connection: Connection, row: Version) -> int:
    return connection.scalar(select(func.max(reminders.c.at)).filter_by(version=row.id)) or 0
