"""Says to whom a failed mail about a task is shown."""

from typing import Any

from sqlalchemy import Select

from hub.web.requests import PageRequest
from office.casework.assignments.failed_mail import failed_links
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.doing.mail import TAKEN, WITHDRAWN
from office.casework.tasks.store import HANDED_IN_ON, PATH
from office.casework.tasks.tables import tasks
from office.kit.notices.failures import MailKind
from office.kit.rights.departures import looks_after


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    query = failed_links(
        request,
        LINKS,
        about=tasks.c.code,
        is_owed=LINKS.has_work(request.now) & HANDED_IN_ON.is_(None),
        is_users=looks_after(request, tasks.c.owner, tasks.c.given_on),
        endings=(TAKEN, WITHDRAWN),
    )
    return query.join(tasks, tasks.c.id == LINKS.subject)


FAILED_MAIL = MailKind(
    name=LINKS.table.name, title="doing.failed_mail", query=_failed, paths=(PATH + "/{}",)
)
