"""Says to whom a failed mail to the body that leads a case is shown."""

from typing import Any

from sqlalchemy import Select, true

from hub.web.requests import PageRequest
from office.casework.assignments.failed_mail import failed_links
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.mail import STOP
from office.casework.feedback.rules import State, format_code
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import cases
from office.kit.notices.failures import MailKind


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    query = failed_links(
        request,
        LINKS,
        about=cases.c.code,
        is_owed=cases.c.state.in_((State.HANDLING, State.ASKING)),
        is_users=true(),
        endings=(STOP,),
    )
    return query.join(cases, cases.c.id == LINKS.subject)


FAILED_MAIL = MailKind(
    name=LINKS.table.name,
    title="cases.failed_mail",
    query=_failed,
    paths=(PATH + "/{}/link",),
    format_about=format_code,
)
