"""Says when a failed letter about a session is shown to its organizers."""

from typing import Any

from sqlalchemy import Select, exists

from hub.web.requests import PageRequest
from office.convening.mail import CANCEL, LETTERS
from office.convening.tables import issues, replies
from office.kit.notices.failures import FAILED, MailKind, select_failed
from office.kit.slice import SESSION
from office.members import addresses


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select the failed letters about sessions that have not ended, to delegates without a reply.

    A reply counts only if it came after the failure, since the letter may have brought a change.
    """
    replied = exists().where(
        replies.c.session == issues.c.session,
        replies.c.person == FAILED.person,
        replies.c.at >= FAILED.at,
    )
    query = select_failed(issues.c.session, issues.c.summons["session"].as_string())
    query = query.join(issues, issues.c.id == FAILED.link)
    return query.where(issues.c.last_day >= request.today, ~replied)


def _failed_cancellations(request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select the failed cancellations until their session's last day, which is their `key`."""
    return select_failed().where(FAILED.key >= request.today.isoformat())


FAILED_MAIL = MailKind(
    name=LETTERS.name,
    title="members.failed_mail",
    query=_failed,
    paths=(SESSION.format(session="{}") + "/convening",),
)
FAILED_CANCELLATIONS = MailKind(
    name=CANCEL.name,
    title="convening.failed_cancellation",
    query=_failed_cancellations,
    paths=(addresses.PATH,),
)
