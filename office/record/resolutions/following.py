"""Follows the journal: reads each adopted draft once, and takes back what lost its vote."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db import journal
from db.engine import reading_engine, write
from hub.catalogue import text
from hub.meeting.base import SECOND, Refused
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import ACTIVE, State, jobs
from office.kit.notices import notify
from office.outgoing import flow
from office.record.account import Account, Part
from office.record.reading import account_in
from office.record.resolutions import sources
from office.record.resolutions.attached import is_unread, read_annexes
from office.record.resolutions.decided import decided_in
from office.record.resolutions.records import (
    HUB,
    UNREAD,
    keep_text,
    list_path,
    made_row,
    row_of,
    rows_in,
)
from office.record.resolutions.secrecy import forget, forget_secrets
from office.record.resolutions.tables import resolutions, watched

if TYPE_CHECKING:
    from sqlalchemy import Connection, Engine, Row

    from hub.settings import Settings
    from office.record.resolutions.decided import Decided

DECIDING = ("ResultDeclared", "VoteAnnulled")
UNISSUED = (flow.State.SIGNING, flow.State.SIGNED)


def account_of(job: Job) -> Account:
    """Return it with the closed sittings: their amendments belong in the text too."""
    try:
        return account_in(job.settings, job.office, job.args["session"], Part.WHOLE)
    except Refused as refused:
        if refused.reason == "record.in_a_moment":
            raise Retry(refused.reason) from refused
        raise


def follow_soon(connection: Connection, session: int) -> None:
    """Queue the job unless it waits already."""
    waiting = select(jobs.c.args).filter_by(kind=FOLLOW.name, state=State.WAITING)
    if {"session": session} not in connection.scalars(waiting).all():
        enqueue(connection, FOLLOW, {"session": session})


def is_followed(connection: Connection, session: int) -> bool:
    active = select(jobs.c.args).where(jobs.c.kind.in_((FOLLOW.name, READ.name)))
    return {"session": session} in connection.scalars(active.where(jobs.c.state.in_(ACTIVE))).all()


def follow(office: Engine, settings: Settings, account: Account, now: int) -> None:
    """Bring a session's rows up to its account. For a job or a command."""
    account, told = _both_parts(office, settings, account)
    adopted, known = (
        {one.item: one for one in decided_in(part) if one.passed} for part in (account, told)
    )
    with change(office, HUB, now) as c:
        for row in rows_in(c.connection, account.session).values():
            if row.item in account.secret:
                forget(c, row)
            else:
                _check(c, row, adopted.get(row.item))
        for decided in adopted.values():
            row = made_row(c, account.session, decided.item)
            _veil(c, row, decided, known.get(decided.item))
            _note(c, row, decided)
        forget_secrets(c)  # marked since the account was read
    _read_waiting(office, settings, account.session)


def _both_parts(office: Engine, settings: Settings, account: Account) -> tuple[Account, Account]:
    """Return the whole account and the open one."""
    whole, told = (
        account_in(settings, office, account.session, part)
        if account.has_closed_part and account.part is not part
        else account
        for part in (Part.WHOLE, Part.OPEN)
    )
    return whole, told


def _veil(c: Change, row: Row[Any], decided: Decided, told: Decided | None) -> None:
    """Note how much of a decision was taken behind closed doors. A paper stays as it was sent."""
    closed = told is None or told.basis != decided.basis
    withheld = row.withheld if row.state in flow.STANDING else not told or told.vote != decided.vote
    if (row.closed, row.withheld) != (closed or withheld, withheld):
        c.update(resolutions, row.id, closed=closed or withheld, withheld=withheld)


def _check(c: Change, row: Row[Any], decided: Decided | None) -> None:
    """A paper is returned when a vote it rests on is annulled; an issued one needs a person."""
    if decided is None:
        keep_text(c.connection, row.id, basis="")
    basis = decided.basis if decided else ""
    if row.state in flow.STANDING and row.submitted_on != basis and row.basis != basis:
        if row.state in UNISSUED:
            flow.give_back(c, row.paper, text("vi", "resolutions.vote_fell"))
        notify(c.connection, row.owner, "resolutions.fell", c.now, link=list_path(row.session))


def _note(c: Change, row: Row[Any], decided: Decided) -> None:
    if row.basis == decided.basis:
        return
    keep_text(c.connection, row.id, basis=decided.basis, title=row.title or decided.title)
    if row.chosen or row.state in flow.STANDING:
        return
    found = sources.at_the_vote(c.connection, row.session, decided)
    version, issued_at = (found[-1].id, found[-1].issued_at) if found else (None, None)
    if version != row.version:
        unread = {"draft": [], "doubts": ["drafts"] if found[1:] else [], "reading": bool(found)}
        # Whoever has settled a point has vouched for another text.
        edits = [edit | {"matter": ""} for edit in row.edits if edit["key"]]
        keep_text(c.connection, row.id, version=version, issued_at=issued_at, edits=edits, **unread)


def _read_waiting(office: Engine, settings: Settings, session: int) -> None:
    with office.connect() as connection:
        rows = rows_in(connection, session).values()
    done = [_read(office, settings, row) for row in rows if row.reading]
    done += [read_annexes(office, settings, row) for row in rows if is_unread(row)]
    if not all(done):
        with write(office) as connection:
            enqueue(connection, READ, {"session": session}, at=queue_time(connection) + SECOND)


def _read(office: Engine, settings: Settings, row: Row[Any]) -> bool:
    """Store the words of a row's version; False while its pages are being made."""
    with office.connect() as connection:
        version = sources.version_of(connection, row.version)
        if version and sources.is_in_work(connection, version.rendition):
            return False
        version = sources.version_of(connection, row.version)
    found = sources.read(office, settings, version) if version else {"doubts": []}
    with write(office) as connection:
        now = row_of(connection, row.session, row.item)
        if now and now.reading and now.version == row.version:
            found["doubts"] += now.doubts
            keep_text(connection, row.id, **found, reading=False)
    return True


def _watch(job: Job) -> None:
    """Look for new results. Only the events since the last look are touched."""
    with job.office.connect() as connection:
        seen = {row.id: row.number for row in connection.execute(select(watched))}
    live = reading_engine(job.settings.data_dir, job.settings.database_url)
    try:
        with live.connect() as connection:
            heads = {
                one: journal.head(connection, one).number for one in journal.meetings(connection)
            }
            grown = {one: head for one, head in heads.items() if head != seen.get(one)}
            voted = [one for one in grown if _has_voted(connection, one, seen.get(one, 0))]
    finally:
        live.dispose()
    for session, head in grown.items():
        with write(job.office) as connection:
            connection.execute(watched.delete().filter_by(id=session))
            connection.execute(watched.insert().values(id=session, number=head))
            if session in voted:
                follow_soon(connection, session)


def _has_voted(connection: Connection, session: int, after: int) -> bool:
    event = journal.event.c
    new = select(event.number).where(event.meeting == session, event.number > after)
    return bool(connection.scalar(new.where(event.name.in_(DECIDING)).limit(1)))


def choose_version(connection: Connection, row: Row[Any], version: int, chosen: object) -> None:
    """Let the job read another version in place of the draft."""
    keep_text(connection, row.id, **UNREAD | {"reading": True, "version": version}, chosen=chosen)
    enqueue(connection, READ, {"session": row.session})


def _follow(job: Job) -> None:
    follow(job.office, job.settings, account_of(job), job.now)


def _read_later(job: Job) -> None:
    _read_waiting(job.office, job.settings, job.args["session"])


FOLLOW = JobKind("resolutions.following", _follow)
READ = JobKind("resolutions.reading", _read_later)
WATCH = JobKind("resolutions.watching", _watch, every=timedelta(seconds=10))
