"""The steps of an outgoing paper. Each is one change, so a crash leaves it before or after."""

from __future__ import annotations

from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any

from msgspec import Struct, structs
from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.registry import slices
from office.official.document import Signer
from office.outgoing.series import next_number
from office.outgoing.tables import outgoing, signers

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from office.kit.changes import Change
    from office.outgoing.series import Allotment


class State(StrEnum):
    SIGNING = auto()
    SIGNED = auto()  # by every person; it waits for number and seal
    ISSUED = auto()
    RETURNED = auto()
    ANNULLED = auto()  # its number stays taken


STANDING = (State.SIGNING, State.SIGNED, State.ISSUED)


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
    state = State.SIGNING if paper.signers else State.SIGNED
    made: int = c.insert(outgoing, **values, state=state, owner=owner, submitted_at=c.now)
    for signer in paper.signers:
        c.insert(signers, outgoing=made, **structs.asdict(signer))
    return made


def add_signature(c: Change, paper: int, field: str, before: str, after: str) -> None:
    """Replace the PDF `before` by `after`, which the next signer has signed."""
    row, signer = _in_state(c, paper, State.SIGNING), next_signer(c.connection, paper)
    if row.pdf != before or signer is None or signer.field != field:
        raise Refused("outgoing.moved_on")
    c.update(signers, signer.id, signed_at=c.now)
    state = State.SIGNING if next_signer(c.connection, paper) else State.SIGNED
    c.update(outgoing, paper, pdf=after, state=state)


def give_back(c: Change, paper: int, reason: str) -> None:
    _in_state(c, paper, State.SIGNING, State.SIGNED)
    c.update(outgoing, paper, state=State.RETURNED, reason=_needed(reason))


def issue(c: Change, paper: int, allotment: Allotment, sealed: str | None) -> None:
    """Take the number that the PDF `sealed` shows, unless another office was quicker."""
    row = _in_state(c, paper, State.SIGNED)
    if next_number(c.connection, row.series, allotment.day) != allotment:
        raise Refused("outgoing.number_taken", number=allotment.notation)
    day, taken = allotment.day, {"number": allotment.number, "notation": allotment.notation}
    c.update(outgoing, paper, state=State.ISSUED, pdf=sealed, year=day.year, day=day, **taken)
    issued = _in_state(c, paper, State.ISSUED)
    for one in slices():
        if one.issued:
            one.issued(c, issued)


def annul(c: Change, paper: int, reason: str) -> None:
    _in_state(c, paper, State.ISSUED)
    c.update(outgoing, paper, state=State.ANNULLED, reason=_needed(reason))


def _in_state(c: Change, paper: int, *states: State) -> Row[Any]:
    row = c.connection.execute(select(outgoing).filter_by(id=paper)).first()
    if row is None or row.state not in states:
        raise Refused("outgoing.moved_on")
    return row


def _needed(reason: str) -> str:
    if not reason.strip():
        raise Refused("outgoing.reason_needed")
    return reason.strip()
