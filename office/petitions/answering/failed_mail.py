"""Says to whom a failed mail about a letter of transfer is shown."""

from typing import Any

from sqlalchemy import Select, func

from hub.web.requests import PageRequest
from office.assignments.failed_mail import failed_links
from office.kit.notices.failures import MailKind
from office.kit.rights.departures import looks_after
from office.outgoing.tables import outgoing
from office.petitions.answering.links import ITS_PETITIONS, LINKS
from office.petitions.answering.lists import OWED
from office.petitions.answering.mail import ANNULLED
from office.petitions.store import PATH


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select the failed mails about letters that the user submitted, or whose link they sent."""
    query = failed_links(
        request,
        LINKS,
        about=func.coalesce(outgoing.c.notation, ""),
        is_owed=ITS_PETITIONS.where(OWED),
        is_users=looks_after(request, outgoing.c.owner),
        endings=(ANNULLED,),
    )
    return query.join(outgoing, outgoing.c.id == LINKS.subject)


FAILED_MAIL = MailKind(
    name=LINKS.table.name,
    title="answering.failed_mail",
    query=_failed,
    paths=(PATH + "/sending/{}", PATH),
)
