"""A letter is submitted for signature; its issue sends its petitions, its annulment frees them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct, convert
from sqlalchemy import func, select

from hub.auth.audit import By
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, Outcome
from office.outgoing.flow import Submission, submit
from office.outgoing.letters import Sender, typeset
from office.outgoing.series import LETTER
from office.petitions import records
from office.petitions.answering import links, mailing
from office.petitions.answering.flow import UNSENT
from office.petitions.answering.telling import people_of, tell
from office.petitions.rules import Level, State, deadline_code
from office.petitions.sending import batches
from office.petitions.sending.batches import PATH, Kind
from office.petitions.sending.paper import addressee_of, official_of
from office.petitions.sending.tables import contacts, lines, transfers
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Row, RowMapping

    from office.kit.changes import Change

SERIES = {Kind.TRANSFER: "transfer", Kind.URGING: LETTER}


class Typeset(Struct, frozen=True):
    """A letter whose files are kept, and the petitions as they were when it was made."""

    kind: Kind
    rows: list[Any]
    official: Any
    pdf: str
    docx: str


def hand_in(c: Change, letter: Typeset) -> int:
    """Submit a letter, unless its petitions changed or got another while it was typeset."""
    first, today = letter.rows[0], hall_time(c.now).date()
    free = batches.rows_of(c.connection, letter.kind, first["id"], today)
    marks = {one["id"]: batches.mark(one) for one in letter.rows}
    if not marks.items() <= {one["id"]: batches.mark(one) for one in free}.items():
        raise Refused("sending.changed_meanwhile")
    paper = submit(c, _submission(c, letter), c.by.actor)
    note_letter(c, paper, letter.kind, letter.rows)
    return paper


def note_letter(c: Change, paper: int, kind: Kind, rows: Sequence[RowMapping]) -> None:
    first = rows[0]
    to = {
        "addressee": addressee_of(c.connection, first),
        "central": first["level"] == Level.CENTRAL,
    }
    c.insert(transfers, id=paper, kind=kind, body=first["body"], unit=first["unit"], **to)
    for row in rows:
        c.insert(lines, transfer=paper, petition=row["id"], mark=batches.mark(row))


def _submission(c: Change, letter: Typeset) -> Submission:
    official, made = letter.official, c.connection.scalar(select(func.count(transfers.c.id))) or 0
    title = official.title
    return Submission(
        subject=f"petitions:{made + 1}",
        series=SERIES[letter.kind],
        title=title[:1].lower() + title[1:] if official.kind else title,
        place=official.place,
        link=PATH,
        pdf=letter.pdf,
        docx=letter.docx,
        signers=official.signers,
        recipients=official.recipients,
    )


def remember_address(c: Change, name: str, address: str) -> None:
    if known := c.connection.scalar(select(contacts.c.id).filter_by(name=name)):
        c.update(contacts, known, address=address)
    elif address:
        c.insert(contacts, name=name, address=address)


def issued(c: Change, paper: Row[Any]) -> None:
    """Send the petitions. A letter that no longer tells the truth is not issued at all."""
    if (letter := batches.letter_of(c.connection, paper.id)) is None:
        return
    rows = batches.named_in(c.connection, paper.id)
    if codes := [one["code"] for one in rows if batches.is_outdated(letter.kind, one)]:
        raise Refused("sending.outdated", codes=", ".join(codes[:10]))
    if letter.kind == Kind.TRANSFER:
        _send(c, letter, rows)
    rows = batches.named_in(c.connection, paper.id)
    tell(c.connection, rows, f"answering.notice_{letter.kind}", c.now, number=paper.notation)


def _send(c: Change, letter: Row[Any], rows: Sequence[RowMapping]) -> None:
    due = Deadlines(c.connection).due(deadline_code(rows[0]["level"]), letter.day).day
    for row in rows:
        records.move(c, row["id"], State.SENT, transfer=letter.id, sent_on=letter.day, due=due)
    address = batches.address_of(c.connection, letter.addressee)
    if address and not people_of(c.connection, letter.unit, c.now):
        links.grant(c, letter.id, letter.body, address)


def annulled(c: Change, paper: Row[Any]) -> None:
    """Free what is still unanswered; an answer that was given stays."""
    sent = select(petitions).filter_by(transfer=paper.id, state=State.SENT)
    rows = c.connection.execute(sent).mappings().all()
    for row in rows:
        records.move(c, row["id"], State.CLASSIFIED, **UNSENT)
    if rows:
        tell(c.connection, rows, mailing.ANNULLED, c.now, number=paper.notation)
        facts = {"number": paper.notation, "count": len(rows)}
        mailing.post_annulment(c.connection, paper.id, facts, c.now)


def _submit_all(job: Job) -> Outcome:
    """Make a letter for each body. What an earlier attempt has submitted no longer waits."""
    sender, today = convert(job.args["sender"], Sender), hall_time(job.now).date()
    firsts = job.args["firsts"]
    for done in range(job.done, len(firsts)):
        job.progress(done, len(firsts))
        with job.office.connect() as connection:
            rows = batches.rows_of(connection, Kind.TRANSFER, firsts[done], today)
            if not rows:
                continue
            official = official_of(connection, Kind.TRANSFER, rows, sender, job.now)
        files = typeset(job.office, job.settings, official, lambda make, paper: make(paper))
        with change(job.office, By(job.owner or "", job.args["address"]), job.now) as c:
            job.require_lease(c.connection)
            hand_in(c, Typeset(Kind.TRANSFER, rows, official, *files))
    return Outcome("sending.all_submitted", link=PATH)


SUBMIT_ALL = JobKind("sending.submitting", _submit_all)
