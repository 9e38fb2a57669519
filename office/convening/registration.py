"""A notice in the outgoing register: it takes its number there, or brings a typed one."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from db.summaries import read_outline_rows
from hub.app.session_index import outline_from_rows
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.convening.queries import SUBJECT, load_details
from office.convening.rules import blanks_in
from office.kit.database.live import read_live
from office.outgoing import operations
from office.outgoing.recipients import Delivery, deliveries_of, note_delivery
from office.outgoing.series import SUMMONS
from office.outgoing.tables import outgoing
from office.paperwork.store import Edition, load_editions, with_corrections
from office.registers.notation import number_key, tidy_notation

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Connection, Engine

    from hub.settings import Settings
    from office.convening.rules import Summons
    from office.kit.changes import Change

ADDRESSEES = text(LANGUAGES[0], "convening.addressees")


def blank_labels(language: str, blanks: Sequence[str]) -> str:
    return ", ".join(text(language, f"convening.slot_{name}") for name in blanks)


def refuse_blanks(language: str, blanks: Sequence[str]) -> None:
    if blanks:
        raise UserError("convening.blanks", blanks=blank_labels(language, blanks))


def check_numbering(office: Engine, settings: Settings, paper: int) -> None:
    """A notice that waits in the register may have got blanks since it was entered."""
    waiting = select(outgoing.c.subject).filter_by(id=paper, state=operations.State.ENTERED)
    with office.connect() as connection:
        subject = connection.scalar(waiting) or ""
        if not subject.startswith(SUBJECT):
            return
        session = int(subject.removeprefix(SUBJECT))
        details = load_details(connection, session)
    with read_live(settings) as connection:
        venue = outline_from_rows(read_outline_rows(connection, session)).session.venue
    refuse_blanks(settings.language, blanks_in(venue, details["place"], details["signer"]))


def update_signer(tx: Change, session: int, signer: str) -> None:
    """Correct the row that waits for a number, if there is one."""
    own = {"subject": f"{SUBJECT}{session}", "state": operations.State.ENTERED}
    if row := tx.connection.execute(select(outgoing).filter_by(**own)).first():
        operations.amend(tx, row, signer=signer)


def enter(tx: Change, session: int, summons: Summons) -> int:
    """Return the notice's row that waits for a number, made now if there is none."""
    if is_submitted(tx.connection, session):
        raise UserError("outgoing.already_submitted")
    subject = f"{SUBJECT}{session}"
    facts = {"title": summons.session, "signer": summons.details.signer}
    waiting = select(outgoing).filter_by(subject=subject, state=operations.State.ENTERED)
    if row := tx.connection.execute(waiting).first():
        operations.amend(tx, row, **facts)
        return int(row.id)
    own = {"subject": subject, "link": f"/office/sessions/{session}/convening", "series": SUMMONS}
    return operations.enter(tx, {**own, **facts, "recipients": [ADDRESSEES]}, tx.by.actor)


def _standing(connection: Connection, session: int) -> list[Edition]:
    """Return the notice's editions that are on their way or issued, with their corrections."""
    own = outgoing.c.subject.in_(with_corrections(connection, [f"{SUBJECT}{session}"]))
    return load_editions(connection, own, outgoing.c.state.in_(operations.STANDING))


def is_submitted(connection: Connection, session: int) -> bool:
    """Whether the notice has an edition for signing here, which then decides signer and number."""
    return not all(edition.only_entered for edition in _standing(connection, session))


def record_sending(tx: Change, session: int, summons: Summons, today: date) -> None:
    """Note in the register that a notice goes out. One without a number waits there for it."""
    notation = tidy_notation(summons.details.number)
    own = {number_key(row.notation, ()): row.id for row in _standing(tx.connection, session)}
    paper = own.get(number_key(notation, ()))
    if paper is None:
        paper = enter(tx, session, summons)
        if not notation:
            return
        operations.issue_as_written(tx, paper, notation, summons.details.day)
    for row in deliveries_of(tx.connection, [paper])[paper]:
        if row.name == ADDRESSEES and row.state == Delivery.UNSENT:
            note_delivery(tx, row, Delivery.SENT, today, "")
