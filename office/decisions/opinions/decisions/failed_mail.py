"""Says when a failed letter about a written decision is shown to those who run it."""

from collections.abc import Collection
from typing import Any

from sqlalchemy import Connection, Select, exists

from hub.web.requests import PageRequest
from office.decisions.opinions.decisions.access import Access
from office.decisions.opinions.decisions.mail import LETTERS, VOID
from office.decisions.opinions.decisions.queries import UNDECIDED, list_decisions
from office.decisions.opinions.decisions.rules import OFFICE_PATH, OWN_PATH
from office.decisions.opinions.decisions.tables import ballots, decisions
from office.kit.notices.failures import FAILED, MailKind, select_failed
from office.kit.notices.sender import RETRY_PERIOD


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select the failed requests that can still be answered, and a month's failed `VOID`s."""
    voted = exists().where(ballots.c.decision == decisions.c.id, ballots.c.person == FAILED.person)
    is_open = UNDECIDED & (decisions.c.deadline > request.now)
    is_void = (FAILED.key == VOID) & (FAILED.at > request.now - RETRY_PERIOD)
    query = select_failed(about=decisions.c.question).join(decisions, decisions.c.id == FAILED.link)
    return query.where(is_void | (is_open & ~voted))


def _organized(request: PageRequest, connection: Connection, ids: Collection[int]) -> list[int]:
    access = Access(connection, request)
    found = list_decisions(connection, decisions.c.id.in_(list(ids)))
    return [decision.id for decision in found if access.organizes(decision)]


FAILED_MAIL = MailKind(
    name=LETTERS.name,
    title="members.failed_mail",
    query=_failed,
    paths=(OFFICE_PATH + "/{}", OWN_PATH + "/{}"),
    readable=_organized,
)
