"""What happens to a letter's petitions when it is submitted, issued, delivered or annulled."""

from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import exists, select

from hub.clock import localtime
from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.answering import mail
from office.casework.petitions.answering.links import LINKS
from office.casework.petitions.answering.notifications import notify_about_petitions, people_of
from office.casework.petitions.answering.operations import UNSENT
from office.casework.petitions.rules import Level, State, deadline_code
from office.casework.petitions.sending import batches
from office.casework.petitions.sending.batches import Kind, SubmittedLetter
from office.casework.petitions.sending.choices import LetterChoice, waiting_petitions
from office.casework.petitions.sending.tables import lines, transfers
from office.casework.petitions.sending.texts import addressee_of
from office.casework.petitions.tables import Petition, petitions
from office.council.deadlines.calculator import Deadlines
from office.council.units.addresses import address_of
from office.kit.changes import Change
from office.papers.outgoing.reached import note_shown
from office.papers.outgoing.series import LETTER
from office.papers.outgoing.tables import OutgoingPaper

SERIES = {Kind.TRANSFER: "transfer", Kind.URGING: LETTER}


def submitted(
    choice: LetterChoice, rows: Sequence[Petition], marks: Mapping[int, str], tx: Change, paper: int
) -> None:
    """Record a submitted letter's petitions, and the address chosen for it.

    `marks` are those from when it was worded.
    Raise UserError if a petition changed or got another letter while this one was typeset.
    """
    free = waiting_petitions(tx.connection, choice, localtime(tx.now).date())
    if not marks.items() <= batches.marks(tx.connection, free).items():
        raise UserError("sending.changed_meanwhile")
    note_letter(tx, paper, choice.kind, rows)
    usual = address_of(tx.connection, addressee_of(tx.connection, choice.body, choice.central))
    if choice.address not in (None, usual):  # its link opens on issue
        link = LINKS.grant(tx, paper, choice.body, choice.address or usual)
        if not choice.address:
            LINKS.revoke(tx, link)


def note_letter(tx: Change, paper: int, kind: Kind, rows: Sequence[Petition]) -> None:
    first, central = rows[0], rows[0].level == Level.CENTRAL
    to = {"addressee": addressee_of(tx.connection, first.body, central), "central": central}
    tx.insert(transfers, id=paper, kind=kind, body=first.body, unit=first.unit, **to)
    for petition, mark in batches.marks(tx.connection, rows).items():
        tx.insert(lines, transfer=paper, petition=petition, mark=mark)


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Send an issued letter's petitions and notify the body.

    Raise UserError, which stops the issue, if a petition has changed since the letter was made.
    """
    if (letter := batches.find_letter(tx.connection, paper.id)) is None:
        return
    rows = batches.petitions_in_letter(tx.connection, paper.id)
    if codes := [petition.code for petition in rows if batches.is_outdated(letter.kind, petition)]:
        raise UserError("sending.outdated", codes=", ".join(codes[:10]))
    if letter.kind == Kind.TRANSFER:
        _send(tx, letter, rows)
    rows = batches.petitions_in_letter(tx.connection, paper.id)
    notify_about_petitions(
        tx.connection, rows, f"answering.notice_{letter.kind}", tx.now, number=paper.notation
    )
    if letter.kind == Kind.TRANSFER:  # each petition's page opens it
        people = people_of(tx.connection, letter.unit, tx.now)
        note_shown(tx.connection, paper.id, [letter.body, letter.addressee], people)


def _send(tx: Change, letter: SubmittedLetter, rows: Sequence[Petition]) -> None:
    """Mark petitions as sent with their deadline, and grant a link to a body without accounts."""
    assert letter.day is not None  # it has just been issued
    due = Deadlines(tx.connection).due(deadline_code(rows[0].level), letter.day).day
    for petition in rows:
        store.move(tx, petition.id, State.SENT, transfer=letter.id, sent_on=letter.day, due=due)
    address = address_of(tx.connection, letter.addressee)
    is_addressed = tx.connection.scalar(select(exists().where(LINKS.subject == letter.id)))
    if address and not is_addressed and not people_of(tx.connection, letter.unit, tx.now):
        LINKS.grant(tx, letter.id, letter.body, address)


def note_delivery(tx: Change, letter: SubmittedLetter, day: date | None, today: date) -> None:
    """Save the day on which the body received a letter, and count the deadlines from it.

    Calling it again corrects the day. Raise UserError unless the letter is an issued transfer and
    the day lies between its issue and today.
    """
    if letter.kind != Kind.TRANSFER or letter.state != "issued":
        raise UserError("outgoing.moved_on")
    assert letter.day is not None  # an issued letter has one
    if day is None or not letter.day <= day <= today:
        raise UserError("sending.delivery_wrong")
    tx.update(transfers, letter.id, delivered_on=day)
    deadlines = Deadlines(tx.connection)
    for petition in store.list_petitions(tx.connection, petitions.c.transfer == letter.id):
        store.amend(tx, petition.id, due=deadlines.due(deadline_code(petition.level), day).day)


def annulled(tx: Change, paper: OutgoingPaper) -> None:
    """Take back an annulled letter's unanswered petitions and tell the body. Answers stay."""
    sent = petitions.c.transfer == paper.id, petitions.c.state == State.SENT
    rows = store.list_petitions(tx.connection, *sent)
    for petition in rows:
        store.move(tx, petition.id, State.CLASSIFIED, **UNSENT)
    if rows:
        notify_about_petitions(tx.connection, rows, mail.ANNULLED, tx.now, number=paper.notation)
        facts = {"number": paper.notation, "count": len(rows)}
        mail.post_annulment(tx.connection, paper.id, facts, tx.now)
