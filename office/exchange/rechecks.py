"""Checks again the PDFs of the inbox whose reports on their signatures are outdated."""

from sqlalchemy import Connection, select

from office.exchange.tables import PATH, State, enclosures, inbox
from office.incoming.signatures import RECHECK_EVERY, renew_reports
from office.kit.jobs import Job, JobKind
from office.kit.notices import notify


def _recheck(job: Job) -> None:
    """Renew the outdated reports, and tell whoever refused a document that turns out sound."""

    def tell(connection: Connection, digest: str) -> None:
        holders = inbox.c.id.in_(select(enclosures.c.package).filter_by(file=digest))
        refused = select(inbox.c.id, inbox.c.decided_by).filter_by(state=State.REFUSED)
        for id, clerk in connection.execute(refused.where(holders)).all():
            notify(connection, clerk, "incoming.cleared", job.now, link=f"{PATH}/in/{id}")

    renew_reports(job, enclosures.c.file, enclosures.c.report, tell)


RECHECK = JobKind("exchange.rechecking", _recheck, every=RECHECK_EVERY, module="exchange")
