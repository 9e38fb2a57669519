"""Keeps the stored resolutions in step with the journal.

It reads each adopted draft once, and returns a paper whose vote is no longer valid.
"""

from datetime import timedelta

from sqlalchemy import Connection, Engine, select

from db import journal
from db.engine import write
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.record.sketch import council_journals
from hub.settings import Settings
from office.decisions.record.account import Account, Part
from office.decisions.record.loader import account_in
from office.decisions.record.minutes.adoption import notify_secretaries
from office.decisions.record.resolutions import sources
from office.decisions.record.resolutions.annexes import (
    follow_annexes,
    has_unread_annex,
    read_annexes,
)
from office.decisions.record.resolutions.composed import compose_texts, store_composed
from office.decisions.record.resolutions.decided import DraftDecision, draft_decisions
from office.decisions.record.resolutions.secrecy import forget, forget_secrets
from office.decisions.record.resolutions.store import (
    HUB,
    UNREAD,
    ResolutionWithText,
    TextColumns,
    find_resolution,
    get_or_create_resolution,
    lacks_details,
    list_path,
    resolutions_by_item,
    store_text,
)
from office.decisions.record.resolutions.tables import resolutions, watched
from office.decisions.record.resolutions.text.final_text import Edit
from office.decisions.record.resolutions.voted_draft import (
    lacks_voted,
    read_voted,
    store_voted_version,
)
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.jobs.queue import active_args, queue_time
from office.kit.jobs.tables import ACTIVE, State, jobs
from office.kit.notices import notify
from office.papers.outgoing import operations
from office.text.official.document import Official

DECIDING = ("ResultDeclared", "SheetDeclared", "VoteAnnulled", "ItemReopened")
UNISSUED = (operations.State.SIGNING, operations.State.SIGNED)


def account_of(job: Job, session: int) -> Account:
    """Return a session's whole account, since amendments of closed sittings count too."""
    try:
        return account_in(job.settings, job.office, session, Part.WHOLE)
    except UserError as refused:
        if refused.reason == "record.in_a_moment":
            raise Retry(refused.reason) from refused
        raise


def follow_soon(connection: Connection, session: int) -> None:
    """Queue the job that updates a session's resolutions, unless it is waiting already."""
    if SessionArgs(session) not in active_args(connection, FOLLOW, state=State.WAITING):
        enqueue(connection, FOLLOW, SessionArgs(session))


def is_followed(connection: Connection, session: int) -> bool:
    active = jobs.c.kind.in_((FOLLOW.name, READ.name)) & jobs.c.state.in_(ACTIVE)
    query = select(jobs.c.id).where(active, jobs.c.args["session"].as_integer() == session)
    return connection.scalar(query.limit(1)) is not None


def follow(office: Engine, settings: Settings, account: Account, now: int) -> None:
    """Update a session's stored resolutions from its account. Only jobs and commands call it."""
    account, open_account = _both_parts(office, settings, account)
    adopted, openly_adopted = (
        {
            draft_decision.item: draft_decision
            for draft_decision in draft_decisions(part)
            if draft_decision.stands
        }
        for part in (account, open_account)
    )
    composed = compose_texts(office, settings, account, adopted.values())
    with change(office, HUB, now) as tx:
        for row in resolutions_by_item(tx.connection, account.session).values():
            if row.item in account.secret:
                forget(tx, row)
            else:
                _check_votes(tx, row, adopted.get(row.item))
        for decided in adopted.values():
            row = get_or_create_resolution(tx, account.session, decided.item)
            _store_secrecy(tx, row, decided, openly_adopted.get(decided.item))
            _store_decision(tx, row, decided, composed.get(decided.vote))
            store_voted_version(tx.connection, account.session, decided)
        notify_secretaries(tx, open_account)
        forget_secrets(tx)  # marked since the account was read
    _read_waiting(office, settings, account.session)


def _both_parts(office: Engine, settings: Settings, account: Account) -> tuple[Account, Account]:
    whole, open_account = (
        account_in(settings, office, account.session, part)
        if account.has_closed_part and account.part is not part
        else account
        for part in (Part.WHOLE, Part.OPEN)
    )
    return whole, open_account


def _store_secrecy(
    tx: Change,
    row: ResolutionWithText,
    decided: DraftDecision,
    open_decision: DraftDecision | None,
) -> None:
    """Store whether a resolution rests on a closed sitting, and whether it was adopted in one.

    `open_decision` is the decision as the open account has it, if it does.
    """
    rests_on_closed = open_decision is None or open_decision.basis != decided.basis
    if row.state in operations.STANDING:  # a submitted paper stays as it was sent
        withheld = row.withheld
    else:
        withheld = open_decision is None or open_decision.vote != decided.vote
    closed = rests_on_closed or withheld
    if (row.closed, row.withheld) != (closed, withheld):
        tx.update(resolutions, row.id, closed=closed, withheld=withheld)


def _check_votes(tx: Change, row: ResolutionWithText, decided: DraftDecision | None) -> None:
    """Notify a paper's owner if its votes have changed, and send it back if it is unissued.

    `decided` is None if no vote adopts the resolution any more.
    """
    if decided is None:
        store_text(tx.connection, row.id, basis="")
    basis = decided.basis if decided else ""
    if decided and decided.supports(row.submitted_on):
        if row.submitted_on != basis:
            tx.update(resolutions, row.id, submitted_on=basis)
    elif row.state in operations.STANDING and row.submitted_on != basis and row.basis != basis:
        assert row.paper is not None, "it has a paper's state"
        assert row.owner is not None, "every paper has an owner"
        if row.state in UNISSUED:
            operations.give_back(tx, row.paper, text("vi", "resolutions.vote_fell"))
        notify(tx.connection, row.owner, "resolutions.fell", tx.now, link=list_path(row.session))


def _store_decision(
    tx: Change, row: ResolutionWithText, decided: DraftDecision, composed: Official | None
) -> None:
    """Store a new decision and, unless the paper is submitted, switch to the voted draft.

    A draft that the office chose stays, unless the council has since voted on a newer one.
    """
    if row.basis == decided.basis:
        return
    store_text(
        tx.connection, row.id, basis=decided.basis, title=row.title or decided.title, voted=None
    )
    if row.state in operations.STANDING:
        return
    versions = sources.at_the_vote(tx.connection, row.session, decided)
    follow_annexes(tx.connection, row, decided)
    if row.chosen:
        if not (versions and row.chosen["at"] < versions[-1].issued_at):
            return
        store_text(tx.connection, row.id, chosen=None)
    version, issued_at = (versions[-1].id, versions[-1].issued_at) if versions else (None, None)
    if version != row.version:
        # Points were settled for the old text, so they must be settled again.
        edits = [edit | {"matter": ""} for edit in row.edits if edit["key"]]
        store_text(
            tx.connection,
            row.id,
            title=decided.title,
            details=None,
            version=version,
            issued_at=issued_at,
            edits=edits,
            draft=[],
            doubts=["drafts"] if versions[1:] else [],
            reading=bool(versions),
        )
    if composed and not versions:
        store_composed(tx.connection, row.id, composed)


def _read_waiting(office: Engine, settings: Settings, session: int) -> None:
    """Read the drafts and annexes that are unread. Queue another run if some lack their pages."""
    with office.connect() as connection:
        rows = resolutions_by_item(connection, session).values()
    done = [_read(office, settings, row) for row in rows if row.reading or lacks_details(row)]
    done += [read_annexes(office, settings, row) for row in rows if has_unread_annex(row)]
    done += [read_voted(office, settings, row) for row in rows if row.voted and lacks_voted(row)]
    if not all(done):
        with write(office) as connection:
            enqueue(connection, READ, SessionArgs(session), at=queue_time(connection) + SECOND)


def _read(office: Engine, settings: Settings, row: ResolutionWithText) -> bool:
    """Store the words of a resolution's version. Return False while its pages are being made."""
    if (result := sources.read_if_ready(office, settings, row.version)) is None:
        return False
    with write(office) as connection:
        now = find_resolution(connection, row.session, row.item)
        if now and now.reading and now.version == row.version:
            result["doubts"] += now.doubts
            store_text(connection, row.id, **result, reading=False)
        elif now and lacks_details(now) and now.version == row.version:
            store_text(connection, row.id, details=result.get("details", {}))
    return True


def _watch(job: Job) -> None:
    """Queue the update of each session that has new results since the last run."""
    with job.office.connect() as connection:
        rows = connection.execute(select(watched).filter_by(with_grounds=True))
        seen = {row.id: row.number for row in rows}
    with read_live(job.settings) as connection:
        heads = {
            meeting: journal.head(connection, meeting).number
            for meeting in council_journals(connection)
        }
        grown = {value: head for value, head in heads.items() if head != seen.get(value)}
        voted = [value for value in grown if _has_voted(connection, value, seen.get(value, 0))]
    for session, head in grown.items():
        with write(job.office) as connection:
            connection.execute(watched.delete().filter_by(id=session))
            connection.execute(watched.insert().values(id=session, number=head, with_grounds=True))
            if session in voted:
                follow_soon(connection, session)


def _has_voted(connection: Connection, session: int, after: int) -> bool:
    """Return whether a result was declared or undone after this event."""
    event = journal.event.c
    new = select(event.number).where(event.meeting == session, event.number > after)
    return bool(connection.scalar(new.where(event.name.in_(DECIDING)).limit(1)))


def choose_version(
    connection: Connection, row: ResolutionWithText, version: int, chosen: Edit
) -> None:
    """Replace a resolution's draft with another version, which the job will then read."""
    columns: TextColumns = {**UNREAD, "reading": True, "version": version, "chosen": chosen}
    store_text(connection, row.id, **columns)


def _follow(job: Job[SessionArgs]) -> None:
    follow(job.office, job.settings, account_of(job, job.args.session), job.now)


def _read_later(job: Job[SessionArgs]) -> None:
    _read_waiting(job.office, job.settings, job.args.session)


FOLLOW = JobKind("resolutions.following", _follow, args=SessionArgs)
READ = JobKind("resolutions.reading", _read_later, args=SessionArgs)
WATCH = JobKind("resolutions.watching", _watch, every=timedelta(seconds=10))
