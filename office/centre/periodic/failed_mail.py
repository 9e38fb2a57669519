"""Says to whom a periodic report that could not be mailed is shown."""

from typing import Any

from sqlalchemy import Select, true

from hub.web.requests import PageRequest
from office.centre.links import REPORTS
from office.centre.periodic.mail import SEND
from office.centre.periodic.tables import mails, plans, reports
from office.kit.notices.failures import FAILED, MailKind, select_failed
from office.kit.notices.sender import RETRY_PERIOD
from office.kit.rights.departures import looks_after


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select a month's failed reports for the plan's owner, unless a job has sent them since."""
    query = select_failed(reports.c.id, reports.c.title, mails.c.address)
    query = query.join(mails, mails.c.id == FAILED.link).join(
        reports, reports.c.id == mails.c.report
    )
    return query.join(plans, true()).where(
        FAILED.at > request.now - RETRY_PERIOD,
        mails.c.sent_at.is_(None),
        looks_after(request, plans.c.owner),
    )


FAILED_MAIL = MailKind(
    name=SEND.name,
    title="periodic.failed_mail",
    query=_failed,
    paths=(REPORTS + "/{}",),
    blocks_work=False,
)
