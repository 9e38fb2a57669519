"""Which outgoing papers a visitor may see, sign or issue."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import select

from hub.meeting.base import Refused
from hub.meeting.kinds import Mark
from hub.meeting.people import Role
from office.kit.written import id_in
from office.outgoing.flow import State
from office.outgoing.tables import outgoing, signers
from office.record.minutes.tables import editions
from office.session.visiting import asked_by, roles_in
from office.signing.stamps import Holder

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import ColumnElement, Row

    from hub.web.asking import Ask

PATH = "/office/signing"
ISSUERS = frozenset({Role.CLERK})
SIGNERS = ISSUERS | {Role.SECRETARY, Role.PRESIDING, Role.PRESIDIUM}
MOST = 200
# Issued minutes outlast the marking of one of their items as a state secret; nobody gets them.
NOT_SECRET = outgoing.c.id.not_in(select(editions.c.paper).where(editions.c.withheld))


class Paper(Struct, frozen=True):
    """An outgoing paper as one visitor finds it."""

    row: Any
    signers: list[Any]
    person: str
    roles: frozenset[Role]  # in the paper's session

    @property
    def path(self) -> str:
        return f"{PATH}/{self.row.id}"

    @property
    def turn(self) -> Any:
        """The signer who is next, while it is being signed."""
        waiting = (one for one in self.signers if one.signed_at is None)
        return next(waiting, None) if self.row.state == State.SIGNING else None

    @property
    def signatures(self) -> int:
        """How many its next step takes: a person's, or number, date and seal."""
        return 3 if self.row.state == State.SIGNED else 1

    @property
    def may_see(self) -> bool:
        return bool(self.roles & SIGNERS) or any(one.person == self.person for one in self.signers)

    @property
    def may_sign(self) -> bool:
        return self.turn is not None and self.turn.person == self.person

    @property
    def may_issue(self) -> bool:
        return self.row.state == State.SIGNED and bool(self.roles & ISSUERS)

    @property
    def may_return(self) -> bool:
        """Whoever has it in hand may; so may whoever sent it, or a clerk, if a signer is away."""
        keeps = self.row.owner == self.person or bool(self.roles & ISSUERS)
        return self.may_sign or (keeps and self.row.state in (State.SIGNING, State.SIGNED))


def papers(ask: Ask, *which: ColumnElement[bool], most: int = MOST) -> list[Paper]:
    """Return the newest papers that have a PDF and that the visitor may see, the oldest first."""
    found = select(outgoing).where(outgoing.c.pdf.is_not(None), NOT_SECRET, *which)
    with ask.site.office.connect() as connection:
        rows = connection.execute(found.order_by(outgoing.c.id.desc()).limit(most)).all()
        if not rows:
            return []
        theirs = select(signers).where(signers.c.outgoing.in_(row.id for row in rows))
        named = connection.execute(theirs.order_by(signers.c.id)).all()
    return [paper for paper in _with_rights(ask, rows[::-1], named) if paper.may_see]


def _with_rights(ask: Ask, rows: Sequence[Row[Any]], named: Sequence[Row[Any]]) -> list[Paper]:
    sessions, here = ask.site.sessions, ask.here.roles
    roles: dict[int | None, frozenset[Role]] = dict(roles_in(ask, sessions.outlines()).items())
    roles[None] = roles[sessions.current()] = here
    standing = asked_by(ask).standing & ask.here.roles
    return [
        Paper(
            row,
            [one for one in named if one.outgoing == row.id],
            ask.session.person,
            roles.get(row.session, standing),
        )
        for row in rows
    ]


def on_their_way(ask: Ask) -> list[Paper]:
    return papers(ask, outgoing.c.state.in_((State.SIGNING, State.SIGNED)))


def paper_of(ask: Ask, typed: str) -> Paper:
    found = papers(ask, outgoing.c.id == id_in(typed))
    if not found:
        raise Refused("doors.no_page")
    return found[0]


def edition_of(ask: Ask, typed: str, pdf: str) -> Paper:
    """Return a paper if it is still as it was shown: nobody signs what they have not seen."""
    paper = paper_of(ask, typed)
    if paper.row.pdf != pdf:
        raise Refused("outgoing.moved_on")
    return paper


def holder_of(ask: Ask, paper: Paper) -> Holder:
    """Return whose certificate the next step needs; refuse if it is not the visitor's step."""
    if not (paper.may_sign or paper.may_issue):
        raise Refused("signing.not_your_turn", title=paper.row.title)
    outlines = ask.site.sessions.outlines()
    own = outlines.get(paper.row.session)
    # A paper of no session is made up only where every session is.
    marks = {one.mark for one in outlines.values()}
    trial = own.mark is not None if own else marks == {Mark.DEMONSTRATION}
    if paper.may_sign:
        return Holder(paper.turn.name, trial)
    council = own.session.council if own else ""
    return Holder(ask.site.doors.settings.signing_seal_name or council or ask.site.council(), trial)
