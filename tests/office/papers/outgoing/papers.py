"""Outgoing papers at each of their steps, for tests."""

from datetime import date, datetime, time

from sqlalchemy import Engine, Row, select

from hub.clock import localtime
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.changes import change
from office.kit.files.tables import files
from office.papers.outgoing import operations
from office.papers.outgoing.series import RESOLUTION, next_number
from office.papers.outgoing.submission import Submission, submit
from office.papers.outgoing.tables import outgoing
from office.text.official.document import Signer
from tests.hub.auth.hall import CLERK, THE_HUB

DAY = date(2026, 12, 10)
CHAIR = Signer("chair", "CHỦ TỊCH", "Nguyễn Khắc Trường Giang")


def noon(day: date) -> int:
    return int(datetime.combine(day, time(12), HALL_ZONE).timestamp()) * 1_000_000


def on(office, day=DAY):
    return change(office, THE_HUB, noon(day))


def kept(tx, digest: str) -> str:
    if not tx.connection.scalar(select(files.c.digest).filter_by(digest=digest)):
        facts = {"size": 1, "type": "pdf", "used_at": tx.now, "damaged": False}
        tx.connection.execute(files.insert().values(digest=digest, **facts))
    return digest


def submitted(tx, subject: str, series=RESOLUTION, signers=(), **more) -> int:
    given = {"title": f"Nghị quyết {subject}", "place": "Hương Giang", "link": "/office"} | more
    paper = Submission(subject=subject, series=series, pdf=kept(tx, "a"), signers=signers, **given)
    return submit(tx, paper, CLERK)


def issued(tx, subject: str, series=RESOLUTION, **more) -> int:
    paper, day = submitted(tx, subject, series, **more), localtime(tx.now).date()
    operations.issue(tx, paper, next_number(tx.connection, series, day), kept(tx, "b"))
    return paper


def row_of(office: Engine, paper: int) -> Row:
    with office.connect() as connection:
        return connection.execute(select(outgoing).filter_by(id=paper)).one()
