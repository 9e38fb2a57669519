"""Says to whom a failed mail about a letter of transfer is shown."""

from typing import Any

from sqlalchemy import Select, func

from hub.web.requests import PageRequest
from office.casework.assignments.failed_mail import failed_links
from office.casework.petitions.answering.links import ITS_PETITIONS, LINKS
from office.casework.petitions.answering.lists import OWED
from office.casework.petitions.answering.mail import ANNULLED
from office.casework.petitions.store import PATH
from office.kit.notices.failures import MailKind
from office.kit.rights.departures import looks_after
from office.papers.outgoing.tables import outgoing


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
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
