"""Takes an outgoing paper through signing, numbering and issue, or returns or annuls it.

Each step is one transaction, so a crash never leaves it half done.
"""

from collections.abc import Sequence
from datetime import date
from enum import StrEnum, auto
from typing import Any, Required, TypedDict

from sqlalchemy import Connection, Engine, select

from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.council.workspace import (
    call_in_workspace,
)
from office.kit.database.records import fetch_all, fetch_first, get_or_404
from office.kit.database.rows import Values
from office.kit.derived_columns import derived_values
from office.kit.notices import notify
from office.kit.notices.inbox import mark_read
from office.kit.notices.tables import notice
from office.kit.registry import implementations_of
from office.papers.outgoing.hooks import (
    BEFORE_SIGNING,
    PAPER_ANNULLED,
    PAPER_ISSUED,
    PAPER_WITHDRAWN,
    SIGNING_NOTES,
    SigningNote,
)
from office.papers.outgoing.recipients import add_recipients, addressees
from office.papers.outgoing.series import (
    RESOLUTION,
    Allotment,
    UsedNumbers,
    clock_doubt,
    kind_of,
    next_number,
    title_of,
    workspace_of,
)
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper, PaperSigner, outgoing, signers


class EnteredPaper(TypedDict, total=False):
    series: Required[str]
    title: Required[str]
    subject: str
    session: int
    link: str
    signer: str
    drafter: str
    recipients: list[str]
    kept_by: str
    copies: int | None
    note: str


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
TURN_NOTICE = "signing.notice_turn"
VOID_NOTICE = "signing.notice_void"
CORRECTION = "correction"  # `correction:12` is the subject of the paper that replaces row 12


def active_edition(connection: Connection, subject: str) -> OutgoingPaper | None:
    """Return the subject's paper that is being signed, numbered or issued, if there is one.

    While there is one, its source is locked.

    "Its source" is the text or record from which the paper was made.
    """
    query = select(outgoing).filter_by(subject=subject).where(outgoing.c.state.in_(STANDING))
    return fetch_first(connection, OutgoingPaper, query)


def awaits_seal(paper: OutgoingPaper) -> bool:
    """Return whether everybody has signed a paper digitally, and it is not issued yet."""
    return paper.state == State.SIGNED or (paper.state == State.NUMBERED and not paper.by_hand)


def waiting_signers(connection: Connection, paper: int) -> list[PaperSigner]:
    """Return those who have yet to sign a paper, in the order in which they sign."""
    waiting = select(signers).filter_by(outgoing=paper, signed_at=None).order_by(signers.c.id)
    return fetch_all(connection, PaperSigner, waiting)


def next_signer(connection: Connection, paper: int) -> PaperSigner | None:
    return next(iter(waiting_signers(connection, paper)), None)


def signed_by(connection: Connection, paper: int) -> set[str]:
    query = select(signers.c.person).filter_by(outgoing=paper)
    return set(connection.scalars(query.where(signers.c.signed_at.is_not(None)))) - {""}


def enter(tx: Change, values: EnteredPaper, owner: str) -> int:
    """Enter a paper that was written and signed elsewhere, and return its id."""
    blank = dict.fromkeys(("subject", "place", "link", "head", "signer"), "")
    entered = {"state": State.ENTERED, "owner": owner, "by_hand": True}
    return insert_paper(tx, {**blank, "recipients": [], **values, **entered})


def amend(tx: Change, paper: OutgoingPaper, /, **values: Any) -> None:
    """Update columns of a paper, together with the columns derived from them."""
    tx.update(outgoing, paper.id, **values, **_derived_columns({**paper.as_dict(), **values}))


def check_signing(office: Engine, settings: Settings, paper: int) -> None:
    """Call each slice's `before_signing`, which may refuse the paper with a UserError.

    It may take seconds, so call it outside a change.
    """
    for hook in implementations_of(BEFORE_SIGNING):
        hook(office, settings, paper)


def check_issuing(office: Engine, settings: Settings, paper: OutgoingPaper) -> None:
    """Refuse to issue a numbered resolution with its scan if it could no longer be signed."""
    if paper.state == State.NUMBERED and kind_of(paper.series) == RESOLUTION:
        check_signing(office, settings, paper.id)


def signing_notes(request: PageRequest, paper: int) -> list[SigningNote]:
    return [note for hook in implementations_of(SIGNING_NOTES) for note in hook(request, paper)]


def add_signature(tx: Change, paper: int, field: str, before: str, after: str) -> None:
    """Replace the PDF `before` by `after`, which the next signer has signed."""
    _require_state(tx, paper, State.SIGNING)
    add_signatures(tx, paper, [field], before, after)


def add_signatures(
    tx: Change, paper_id: int, fields: Sequence[str], before: str, after: str
) -> None:
    """Replace the PDF `before` by `after`, in which the next signers have signed `fields`.

    If the paper is already numbered, all its remaining signers must have signed.
    """
    paper = _require_state(tx, paper_id, State.SIGNING, State.NUMBERED)
    waiting, is_numbered = waiting_signers(tx.connection, paper_id), paper.state == State.NUMBERED
    due = waiting if is_numbered else waiting[: len(fields)]
    if paper.pdf != before or [signer.field for signer in due] != list(fields):
        raise UserError("outgoing.moved_on")
    for signer in due:
        tx.update(signers, signer.id, signed_at=tx.now)
    if is_numbered:
        tx.update(outgoing, paper_id, pdf=after, by_hand=False)
        return
    state = State.SIGNING if next_signer(tx.connection, paper_id) else State.SIGNED
    tx.update(outgoing, paper_id, pdf=after, state=state)
    notify_next_signer(tx, paper_id, title_of(paper.series, paper.title))


def notify_next_signer(tx: Change, paper: int, title: str) -> None:
    """Tell the next signer that it is their turn, and clear the earlier notices."""
    _clear_turn_notices(tx, paper)
    signer, link = next_signer(tx.connection, paper), f"/office/signing/{paper}"
    if signer and signer.person:
        notify(tx.connection, signer.person, TURN_NOTICE, tx.now, link=link, title=title)


def _clear_turn_notices(tx: Change, paper: int) -> None:
    """Mark the notices that ask for a signature as read, so that none is mailed any more."""
    asking = select(notice.c.id, notice.c.person).filter_by(
        key=TURN_NOTICE, link=f"/office/signing/{paper}", read_at=None
    )
    theirs = notice.c.person.in_(select(signers.c.person).filter_by(outgoing=paper))
    for id, person in tx.connection.execute(asking.where(theirs)).all():
        mark_read(tx.connection, person, id, id, tx.now)


def give_back(tx: Change, paper: int, reason: str) -> None:
    """Return a paper that has no number yet to its author, and notify those who have signed."""
    _require_state(tx, paper, State.SIGNING, State.SIGNED, State.ENTERED)
    tx.update(outgoing, paper, state=State.RETURNED, reason=_require_reason(reason))
    _clear_turn_notices(tx, paper)
    withdrawn = get_or_404(tx.connection, OutgoingPaper, paper)
    # Its page gives the reason, unless a state secret has taken its file.
    link = f"/office/signing/{paper}" if withdrawn.pdf else "/office"
    title = title_of(withdrawn.series, withdrawn.title)
    for person in sorted(signed_by(tx.connection, paper) - {tx.by.actor}):
        notify(tx.connection, person, VOID_NOTICE, tx.now, link=link, title=title)
    for hook in implementations_of(PAPER_WITHDRAWN):
        call_in_workspace(workspace_of(withdrawn.series), hook, tx, withdrawn)


def issue(tx: Change, paper_id: int, allotment: Allotment, sealed: str | None) -> None:
    """Issue a paper under the allotted number, which the PDF `sealed` shows.

    It refuses if somebody else has taken that number meanwhile.
    """
    if allotment.taken_as:
        _issue(tx, _require_state(tx, paper_id, State.NUMBERED), pdf=sealed)
        return
    paper = _require_state(tx, paper_id, State.SIGNED, State.ENTERED)
    _issue(tx, paper, pdf=sealed, **_number_columns(tx, paper, allotment))


def number_on_paper(tx: Change, paper_id: int, allotment: Allotment) -> None:
    """Give a number to a submitted paper that was signed in ink. It then waits for its scan."""
    paper = _require_state(tx, paper_id, State.SIGNING, State.SIGNED)
    amend(tx, paper, state=State.NUMBERED, by_hand=True, **_number_columns(tx, paper, allotment))
    _clear_turn_notices(tx, paper_id)


def issue_scan(tx: Change, paper: int, scan: str) -> None:
    _issue(tx, _require_state(tx, paper, State.NUMBERED), pdf=scan, by_hand=True)


def issue_as_written(tx: Change, paper_id: int, notation: str, day: date) -> None:
    """Issue a paper under a number that it got outside the register. Its series skips that."""
    paper = _require_state(tx, paper_id, State.ENTERED)
    used = UsedNumbers(tx.connection, day)
    if others := used.papers_with(notation, paper.series):
        raise UserError("outgoing.number_used", number=others[0].notation)
    if used.is_typed(notation, paper.series):
        raise UserError("outgoing.number_typed", number=notation)
    _issue(tx, paper, notation=notation, year=day.year, day=day)


def annul(tx: Change, paper: int, reason: str) -> None:
    """Annul a paper's number, which stays taken, and call each slice's `annulled`."""
    series = _require_state(tx, paper, State.ISSUED, State.NUMBERED).series
    tx.update(outgoing, paper, state=State.ANNULLED, reason=_require_reason(reason))
    annulled = get_or_404(tx.connection, OutgoingPaper, paper)
    for hook in implementations_of(PAPER_ANNULLED):
        call_in_workspace(workspace_of(series), hook, tx, annulled)


def insert_paper(tx: Change, values: Values) -> int:
    derived = _derived_columns({"notation": "", "note": "", **values})
    return int(tx.insert(outgoing, **values, **derived, submitted_at=tx.now))


def _derived_columns(values: Values) -> dict[str, str]:
    return derived_values(outgoing, values) | {"kind": kind_of(values["series"])}


def _number_columns(tx: Change, paper: OutgoingPaper, allotment: Allotment) -> Values:
    """Return the columns that give a paper its number, or refuse if that is no longer the next."""
    day = allotment.day
    if doubt := clock_doubt(tx.connection, paper.series, day):
        raise doubt
    if next_number(tx.connection, paper.series, day, paper.drafter) != allotment:
        raise UserError("outgoing.number_taken", number=allotment.notation)
    return {
        "number": allotment.number,
        "notation": allotment.notation,
        "year": day.year,
        "day": day,
    }


def _issue(tx: Change, paper: OutgoingPaper, **values: Any) -> None:
    """Mark a paper as issued, list its recipients, and call each slice's `issued`."""
    names, kept_by = addressees(paper.recipients)
    amend(tx, paper, state=State.ISSUED, kept_by=paper.kept_by or kept_by, **values)
    add_recipients(tx, paper.id, names)
    issued = get_or_404(tx.connection, OutgoingPaper, paper.id)
    for hook in implementations_of(PAPER_ISSUED):
        call_in_workspace(workspace_of(paper.series), hook, tx, issued)


def _require_state(tx: Change, paper_id: int, *states: State) -> OutgoingPaper:
    """Return a paper, or refuse if it has meanwhile left these states."""
    paper = find_paper(tx.connection, paper_id)
    if paper is None or paper.state not in states:
        raise UserError("outgoing.moved_on")
    return paper


def _require_reason(reason: str) -> str:
    if not reason.strip():
        raise UserError("outgoing.reason_needed")
    return reason.strip()
