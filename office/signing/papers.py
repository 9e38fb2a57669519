"""Which outgoing papers a visitor may see, sign or issue."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import select

from hub.auth import rights
from hub.auth.service import Door
from hub.errors import NotFound, UserError
from hub.meeting.people import Role
from hub.web.users import known_outlines
from office.kit.formats import parse_id
from office.outgoing.ink import is_trial
from office.outgoing.issuers import (
    get_issuer,
    seal_of,
)
from office.outgoing.operations import State, awaits_seal
from office.outgoing.queries import not_withheld, of_other_workspace
from office.outgoing.series import COUNCIL, body_of, title_of
from office.outgoing.tables import outgoing, signers
from office.session.access import command_context, roles_by_session
from office.signing.stamps import Holder

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import ColumnElement, Row

    from hub.web.requests import PageRequest

PATH = "/office/signing"
ISSUERS = frozenset({Role.CLERK})
SIGNERS = ISSUERS | {Role.SECRETARY, Role.PRESIDING, Role.PRESIDIUM}
MOST = 200
ON_THEIR_WAY = outgoing.c.state.in_((State.SIGNING, State.SIGNED)) | (
    (outgoing.c.state == State.NUMBERED) & ~outgoing.c.by_hand
)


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
    def title(self) -> str:
        return title_of(self.row.series, self.row.title)

    @property
    def seal(self) -> str:
        """The body whose seal issues it."""
        return seal_of(body_of(self.row.series))

    @property
    def turn(self) -> Any:
        """The signer who is next, while it is being signed."""
        waiting = (signer for signer in self.signers if signer.signed_at is None)
        return next(waiting, None) if self.row.state == State.SIGNING else None

    @property
    def signatures(self) -> int:
        """How many its next step takes: a person's, or number, date and seal."""
        return 3 if awaits_seal(self.row) else 1

    @property
    def may_see(self) -> bool:
        return bool(self.roles & SIGNERS) or any(
            signer.person == self.person for signer in self.signers
        )

    @property
    def may_sign(self) -> bool:
        return self.turn is not None and self.turn.person == self.person

    @property
    def may_issue(self) -> bool:
        return awaits_seal(self.row) and bool(self.roles & ISSUERS)

    @property
    def is_own(self) -> bool:
        """Whether the visitor has submitted it."""
        return bool(self.row.owner == self.person)

    @property
    def may_return(self) -> bool:
        """Whoever has it in hand may; so may whoever sent it, or a clerk, if a signer is away."""
        keeps = self.is_own or bool(self.roles & ISSUERS)
        return self.may_sign or (keeps and self.row.state in (State.SIGNING, State.SIGNED))


def papers(request: PageRequest, *which: ColumnElement[bool], most: int = MOST) -> list[Paper]:
    """Return the newest papers that have a PDF and that the visitor may see, the oldest first."""
    query = select(outgoing).where(outgoing.c.pdf.is_not(None), *which)
    query = query.where(~of_other_workspace(request))
    if request.session.door is Door.SEAT:  # a PIN opens only the meetings that its holder leads
        held = request.user.roles_by_session().items()
        led = [number for number, roles in held if roles & rights.LEADING]
        query = query.where(
            outgoing.c.session.in_(led), outgoing.c.subject.startswith("proceedings:")
        )
    query = query.where(*not_withheld())
    with request.site.office.connect() as connection:
        rows = connection.execute(query.order_by(outgoing.c.id.desc()).limit(most)).all()
        if not rows:
            return []
        theirs = select(signers).where(signers.c.outgoing.in_(row.id for row in rows))
        named = connection.execute(theirs.order_by(signers.c.id)).all()
    return [paper for paper in _with_rights(request, rows[::-1], named) if paper.may_see]


def _with_rights(
    request: PageRequest, rows: Sequence[Row[Any]], named: Sequence[Row[Any]]
) -> list[Paper]:
    sessions, here = request.site.sessions, request.user.roles
    roles: dict[int | None, frozenset[Role]] = dict(
        roles_by_session(request, known_outlines(request.site, request.user)).items()
    )
    roles |= dict.fromkeys((None, *sessions.schedule().deleted), here)
    roles |= dict.fromkeys(request.user.hidden_meetings(), frozenset())
    standing = command_context(request).standing & request.user.roles
    return [
        Paper(
            row,
            [entry for entry in named if entry.outgoing == row.id],
            request.session.person,
            roles.get(row.session, standing) | (here & ISSUERS if _any_clerk_seals(row) else set()),
        )
        for row in rows
    ]


def _any_clerk_seals(row: Row[Any]) -> bool:
    """Only clerks hold the seal, so they also issue the papers of a body that they do not serve."""
    return awaits_seal(row) and bool(row.subject.startswith("proceedings:"))


def on_their_way(request: PageRequest) -> list[Paper]:
    return papers(request, ON_THEIR_WAY)


def paper_of(request: PageRequest, raw_value: str) -> Paper:
    results = papers(request, outgoing.c.id == parse_id(raw_value))
    if not results:
        raise NotFound
    return results[0]


def edition_of(request: PageRequest, raw_value: str, pdf: str) -> Paper:
    """Return a paper if it is still as it was shown: nobody signs what they have not seen."""
    paper = paper_of(request, raw_value)
    if paper.row.pdf != pdf:
        raise UserError("outgoing.moved_on")
    return paper


def holder_of(request: PageRequest, paper: Paper) -> Holder:
    """Return whose certificate the next step needs; refuse if it is not the visitor's step."""
    if not (paper.may_sign or paper.may_issue):
        raise UserError("signing.not_your_turn", title=paper.title)
    outline = request.site.sessions.schedule().outlines.get(paper.row.session)
    trial = is_trial(request, paper.row)
    if paper.may_sign:
        return Holder(paper.turn.name, trial)
    council = outline.session.council if outline else ""
    if paper.seal != COUNCIL:
        with request.site.office.connect() as connection:
            issuer = get_issuer(connection, paper.seal, council or request.site.council())
        return Holder(issuer.letterhead, trial)
    return Holder(
        request.site.auth.settings.signing_seal_name or council or request.site.council(), trial
    )
