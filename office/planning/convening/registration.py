"""Enters a notice in the outgoing register, which gives it a number or accepts a typed one."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import Connection, Engine, select

from db.summaries import read_outline_rows
from hub.app.session_index import outline_from_rows
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.settings import Settings
from office.kit.changes import Change
from office.kit.database.live import read_live
from office.kit.subjects import Subject
from office.papers.outgoing import operations
from office.papers.outgoing.recipients import Delivery, deliveries_of, note_delivery
from office.papers.outgoing.series import SUMMONS
from office.papers.outgoing.store import list_papers
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.store import Edition, load_editions, with_corrections
from office.papers.registers.notation import number_key, tidy_notation
from office.planning.convening.queries import SUBJECT, load_details
from office.planning.convening.rules import Summons, blanks_in

ADDRESSEES = text(LANGUAGES[0], "convening.addressees")


def blank_labels(language: str, blanks: Sequence[str]) -> str:
    return ", ".join(text(language, f"convening.slot_{name}") for name in blanks)


def refuse_blanks(language: str, blanks: Sequence[str]) -> None:
    if blanks:
        raise UserError("convening.blanks", blanks=blank_labels(language, blanks))


def check_numbering(office: Engine, settings: Settings, paper: int) -> None:
    """Refuse to number a notice whose venue, place or signer is blank.

    They may have been emptied since the notice was entered in the register.
    """
    waiting = select(outgoing.c.subject).filter_by(id=paper, state=operations.State.ENTERED)
    with office.connect() as connection:
        subject = connection.scalar(waiting) or ""
        if not subject.startswith(SUBJECT):
            return
        session = int(Subject.parse(subject).key)
        details = load_details(connection, session)
    with read_live(settings) as connection:
        venue = outline_from_rows(read_outline_rows(connection, session)).session.venue
    refuse_blanks(settings.language, blanks_in(venue, details["place"], details["signer"]))


def update_signer(tx: Change, session: int, signer: str) -> None:
    """Change the signer of the notice's entry that waits for a number, if there is one."""
    if paper := _find_unnumbered(tx.connection, session):
        operations.amend(tx, paper, signer=signer)


def _find_unnumbered(connection: Connection, session: int) -> OutgoingPaper | None:
    is_waiting = outgoing.c.state == operations.State.ENTERED
    papers = list_papers(connection, outgoing.c.subject == f"{SUBJECT}{session}", is_waiting)
    return next(iter(papers), None)


def enter(tx: Change, session: int, summons: Summons) -> int:
    """Create or update the notice's entry that waits for a number, and return its id."""
    if is_submitted(tx.connection, session):
        raise UserError("outgoing.already_submitted")
    subject = f"{SUBJECT}{session}"
    if paper := _find_unnumbered(tx.connection, session):
        operations.amend(tx, paper, title=summons.session, signer=summons.details.signer)
        return paper.id
    entry: operations.EnteredPaper = {
        "subject": subject,
        "link": f"/office/sessions/{session}/convening",
        "series": SUMMONS,
        "title": summons.session,
        "signer": summons.details.signer,
        "recipients": [ADDRESSEES],
    }
    return operations.enter(tx, entry, tx.by.actor)


def _standing_editions(connection: Connection, session: int) -> list[Edition]:
    """Return the notice's editions that are in progress or issued, with their corrections."""
    is_this_notice = outgoing.c.subject.in_(with_corrections(connection, [f"{SUBJECT}{session}"]))
    return load_editions(connection, is_this_notice, outgoing.c.state.in_(operations.STANDING))


def is_submitted(connection: Connection, session: int) -> bool:
    """Return whether the notice was submitted for signing, which fixes its signer and number."""
    return not all(edition.only_entered for edition in _standing_editions(connection, session))


def record_sending(tx: Change, session: int, summons: Summons, today: date) -> None:
    """Note in the register that a notice goes out. One without a number waits there for it."""
    notation = tidy_notation(summons.details.number)
    by_number = {
        number_key(row.notation, ()): row.id for row in _standing_editions(tx.connection, session)
    }
    paper = by_number.get(number_key(notation, ()))
    if paper is None:
        paper = enter(tx, session, summons)
        if not notation:
            return
        operations.issue_as_written(tx, paper, notation, summons.details.day)
    for row in deliveries_of(tx.connection, [paper])[paper]:
        if row.name == ADDRESSEES and row.state == Delivery.UNSENT:
            note_delivery(tx, row, Delivery.SENT, today, text(LANGUAGES[0], "convening.sent_how"))
