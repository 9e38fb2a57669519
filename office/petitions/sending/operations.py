"""A letter's submission holds its petitions, its issue sends them, its annulment frees them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, select

from hub.clock import localtime
from hub.errors import UserError
from office.deadlines.calculator import Deadlines
from office.outgoing.reached import note_shown
from office.outgoing.series import LETTER
from office.petitions import store
from office.petitions.answering import mail
from office.petitions.answering.links import LINKS
from office.petitions.answering.notifications import notify_about_petitions, people_of
from office.petitions.answering.operations import UNSENT
from office.petitions.rules import Level, State, deadline_code
from office.petitions.sending import batches
from office.petitions.sending.batches import Kind
from office.petitions.sending.choices import waiting_petitions
from office.petitions.sending.tables import lines, transfers
from office.petitions.sending.texts import addressee_of
from office.petitions.tables import petitions
from office.units.addresses import address_of

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Row, RowMapping

    from office.kit.changes import Change
    from office.petitions.sending.choices import Choice

SERIES = {Kind.TRANSFER: "transfer", Kind.URGING: LETTER}


def submitted(choice: Choice, rows: Sequence[RowMapping], tx: Change, paper: int) -> None:
    """Note a letter's petitions, unless they changed or got another while it was typeset."""
    free = waiting_petitions(tx.connection, choice, localtime(tx.now).date())
    marks = {row["id"]: batches.mark(row) for row in rows}
    if not marks.items() <= {row["id"]: batches.mark(row) for row in free}.items():
        raise UserError("sending.changed_meanwhile")
    note_letter(tx, paper, choice.kind, rows)
    usual = address_of(tx.connection, addressee_of(tx.connection, choice.body, choice.central))
    if choice.address not in (None, usual):  # its link opens on issue
        link = LINKS.grant(tx, paper, choice.body, choice.address or usual)
        if not choice.address:
            LINKS.revoke(tx, link)


def note_letter(tx: Change, paper: int, kind: Kind, rows: Sequence[RowMapping]) -> None:
    first, central = rows[0], rows[0]["level"] == Level.CENTRAL
    to = {"addressee": addressee_of(tx.connection, first["body"], central), "central": central}
    tx.insert(transfers, id=paper, kind=kind, body=first["body"], unit=first["unit"], **to)
    for row in rows:
        tx.insert(lines, transfer=paper, petition=row["id"], mark=batches.mark(row))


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
    if letter.kind == Kind.TRANSFER:  # each petition's page opens it
        people = people_of(tx.connection, letter.unit, tx.now)
        note_shown(tx.connection, paper.id, [letter.body, letter.addressee], people)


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
