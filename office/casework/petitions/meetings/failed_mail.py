"""Says to whom a failed invitation to a meeting with voters is shown."""

from typing import Any

from sqlalchemy import Select

from hub.web.requests import PageRequest
from office.casework.petitions.meetings.inviting import LETTERS
from office.casework.petitions.meetings.store import PATH
from office.casework.petitions.meetings.tables import invitations
from office.casework.petitions.tables import meetings
from office.kit.changes import has_changed
from office.kit.notices.failures import FAILED, MailKind, select_failed
from office.kit.rights.departures import looks_after


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    query = select_failed(about=meetings.c.place).join(meetings, meetings.c.id == FAILED.link)
    return query.join(invitations, invitations.c.id == meetings.c.id).where(
        meetings.c.day >= request.today,
        looks_after(request, meetings.c.owner) | has_changed(request.session.person, invitations),
    )


FAILED_MAIL = MailKind(
    name=LETTERS.name, title="meetings.failed_mail", query=_failed, paths=(PATH + "/{}",)
)
