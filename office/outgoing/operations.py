"""The steps of an outgoing paper. Each is one change, so a crash leaves it before or after."""

from __future__ import annotations

from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.errors import UserError
from office.kit.council.workspace import (
    call_in_workspace,
)
from office.kit.derived_columns import derived_values
from office.kit.notices import notify
from office.kit.notices.inbox import mark_read
from office.kit.notices.tables import notice
from office.kit.registry import slices
from office.outgoing.recipients import add_recipients, addressees
from office.outgoing.series import (
    UsedNumbers,
    clock_doubt,
    kind_of,
    next_number,
    title_of,
    workspace_of,
)
from office.outgoing.tables import outgoing, signers

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import date

    from sqlalchemy import Connection, Engine, Row

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.slice import SigningNote
    from office.outgoing.series import Allotment


class State(StrEnum):
    SIGNING = auto()
    SIGNED = auto()  # by every person; it waits for number and seal
    ISSUED = auto()
    RETURNED = auto()
    ANNULLED = auto()  # its number stays taken
    NUMBERED = auto()  # it waits for its scan, or unless `by_hand` for its seal
    ENTERED = auto()  # typed into the register, not submitted; it waits for its number


STANDING = (State.SIGNING, State.SIGNED, State.NUMBERED, State.ISSUED)
UNISSUED = (State.SIGNING, State.SIGNED, State.ENTERED, State.NUMBERED)
IN_BOOK = (State.NUMBERED, State.ISSUED, State.ANNULLED)
TURN = "signing.notice_turn"
VOID = "signing.notice_void"
CORRECTION = "correction"  # `correction:12` is the subject of the paper that replaces row 12


def active_edition(connection: Connection, subject: str) -> Row[Any] | None:
    """Return the edition that is on its way or issued. While there is one, its source is locked."""
    query = select(outgoing).filter_by(subject=subject).where(outgoing.c.state.in_(STANDING))
    return connection.execute(query).first()


def awaits_seal(row: Row[Any]) -> bool:
    """Return whether everybody has signed a paper digitally, and it is not issued yet."""
    return bool(row.state == State.SIGNED or (row.state == State.NUMBERED and not row.by_hand))


def waiting_signers(connection: Connection, paper: int) -> Sequence[Row[Any]]:
    waiting = select(signers).filter_by(outgoing=paper, signed_at=None).order_by(signers.c.id)
    return connection.execute(waiting).all()


def next_signer(connection: Connection, paper: int) -> Row[Any] | None:
    return next(iter(waiting_signers(connection, paper)), None)


def signed_by(connection: Connection, paper: int) -> set[str]:
    """Return the accounts of those who have signed a paper digitally."""
    query = select(signers.c.person).filter_by(outgoing=paper)
    return set(connection.scalars(query.where(signers.c.signed_at.is_not(None)))) - {""}


def enter(tx: Change, values: Mapping[str, Any], owner: str) -> int:
    """Take in a paper that was written and signed elsewhere; it needs `series` and `title`."""
    blank = dict.fromkeys(("subject", "place", "link", "head", "signer"), "")
    own = {"state": State.ENTERED, "owner": owner, "by_hand": True}
    return insert_paper(tx, {**blank, "recipients": [], **values, **own})


def amend(tx: Change, row: Row[Any], /, **values: Any) -> None:
    """Set columns of a paper, and those that follow from them."""
    tx.update(outgoing, row.id, **values, **_derived({**row._mapping, **values}))


def check_signing(office: Engine, settings: Settings, paper: int) -> None:
    """Let the paper's source refuse. It may take seconds, so call it outside a change."""
    for entry in slices():
        if entry.before_signing:
            entry.before_signing(office, settings, paper)


def signing_notes(request: PageRequest, paper: int) -> list[SigningNote]:
    return [
        note
        for entry in slices()
        if entry.signing_notes
        for note in entry.signing_notes(request, paper)
    ]


def add_signature(tx: Change, paper: int, field: str, before: str, after: str) -> None:
    """Replace the PDF `before` by `after`, which the next signer has signed."""
    _in_state(tx, paper, State.SIGNING)
    add_signatures(tx, paper, [field], before, after)


def add_signatures(tx: Change, paper: int, fields: Sequence[str], before: str, after: str) -> None:
    """The same for the next signers. All those of a numbered paper must have signed."""
    row = _in_state(tx, paper, State.SIGNING, State.NUMBERED)
    waiting, is_numbered = waiting_signers(tx.connection, paper), row.state == State.NUMBERED
    due = waiting if is_numbered else waiting[: len(fields)]
    if row.pdf != before or [signer.field for signer in due] != list(fields):
        raise UserError("outgoing.moved_on")
    for signer in due:
        tx.update(signers, signer.id, signed_at=tx.now)
    if is_numbered:
        tx.update(outgoing, paper, pdf=after, by_hand=False)
        return
    state = State.SIGNING if next_signer(tx.connection, paper) else State.SIGNED
    tx.update(outgoing, paper, pdf=after, state=state)
    notify_next_signer(tx, paper, title_of(row.series, row.title))


def notify_next_signer(tx: Change, paper: int, title: str) -> None:
    _end_turn(tx, paper)
    signer, link = next_signer(tx.connection, paper), f"/office/signing/{paper}"
    if signer and signer.person:
        notify(tx.connection, signer.person, TURN, tx.now, link=link, title=title)


def _end_turn(tx: Change, paper: int) -> None:
    """Let no unread notice or mail ask for a signature that is given or no longer wanted."""
    asking = select(notice).filter_by(key=TURN, link=f"/office/signing/{paper}", read_at=None)
    theirs = notice.c.person.in_(select(signers.c.person).filter_by(outgoing=paper))
    for row in tx.connection.execute(asking.where(theirs)).all():
        mark_read(tx.connection, row.person, row.id, row.id, tx.now)


def give_back(tx: Change, paper: int, reason: str) -> None:
    """Stop a paper that has no number yet, and tell whoever has signed it."""
    _in_state(tx, paper, State.SIGNING, State.SIGNED, State.ENTERED)
    tx.update(outgoing, paper, state=State.RETURNED, reason=_needed(reason))
    _end_turn(tx, paper)
    withdrawn = _in_state(tx, paper, State.RETURNED)
    # Its page gives the reason, unless a state secret has taken its file.
    link = f"/office/signing/{paper}" if withdrawn.pdf else "/office"
    title = title_of(withdrawn.series, withdrawn.title)
    for person in sorted(signed_by(tx.connection, paper) - {tx.by.actor}):
        notify(tx.connection, person, VOID, tx.now, link=link, title=title)
    for entry in slices():
        if entry.withdrawn:
            call_in_workspace(workspace_of(withdrawn.series), entry.withdrawn, tx, withdrawn)


def issue(tx: Change, paper: int, allotment: Allotment, sealed: str | None) -> None:
    """Take the number that the PDF `sealed` shows, unless another office was quicker."""
    if allotment.taken_as:
        _issue(tx, _in_state(tx, paper, State.NUMBERED), pdf=sealed)
        return
    row = _in_state(tx, paper, State.SIGNED, State.ENTERED)
    _issue(tx, row, pdf=sealed, **_taken(tx, row, allotment))


def number_on_paper(tx: Change, paper: int, allotment: Allotment) -> None:
    """Take the number of a submitted paper that was signed in ink, to be written on it."""
    row = _in_state(tx, paper, State.SIGNING, State.SIGNED)
    amend(tx, row, state=State.NUMBERED, by_hand=True, **_taken(tx, row, allotment))
    _end_turn(tx, paper)


def issue_scan(tx: Change, paper: int, scan: str) -> None:
    _issue(tx, _in_state(tx, paper, State.NUMBERED), pdf=scan, by_hand=True)


def issue_as_written(tx: Change, paper: int, notation: str, day: date) -> None:
    """Record a paper that got its number outside the register; its series will pass over it."""
    row = _in_state(tx, paper, State.ENTERED)
    used = UsedNumbers(tx.connection, day)
    if others := used.papers_with(notation, row.series):
        raise UserError("outgoing.number_used", number=others[0].notation)
    if used.is_typed(notation, row.series):
        raise UserError("outgoing.number_typed", number=notation)
    _issue(tx, row, notation=notation, year=day.year, day=day)


def annul(tx: Change, paper: int, reason: str) -> None:
    _in_state(tx, paper, State.ISSUED, State.NUMBERED)
    tx.update(outgoing, paper, state=State.ANNULLED, reason=_needed(reason))
    annulled = _in_state(tx, paper, State.ANNULLED)
    for entry in slices():
        if entry.annulled:
            call_in_workspace(workspace_of(annulled.series), entry.annulled, tx, annulled)


def insert_paper(tx: Change, values: dict[str, Any]) -> int:
    derived = _derived({"notation": "", "note": "", **values})
    return int(tx.insert(outgoing, **values, **derived, submitted_at=tx.now))


def _derived(row: Mapping[Any, Any]) -> dict[str, str]:
    return derived_values(outgoing, row) | {"kind": kind_of(row["series"])}


def _taken(tx: Change, row: Row[Any], allotment: Allotment) -> dict[str, Any]:
    day = allotment.day
    if doubt := clock_doubt(tx.connection, row.series, day):
        raise doubt
    if next_number(tx.connection, row.series, day, row.drafter) != allotment:
        raise UserError("outgoing.number_taken", number=allotment.notation)
    return {
        "number": allotment.number,
        "notation": allotment.notation,
        "year": day.year,
        "day": day,
    }


def _issue(tx: Change, row: Row[Any], **values: Any) -> None:
    names, kept_by = addressees(row.recipients)
    amend(tx, row, state=State.ISSUED, kept_by=row.kept_by or kept_by, **values)
    add_recipients(tx, row.id, names)
    issued = _in_state(tx, row.id, State.ISSUED)
    for entry in slices():
        if entry.issued:
            call_in_workspace(workspace_of(row.series), entry.issued, tx, issued)


def _in_state(tx: Change, paper: int, *states: State) -> Row[Any]:
    row = tx.connection.execute(select(outgoing).filter_by(id=paper)).first()
    if row is None or row.state not in states:
        raise UserError("outgoing.moved_on")
    return row


def _needed(reason: str) -> str:
    if not reason.strip():
        raise UserError("outgoing.reason_needed")
    return reason.strip()
