"""Outgoing papers at each of their steps, for tests."""

from datetime import date, datetime, time

from sqlalchemy import Engine, Row, select

from hub.clock import hall_time
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.changes import change
from office.kit.files.tables import files
from office.official.document import Signer
from office.outgoing import flow
from office.outgoing.series import RESOLUTION, next_number
from office.outgoing.tables import outgoing
from tests.hub.auth.hall import CLERK, THE_HUB

DAY = date(2026, 12, 10)
CHAIR = Signer("chair", "CHỦ TỊCH", "Nguyễn Khắc Trường Giang")


def noon(day: date) -> int:
    return int(datetime.combine(day, time(12), HALL_ZONE).timestamp()) * 1_000_000


def on(office, day=DAY):
    return change(office, THE_HUB, noon(day))


def kept(c, digest: str) -> str:
    if not c.connection.scalar(select(files.c.digest).filter_by(digest=digest)):
        facts = {"size": 1, "type": "pdf", "used_at": c.now, "damaged": False}
        c.connection.execute(files.insert().values(digest=digest, **facts))
    return digest


def submitted(c, subject: str, series=RESOLUTION, signers=(), **more) -> int:
    given = {"title": f"Nghị quyết {subject}", "place": "Hương Giang", "link": "/office"} | more
    paper = flow.Submission(
        subject=subject, series=series, pdf=kept(c, "a"), signers=signers, **given
    )
    return flow.submit(c, paper, CLERK)


def issued(c, subject: str, series=RESOLUTION, **more) -> int:
    paper, day = submitted(c, subject, series, **more), hall_time(c.now).date()
    flow.issue(c, paper, next_number(c.connection, series, day), kept(c, "b"))
    return paper


def row_of(office: Engine, paper: int) -> Row:
    with office.connect() as connection:
        return connection.execute(select(outgoing).filter_by(id=paper)).one()
