"""Says to whom a failed invitation, change or cancellation is shown."""

from typing import Any

from sqlalchemy import Select

from hub.clock import localtime
from hub.web.requests import PageRequest
from office.invitations.mail import ENDED, NEW
from office.invitations.paths import MEETINGS, OWN
from office.invitations.tables import announcements, invitations
from office.kit.changes import has_changed
from office.kit.notices.failures import FAILED, MailKind, select_failed
from office.meetings.permissions import known_meetings


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select the failed mails about coming meetings that the user organizes or has announced.

    An invitation matters until it is answered, and a cancellation until the meeting's day.
    """
    person = request.session.person
    organized = [
        number
        for number, outline in known_meetings(request).items()
        if outline.host and outline.host.organizer == person
    ]
    is_off = announcements.c.cancelled | invitations.c.withdrawn
    query = select_failed(announcements.c.session, announcements.c.name, invitations.c.name)
    query = query.join(invitations, invitations.c.id == FAILED.link)
    return query.join(announcements, announcements.c.session == invitations.c.session).where(
        announcements.c.ends >= f"{localtime(request.now):%Y-%m-%dT%H:%M}",
        FAILED.key.in_(ENDED) == is_off,
        (FAILED.key != NEW) | (invitations.c.reply == ""),
        announcements.c.session.in_(organized) | has_changed(person, announcements),
    )


FAILED_MAIL = MailKind(
    name=invitations.name,
    title="invitations.failed_mail",
    query=_failed,
    paths=(MEETINGS + "/{}", MEETINGS, OWN + "/{}"),
)
