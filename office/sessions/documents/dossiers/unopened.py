"""Shows who has not opened a version, by delegate group, and sends them a reminder."""

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.auth.service import MINUTE
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.people import Person
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.notices import notify
from office.kit.notices.mail import RECEIVES_MAIL
from office.kit.notices.tables import mailbox
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.audience import audience_of, by_group, openers_of, reach_of
from office.sessions.documents.dossiers.context import render_page
from office.sessions.documents.dossiers.dossier import get_version
from office.sessions.documents.dossiers.folders import (
    DossierVersion,
    awaits_vote,
    day_of,
    folder_of,
    voting_item,
)
from office.sessions.documents.dossiers.tables import reminders
from office.sessions.documents.rules import State
from office.sessions.session.access import SessionContext, get_session

PAUSE_MINUTES = 60  # two clerks must not mail the same people twice


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    version = _get_issued_version(request.db, request, context)
    folder = folder_of(request.db, request, context, version.item)
    issued = [document.issued for document in folder.documents if document.issued]
    waiting = _yet_to_open(request.db, context, version)
    values = {
        "groups": by_group(context.meeting, audience_of(request.db, context.meeting, version)),
        "waiting": waiting,
        "mailed": _reachable_by_mail(request.db, request, waiting),
        "reminded": _last_reminded_at(request.db, version),
        "issued": issued,
        "reach": reach_of(request.db, context.meeting, issued),
    }
    voting = awaits_vote(context.meeting, folder)
    vote_day = (
        day_of(context.meeting, voting_item(context.meeting, version.item)) if voting else None
    )
    about = {"folder": folder, "version": version, "vote_day": vote_day, "refusal": refusal}
    return render_page(request, "unopened", context.roles, held=context, **about, **values)


def remind(request: PageRequest) -> Response:
    context = get_session(request)
    try:
        count = run_idempotent(request, lambda tx: _remind(tx, request, context))
    except UserError as error:
        return index(request, error)
    return request.redirect(paths.after(request.user.path, "remind", count or 0))


def _remind(tx: Change, request: PageRequest, context: SessionContext) -> int:
    """Remind those who have not opened the version, and return how many they are.

    The notice names no document, because e-mail leaves the building.
    """
    version = _get_issued_version(tx.connection, request, context)
    if 0 <= tx.now - _last_reminded_at(tx.connection, version) < PAUSE_MINUTES * MINUTE:
        raise UserError("dossiers.just_reminded", minutes=PAUSE_MINUTES)
    people = _reachable_by_mail(
        tx.connection, request, _yet_to_open(tx.connection, context, version)
    )
    link, name = f"/tablet?version={version.id}", context.meeting.session.name
    today = localtime(tx.now).date()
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
        tx.insert(reminders, version=version.id, at=tx.now, people=len(people))
    return len(people)


def _get_issued_version(
    connection: Connection, request: PageRequest, context: SessionContext
) -> DossierVersion:
    _, version = get_version(connection, request, context)
    if version.state != State.ISSUED:
        raise UserError("documents.wrong_step")
    return version


def _yet_to_open(
    connection: Connection, context: SessionContext, version: DossierVersion
) -> list[Person]:
    opened = openers_of(connection, version.id)
    return [
        person
        for person in audience_of(connection, context.meeting, version)
        if person.id not in opened
    ]


def _reachable_by_mail(
    connection: Connection, request: PageRequest, people: list[Person]
) -> list[Person]:
    """Return those people whom a notice reaches. Tablets show none, so it must go by e-mail."""
    wanted = RECEIVES_MAIL, ~mailbox.c.muted.contains("dossiers")
    boxes = set(connection.scalars(select(mailbox.c.person).where(*wanted)))
    if not request.site.auth.settings.sends_mail:
        return []
    return [person for person in people if person.id in boxes]


def _last_reminded_at(connection: Connection, version: DossierVersion) -> int:
    return connection.scalar(select(func.max(reminders.c.at)).filter_by(version=version.id)) or 0
