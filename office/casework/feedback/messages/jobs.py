"""Queues messages for new reporters and steps.

They are found by polling the tables, so that no code that changes a case can forget a message.
"""

from collections.abc import Callable, Sequence

from sqlalchemy import ColumnElement, Connection, Table, func, select

from db.engine import write
from hub.auth.service import DAY, MINUTE
from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import identity, store
from office.casework.feedback.messages.tables import mails, swept, texts, zalo_news
from office.casework.feedback.rules import Channel, Reason, State, Step
from office.casework.feedback.tables import CaseStep, Reporter, reporters
from office.kit.database.records import fetch_all
from office.kit.database.rows import Values
from office.kit.jobs import Job
from office.kit.notices.sender import RETRY_PERIOD
from office.kit.zalo.consent import get_consent, mobile_number

BATCH = 100  # rows under one write lock
RECEIPTS_A_DAY = 5  # to one address: anybody's can be typed in
TIME_TO_UNDO = 2 * MINUTE
NEWS: dict[str, str] = {
    Step.ASKED: "question",
    Step.PUBLISHED: "answer",
    Step.REJECTED: "rejection",
    Step.MERGED: "merged",
}


def sweep(job: Job) -> None:
    """Queue a receipt for each new reporter, and news for each new step.

    Ids are given under the one write lock, so none turns up later below the last one seen.
    """
    _sweep(job, Reporter, _post_receipt)
    _sweep(job, CaseStep, _post_news)


def _sweep[SweptT: (Reporter, CaseStep)](
    job: Job, kind: type[SweptT], post: Callable[[Connection, Settings, SweptT, int], None]
) -> None:
    """Call `post` for each new record of a kind, in batches."""
    while _has_more(job, kind.stored_in):
        job.progress(0, 1)
        with write(job.office) as connection:
            for row in _take_batch(connection, kind, job.now):
                post(connection, job.settings, row, job.now)


def _after_last(table: Table) -> ColumnElement[bool]:
    """Return the SQL condition for the rows that no sweep has seen."""
    last = select(swept.c.upto).filter_by(name=table.name).scalar_subquery()
    return table.c.id > func.coalesce(last, 0)


def _has_more(job: Job, table: Table) -> bool:
    with job.office.connect() as connection:
        return bool(connection.scalar(select(table.c.id).where(_after_last(table)).limit(1)))


def _take_batch[SweptT: (Reporter, CaseStep)](
    connection: Connection, kind: type[SweptT], now: int
) -> list[SweptT]:
    """Mark the next batch as seen, and return those of it that are recent enough for a message."""
    table = kind.stored_in
    query = select(table).where(_after_last(table)).order_by(table.c.id).limit(BATCH)
    rows = fetch_all(connection, kind, query)
    if rows:
        connection.execute(swept.delete().filter_by(name=table.name))
        connection.execute(swept.insert().values(name=table.name, upto=rows[-1].id))
    return [row for row in rows if row.at > now - RETRY_PERIOD]


def _post_receipt(connection: Connection, settings: Settings, reporter: Reporter, now: int) -> None:
    """Queue a receipt for a new reporter, unless their address has had too many today."""
    if not identity.has_contact(reporter):
        return
    imported = store.get_case(connection, reporter.feedback).channel == Channel.IMPORT
    if imported and reporter.decides:
        return
    for table, receiver in _queues_for(connection, settings, reporter):
        earlier = select(func.count()).select_from(table).filter_by(receiver=receiver)
        earlier = earlier.where(table.c.key == "receipt", table.c.at > now - DAY)
        if connection.execute(earlier).scalar_one() < RECEIPTS_A_DAY:
            row = {"link": reporter.id, "key": "receipt", "facts": {}, "receiver": receiver}
            connection.execute(table.insert().values(**row, at=now, next_at=0))


def post_message(
    connection: Connection, settings: Settings, reporter: int, key: str, now: int
) -> None:
    """Queue a mail and a text to a reporter about something other than a step of their case."""
    for table, receiver in _queues_for(
        connection, settings, store.get_reporter(connection, reporter)
    ):
        row = {"link": reporter, "key": key, "facts": {}, "receiver": receiver}
        connection.execute(table.insert().values(**row, at=now, next_at=0))


def _post_news(connection: Connection, settings: Settings, step: CaseStep, now: int) -> None:
    """Queue messages about a step for the reporters whom it concerns."""
    if step.step not in NEWS:
        return
    case = store.get_case(connection, step.feedback)
    if case.state == State.REJECTED and case.reason == Reason.SPAM:
        return
    for reporter in _recipients(connection, case.id, step.step):
        follows = not reporter.decides or reporter.feedback != case.id
        key = "followed" if follows and step.step == Step.PUBLISHED else NEWS[step.step]
        row: Values = {"link": reporter.id, "key": key, "facts": {"step": step.id}, "at": now}
        row["next_at"] = min(now, step.at) + TIME_TO_UNDO
        for table, receiver in _queues_for(connection, settings, reporter):
            connection.execute(table.insert().values(**row, receiver=receiver))
        if get_consent(connection, identity.zalo_recipient(reporter.id)):
            connection.execute(zalo_news.insert().values(row))


def _recipients(connection: Connection, case_id: int, step: str) -> Sequence[Reporter]:
    """Return the reachable reporters who are notified of a step.

    A question or a merger goes to the first reporter. The end of a case goes to all, including
    those of merged cases.
    """
    reachable = select(reporters).where(identity.IS_REACHABLE).order_by(reporters.c.id)
    if step in (Step.ASKED, Step.MERGED):
        return fetch_all(connection, Reporter, reachable.filter_by(feedback=case_id, decides=True))
    query = reachable.where(reporters.c.feedback.in_(store.with_merged(case_id)))
    return fetch_all(connection, Reporter, query)


def _queues_for(
    connection: Connection, settings: Settings, reporter: Reporter
) -> list[tuple[Table, str]]:
    """Return the queue for each of a reporter's addresses, with a keyed digest of that address."""
    try:
        contact = identity.contact_of(connection, settings, reporter)
    except UserError:  # sealed by a key that is lost: it must not hold up the others
        return []
    seal = identity.key_of(settings)
    addresses = (mails, contact.email.lower()), (texts, mobile_number(contact.phone))
    return [
        (table, seal.digest("receiver", address.encode()).hex())
        for table, address in addresses
        if address
    ]
