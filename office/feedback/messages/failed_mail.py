"""Says to whom a failed message to the reporter of a case is shown."""

from typing import Any

from sqlalchemy import Select, false, true

from hub.web.requests import PageRequest
from office.feedback.permissions import SCREEN
from office.feedback.rules import State, format_code
from office.feedback.store import PATH
from office.feedback.tables import cases, reporters
from office.kit.notices.failures import FAILED, MailKind, select_failed
from office.kit.notices.sender import RETRY_PERIOD


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select a month's failed messages to reporters who can still be reached in another way.

    Receipts are left out: the reporter has seen theirs, and anybody can cause one to any address.
    """
    query = select_failed(cases.c.id, cases.c.code).join(reporters, reporters.c.id == FAILED.link)
    return query.join(cases, cases.c.id == reporters.c.feedback).where(
        FAILED.at > request.now - RETRY_PERIOD,
        FAILED.key != "receipt",
        (FAILED.key != "question") | (cases.c.state == State.ASKING),
        reporters.c.contact.is_not(None) | reporters.c.sender.is_not(None),
        true() if request.user.may(SCREEN.allowed) else false(),
    )


FAILED_MAIL = MailKind(
    name=reporters.name,
    title="messages.failed_mail",
    query=_failed,
    paths=(PATH + "/{}",),
    format_about=format_code,
    blocks_work=False,
)
