"""Lists the issued findings for the reports on supervision."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection, Text, cast, select

from office.kit.hooks import SupervisionWork
from office.legal_review.queries import FINDING, say
from office.legal_review.tables import findings
from office.outgoing.issuers import issuer_name
from office.outgoing.operations import State
from office.outgoing.tables import outgoing
from office.paperwork.secrecy import WITHHELD


def list_work(connection: Connection, first: date, last: date) -> Iterator[SupervisionWork]:
    """Yield the findings whose papers were issued between two days, unless they are withheld."""
    query = (
        select(*outgoing.c["day", "notation", "title"], *findings.c["reviewer", "unit"])
        .join(findings, outgoing.c.subject == f"{FINDING}:" + cast(findings.c.id, Text))
        .where(outgoing.c.state == State.ISSUED, outgoing.c.day.between(first, last))
        .where(outgoing.c.id.not_in(WITHHELD))
    )
    for row in connection.execute(query.order_by(outgoing.c.id)).all():
        title = say("reported", number=row.notation, title=row.title)
        yield SupervisionWork(row.day, title, issuer_name(connection, row.reviewer, "vi"), row.unit)
