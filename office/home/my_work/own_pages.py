"""Finds the page under My work that stands in for a staff page, for a user with only a PIN."""

import logging
import re

from sqlalchemy import Connection, Engine, select
from sqlalchemy.exc import SQLAlchemyError

from office.casework.petitions.meetings import store as voter_meetings
from office.casework.petitions.meetings.inviting import is_invited
from office.casework.petitions.meetings.papers import INVITATION
from office.casework.tasks import store as task_store
from office.casework.tasks.permissions import assigned_to
from office.casework.tasks.tables import tasks
from office.kit.notices.inbox import newest_notice
from office.kit.notices.mail import OWN_PATH as OWN_NOTICES
from office.kit.notices.mail import PATH as NOTICES
from office.kit.rights.actors import actor
from office.planning.invitations.paths import MEETINGS
from office.planning.invitations.paths import OWN as OWN_INVITATIONS
from office.planning.invitations.queries import invitations_to

log = logging.getLogger(__name__)

ROW = re.compile(r"(?P<register>/office/[a-z-]+)/(?P<id>[0-9]{1,9})")
SAME_PAGES = {
    NOTICES: OWN_NOTICES,
    f"{NOTICES}/settings": f"{OWN_NOTICES}/settings",
    task_store.WORK: task_store.OWN,
}


def own_page(office: Engine, person: str, path: str, now: int) -> str | None:
    """Return the person's own page for a staff page, or else their notice about it, or None."""
    if not path.startswith("/office"):
        return None
    try:
        with office.connect() as connection:
            if page := page_of_matter(connection, person, path, now):
                return page
            id = newest_notice(connection, person, path)
    except SQLAlchemyError:  # the staff's sign-in must be reached all the same
        log.warning("notices could not be read")
        return None
    return f"{OWN_NOTICES}/{id}?words" if id else None


def page_of_matter(connection: Connection, person: str, path: str, now: int) -> str | None:
    """Return the page under My work for a staff page, if the person has a part in its matter."""
    if not (row := ROW.fullmatch(path)):
        return SAME_PAGES.get(path)
    register, id = row["register"], int(row["id"])
    if register in (task_store.WORK, task_store.PATH):
        assigned = (
            select(tasks.c.id).filter_by(id=id).where(assigned_to(actor(connection, person, now)))
        )
        return f"{task_store.OWN}/{id}" if connection.scalar(assigned) else None
    if register == MEETINGS:
        invitation = invitations_to(connection, id).get(person)
        return f"{OWN_INVITATIONS}/{id}" if invitation and not invitation.withdrawn else None
    if register == voter_meetings.PATH and is_invited(connection, id, person):
        return f"{voter_meetings.OWN}/{id}/{INVITATION}.pdf"
    return f"/my/bills/{id}" if register == "/office/bills" else None
