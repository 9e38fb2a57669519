"""A letter is submitted for signature; its issue sends its petitions, its annulment frees them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import exists, func, select

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.base import UserError
from office.assignments.contacts import address_of
from office.deadlines.calculator import Deadlines
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, Outcome
from office.outgoing.letters import Sender, typeset, with_symbol
from office.outgoing.operations import Submission, submit
from office.outgoing.series import LETTER, own_series
from office.petitions import store
from office.petitions.answering import mail
from office.petitions.answering.links import LINKS
from office.petitions.answering.notifications import notify_about_petitions, people_of
from office.petitions.answering.operations import UNSENT
from office.petitions.rules import Level, State, deadline_code
from office.petitions.sending import batches
from office.petitions.sending.batches import PATH, Kind
from office.petitions.sending.paper import addressee_of, official_of
from office.petitions.sending.tables import lines, transfers
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Row, RowMapping

    from office.kit.changes import Change

SERIES = {Kind.TRANSFER: "transfer", Kind.URGING: LETTER}


class SubmitArgs(Struct, frozen=True):
    firsts: tuple[int, ...]  # the first petition of each letter
    sender: Sender
    address: str


class Typeset(Struct, frozen=True):
    """A letter whose files are kept, and the petitions as they were when it was made."""

    kind: Kind
    rows: list[Any]
    official: Any
    pdf: str
    docx: str


def submit_letter(tx: Change, letter: Typeset) -> int:
    """Submit a letter, unless its petitions changed or got another while it was typeset."""
    first, today = letter.rows[0], localtime(tx.now).date()
    free = batches.rows_of(tx.connection, letter.kind, first["id"], today)
    marks = {row["id"]: batches.mark(row) for row in letter.rows}
    if not marks.items() <= {row["id"]: batches.mark(row) for row in free}.items():
        raise UserError("sending.changed_meanwhile")
    paper = submit(tx, _submission(tx, letter), tx.by.actor)
    note_letter(tx, paper, letter.kind, letter.rows)
    return paper


def address_letter(tx: Change, paper: int, petition: RowMapping, address: str) -> None:
    """Send one letter to another address than the body's, or to none. Its link opens on issue."""
    usual = address_of(tx.connection, addressee_of(tx.connection, petition))
    if address != usual:
        link = LINKS.grant(tx, paper, petition["body"], address or usual)
        if not address:
            LINKS.revoke(tx, link)


def note_letter(tx: Change, paper: int, kind: Kind, rows: Sequence[RowMapping]) -> None:
    first = rows[0]
    to = {
        "addressee": addressee_of(tx.connection, first),
        "central": first["level"] == Level.CENTRAL,
    }
    tx.insert(transfers, id=paper, kind=kind, body=first["body"], unit=first["unit"], **to)
    for row in rows:
        tx.insert(lines, transfer=paper, petition=row["id"], mark=batches.mark(row))


def _submission(tx: Change, letter: Typeset) -> Submission:
    official, result = (
        letter.official,
        tx.connection.scalar(select(func.count(transfers.c.id))) or 0,
    )
    title = official.title
    return Submission(
        subject=f"petitions:{result + 1}",
        series=own_series(SERIES[letter.kind]),
        title=title[:1].lower() + title[1:] if official.kind else title,
        place=official.place,
        link=PATH,
        pdf=letter.pdf,
        docx=letter.docx,
        signers=official.signers,
        recipients=official.recipients,
    )


def issued(tx: Change, paper: Row[Any]) -> None:
    """Send the petitions. A letter that no longer tells the truth is not issued at all."""
    if (letter := batches.letter_of(tx.connection, paper.id)) is None:
        return
    rows = batches.petitions_in_letter(tx.connection, paper.id)
    if codes := [row["code"] for row in rows if batches.is_outdated(letter.kind, row)]:
        raise UserError("sending.outdated", codes=", ".join(codes[:10]))
    if letter.kind == Kind.TRANSFER:
        _send(tx, letter, rows)
    rows = batches.petitions_in_letter(tx.connection, paper.id)
    notify_about_petitions(
        tx.connection, rows, f"answering.notice_{letter.kind}", tx.now, number=paper.notation
    )


def _send(tx: Change, letter: Row[Any], rows: Sequence[RowMapping]) -> None:
    due = Deadlines(tx.connection).due(deadline_code(rows[0]["level"]), letter.day).day
    for row in rows:
        store.move(tx, row["id"], State.SENT, transfer=letter.id, sent_on=letter.day, due=due)
    address = address_of(tx.connection, letter.addressee)
    is_addressed = tx.connection.scalar(select(exists().where(LINKS.subject == letter.id)))
    if address and not is_addressed and not people_of(tx.connection, letter.unit, tx.now):
        LINKS.grant(tx, letter.id, letter.body, address)


def note_delivery(tx: Change, letter: Row[Any], day: date | None, today: date) -> None:
    """Count the deadlines from the body's receipt. Noting it again corrects the day."""
    if letter.kind != Kind.TRANSFER or letter.state != "issued":
        raise UserError("outgoing.moved_on")
    if day is None or not letter.day <= day <= today:
        raise UserError("sending.delivery_wrong")
    tx.update(transfers, letter.id, delivered_on=day)
    deadlines = Deadlines(tx.connection)
    for row in tx.connection.execute(select(petitions).filter_by(transfer=letter.id)).all():
        store.amend(tx, row.id, due=deadlines.due(deadline_code(row.level), day).day)


def annulled(tx: Change, paper: Row[Any]) -> None:
    """Free what is still unanswered; an answer that was given stays."""
    sent = select(petitions).filter_by(transfer=paper.id, state=State.SENT)
    rows = tx.connection.execute(sent).mappings().all()
    for row in rows:
        store.move(tx, row["id"], State.CLASSIFIED, **UNSENT)
    if rows:
        notify_about_petitions(tx.connection, rows, mail.ANNULLED, tx.now, number=paper.notation)
        facts = {"number": paper.notation, "count": len(rows)}
        mail.post_annulment(tx.connection, paper.id, facts, tx.now)


def _submit_all(job: Job[SubmitArgs]) -> Outcome:
    """Make a letter for each body. What an earlier attempt has submitted no longer waits."""
    sender, today = job.args.sender, localtime(job.now).date()
    firsts = job.args.firsts
    for done in range(job.done, len(firsts)):
        job.progress(done, len(firsts))
        with job.office.connect() as connection:
            rows = batches.rows_of(connection, Kind.TRANSFER, firsts[done], today)
            if not rows:
                continue
            official = official_of(connection, Kind.TRANSFER, rows, sender, job.now)
        official = with_symbol(job.office, official, own_series(SERIES[Kind.TRANSFER]))
        files = typeset(job.office, job.settings, official)
        with change(job.office, ActingUser(job.owner or "", job.args.address), job.now) as tx:
            job.require_lease(tx.connection)
            submit_letter(tx, Typeset(Kind.TRANSFER, rows, official, *files))
    return Outcome("sending.all_submitted", link=PATH)


SUBMIT_ALL = JobKind("sending.submitting", _submit_all, args=SubmitArgs)
