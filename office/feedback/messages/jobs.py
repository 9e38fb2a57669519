"""Finds the news in new reporters and steps, so that no writer of a case can forget a message."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from db.engine import write
from hub.auth.service import DAY, MINUTE
from hub.errors import UserError
from office.feedback import identity, store
from office.feedback.messages.tables import mails, swept, texts, zalo_news
from office.feedback.rules import Channel, Reason, State, Step
from office.feedback.tables import reporters, steps
from office.kit.notices.sender import RETRY_PERIOD
from office.kit.zalo.consent import get_consent, mobile_number

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from sqlalchemy import ColumnElement, Connection, RowMapping, Table

    from hub.settings import Settings
    from office.kit.jobs import Job

BATCH = 100  # rows under one write lock
RECEIPTS_A_DAY = 5  # to one address: anybody's can be typed in
TIME_TO_UNDO = 2 * MINUTE
NEWS = {
    Step.ASKED: "question",
    Step.PUBLISHED: "answer",
    Step.REJECTED: "rejection",
    Step.MERGED: "merged",
}


def sweep(job: Job) -> None:
    """Ids are given under the one write lock, so none turns up later below the last one seen."""
    _sweep(job, reporters, _post_receipt)
    _sweep(job, steps, _post_news)


def _sweep(
    job: Job, table: Table, post: Callable[[Connection, Settings, RowMapping, int], None]
) -> None:
    while _has_more(job, table):
        job.progress(0, 1)
        with write(job.office) as connection:
            for row in _take(connection, table, job.now):
                post(connection, job.settings, row, job.now)


def _after_last(table: Table) -> ColumnElement[bool]:
    last = select(swept.c.upto).filter_by(name=table.name).scalar_subquery()
    return table.c.id > func.coalesce(last, 0)


def _has_more(job: Job, table: Table) -> bool:
    with job.office.connect() as connection:
        return bool(connection.scalar(select(table.c.id).where(_after_last(table)).limit(1)))


def _take(connection: Connection, table: Table, now: int) -> list[RowMapping]:
    query = select(table).where(_after_last(table)).order_by(table.c.id).limit(BATCH)
    rows = connection.execute(query).mappings().all()
    for last in rows[-1:]:
        connection.execute(swept.delete().filter_by(name=table.name))
        connection.execute(swept.insert().values(name=table.name, upto=last["id"]))
    return [row for row in rows if row["at"] > now - RETRY_PERIOD]


def _post_receipt(
    connection: Connection, settings: Settings, reporter: RowMapping, now: int
) -> None:
    if not identity.has_contact(reporter):
        return
    imported = store.read(connection, reporter["feedback"])["channel"] == Channel.IMPORT
    if imported and reporter["decides"]:
        return
    for table, receiver in _ways(connection, settings, reporter):
        earlier = select(func.count()).select_from(table).filter_by(receiver=receiver)
        earlier = earlier.where(table.c.key == "receipt", table.c.at > now - DAY)
        if connection.execute(earlier).scalar_one() < RECEIPTS_A_DAY:
            row = {"link": reporter["id"], "key": "receipt", "facts": {}, "receiver": receiver}
            connection.execute(table.insert().values(**row, at=now, next_at=0))


def post_message(
    connection: Connection, settings: Settings, reporter: int, key: str, now: int
) -> None:
    """Queue a mail and a text to a reporter about something other than a step of their case."""
    for table, receiver in _ways(connection, settings, store.read(connection, reporter, reporters)):
        row = {"link": reporter, "key": key, "facts": {}, "receiver": receiver}
        connection.execute(table.insert().values(**row, at=now, next_at=0))


def _post_news(connection: Connection, settings: Settings, step: RowMapping, now: int) -> None:
    if step["step"] not in NEWS:
        return
    case = store.read(connection, step["feedback"])
    if case["state"] == State.REJECTED and case["reason"] == Reason.SPAM:
        return
    for reporter in _told_of(connection, case["id"], step["step"]):
        follows = not reporter["decides"] or reporter["feedback"] != case["id"]
        key = "followed" if follows and step["step"] == Step.PUBLISHED else NEWS[step["step"]]
        row = {"link": reporter["id"], "key": key, "facts": {"step": step["id"]}, "at": now}
        row["next_at"] = min(now, step["at"]) + TIME_TO_UNDO
        for table, receiver in _ways(connection, settings, reporter):
            connection.execute(table.insert().values(**row, receiver=receiver))
        if get_consent(connection, identity.zalo_recipient(reporter["id"])):
            connection.execute(zalo_news.insert().values(row))


def _told_of(connection: Connection, case: int, step: str) -> Sequence[RowMapping]:
    """An end is told to all who follow, the reporters of merged cases included."""
    whose = select(reporters).where(identity.IS_REACHABLE).order_by(reporters.c.id)
    if step in (Step.ASKED, Step.MERGED):
        return connection.execute(whose.filter_by(feedback=case, decides=True)).mappings().all()
    query = whose.where(reporters.c.feedback.in_(store.with_merged(case)))
    return connection.execute(query).mappings().all()


def _ways(
    connection: Connection, settings: Settings, reporter: RowMapping
) -> list[tuple[Table, str]]:
    try:
        contact = identity.contact_of(connection, settings, reporter)
    except UserError:  # sealed by a key that is lost: it must not hold up the others
        return []
    seal = identity.key_of(settings)
    given = (mails, contact.email.lower()), (texts, mobile_number(contact.phone))
    return [
        (table, seal.digest("receiver", value.encode()).hex()) for table, value in given if value
    ]
