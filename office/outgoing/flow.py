"""The steps of an outgoing paper. Each is one change, so a crash leaves it before or after."""

from __future__ import annotations

from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any

from msgspec import Struct, structs
from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.derived_columns import keys_of
from office.kit.notices import notify
from office.kit.notices.inbox import mark_read
from office.kit.notices.tables import notice
from office.kit.registry import slices
from office.official.document import Signer
from office.outgoing.sending import add_recipients, addressees
from office.outgoing.series import clock_doubt, kind_of, next_number, notations_of
from office.outgoing.tables import outgoing, signers

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change
    from office.outgoing.series import Allotment


class State(StrEnum):
    SIGNING = auto()
    SIGNED = auto()  # by every person; it waits for number and seal
    ISSUED = auto()
    RETURNED = auto()
    ANNULLED = auto()  # its number stays taken
    NUMBERED = auto()  # signed in ink and numbered; it waits for its scan
    ENTERED = auto()  # typed into the register, not submitted; it waits for its number


STANDING = (State.SIGNING, State.SIGNED, State.NUMBERED, State.ISSUED)
UNISSUED = (State.SIGNING, State.SIGNED, State.ENTERED, State.NUMBERED)
IN_BOOK = (State.NUMBERED, State.ISSUED, State.ANNULLED)
TURN = "signing.notice_turn"


class Submission(Struct, frozen=True, kw_only=True):
    """A locked paper; `pdf` and `docx` are digests of kept files."""

    subject: str
    series: str
    title: str
    place: str
    link: str
    pdf: str
    signers: tuple[Signer, ...]
    docx: str | None = None
    session: int | None = None
    head: str = ""
    recipients: tuple[str, ...] = ()


def standing(connection: Connection, subject: str) -> Row[Any] | None:
    """Return the edition that is on its way or issued. While there is one, its source is locked."""
    found = select(outgoing).filter_by(subject=subject).where(outgoing.c.state.in_(STANDING))
    return connection.execute(found).first()


def next_signer(connection: Connection, paper: int) -> Row[Any] | None:
    waiting = select(signers).filter_by(outgoing=paper, signed_at=None).order_by(signers.c.id)
    return connection.execute(waiting).first()


def submit(c: Change, paper: Submission, owner: str) -> int:
    if standing(c.connection, paper.subject):
        raise Refused("outgoing.already_submitted")
    values = structs.asdict(paper) | {"recipients": list(paper.recipients)}
    del values["signers"]
    state, signer = (State.SIGNING, paper.signers[-1].name) if paper.signers else (State.SIGNED, "")
    made = _insert(c, values | {"state": state, "owner": owner, "signer": signer})
    for one in paper.signers:
        c.insert(signers, outgoing=made, **structs.asdict(one))
    _tell_next_signer(c, made, paper.title)
    return made


def enter(c: Change, values: Mapping[str, Any], owner: str) -> int:
    """Take in a paper that was written and signed elsewhere; it needs `series` and `title`."""
    blank = dict.fromkeys(("subject", "place", "link", "head", "signer"), "")
    own = {"state": State.ENTERED, "owner": owner, "by_hand": True}
    return _insert(c, {**blank, "recipients": [], **values, **own})


def amend(c: Change, row: Row[Any], /, **values: Any) -> None:
    """Set columns of a paper, and those that follow from them."""
    c.update(outgoing, row.id, **values, **_derived({**row._mapping, **values}))


def add_signature(c: Change, paper: int, field: str, before: str, after: str) -> None:
    """Replace the PDF `before` by `after`, which the next signer has signed."""
    row, signer = _in_state(c, paper, State.SIGNING), next_signer(c.connection, paper)
    if row.pdf != before or signer is None or signer.field != field:
        raise Refused("outgoing.moved_on")
    c.update(signers, signer.id, signed_at=c.now)
    state = State.SIGNING if next_signer(c.connection, paper) else State.SIGNED
    c.update(outgoing, paper, pdf=after, state=state)
    _tell_next_signer(c, paper, row.title)


def _tell_next_signer(c: Change, paper: int, title: str) -> None:
    _end_turn(c, paper)
    signer, link = next_signer(c.connection, paper), f"/office/signing/{paper}"
    if signer and signer.person:
        notify(c.connection, signer.person, TURN, c.now, link=link, title=title)


def _end_turn(c: Change, paper: int) -> None:
    """Let no unread notice or mail ask for a signature that is given or no longer wanted."""
    asking = select(notice).filter_by(key=TURN, link=f"/office/signing/{paper}", read_at=None)
    theirs = notice.c.person.in_(select(signers.c.person).filter_by(outgoing=paper))
    for one in c.connection.execute(asking.where(theirs)).all():
        mark_read(c.connection, one.person, one.id, one.id, c.now)


def give_back(c: Change, paper: int, reason: str) -> None:
    _in_state(c, paper, State.SIGNING, State.SIGNED, State.ENTERED)
    c.update(outgoing, paper, state=State.RETURNED, reason=_needed(reason))
    _end_turn(c, paper)


def issue(c: Change, paper: int, allotment: Allotment, sealed: str | None) -> None:
    """Take the number that the PDF `sealed` shows, unless another office was quicker."""
    row = _in_state(c, paper, State.SIGNED, State.ENTERED)
    _issue(c, row, pdf=sealed, **_taken(c, row, allotment))


def number_on_paper(c: Change, paper: int, allotment: Allotment) -> None:
    """Take the number of a submitted paper that was signed in ink, to be written on it."""
    row = _in_state(c, paper, State.SIGNING, State.SIGNED)
    amend(c, row, state=State.NUMBERED, by_hand=True, **_taken(c, row, allotment))
    _end_turn(c, paper)


def issue_scan(c: Change, paper: int, scan: str) -> None:
    _issue(c, _in_state(c, paper, State.NUMBERED), pdf=scan)


def issue_as_written(c: Change, paper: int, notation: str, day: date) -> None:
    """Record a paper that got its number outside the register; its series will pass over it."""
    row = _in_state(c, paper, State.ENTERED)
    if notation in notations_of(c.connection, day.year, outgoing.c.notation == notation):
        raise Refused("outgoing.number_used", number=notation)
    _issue(c, row, notation=notation, year=day.year, day=day)


def annul(c: Change, paper: int, reason: str) -> None:
    _in_state(c, paper, State.ISSUED, State.NUMBERED)
    c.update(outgoing, paper, state=State.ANNULLED, reason=_needed(reason))
    annulled = _in_state(c, paper, State.ANNULLED)
    for one in slices():
        if one.annulled:
            one.annulled(c, annulled)


def _insert(c: Change, values: dict[str, Any]) -> int:
    derived = _derived({"notation": "", "note": "", **values})
    return int(c.insert(outgoing, **values, **derived, submitted_at=c.now))


def _derived(row: Mapping[Any, Any]) -> dict[str, str]:
    return keys_of(outgoing, row) | {"kind": kind_of(row["series"])}


def _taken(c: Change, row: Row[Any], allotment: Allotment) -> dict[str, Any]:
    day = allotment.day
    if doubt := clock_doubt(c.connection, row.series, day):
        raise doubt
    if next_number(c.connection, row.series, day, row.drafter) != allotment:
        raise Refused("outgoing.number_taken", number=allotment.notation)
    return {
        "number": allotment.number,
        "notation": allotment.notation,
        "year": day.year,
        "day": day,
    }


def _issue(c: Change, row: Row[Any], **values: Any) -> None:
    names, kept_by = addressees(row.recipients)
    amend(c, row, state=State.ISSUED, kept_by=row.kept_by or kept_by, **values)
    add_recipients(c, row.id, names)
    issued = _in_state(c, row.id, State.ISSUED)
    for one in slices():
        if one.issued:
            one.issued(c, issued)


def _in_state(c: Change, paper: int, *states: State) -> Row[Any]:
    row = c.connection.execute(select(outgoing).filter_by(id=paper)).first()
    if row is None or row.state not in states:
        raise Refused("outgoing.moved_on")
    return row


def _needed(reason: str) -> str:
    if not reason.strip():
        raise Refused("outgoing.reason_needed")
    return reason.strip()
