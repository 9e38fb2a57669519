"""Decides which outgoing papers a user may see, sign or issue."""

from collections.abc import Sequence

from msgspec import Struct
from sqlalchemy import ColumnElement, select

from hub.auth import rights
from hub.auth.service import Door
from hub.errors import NotFound, UserError
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.papers.outgoing.ink import is_trial
from office.papers.outgoing.issuers import (
    get_issuer,
    seal_of,
)
from office.papers.outgoing.operations import State, awaits_seal
from office.papers.outgoing.queries import not_withheld, of_other_workspace
from office.papers.outgoing.series import COUNCIL, body_of, title_of
from office.papers.outgoing.tables import OutgoingPaper, PaperSigner, outgoing, signers
from office.papers.signing.stamps import Holder
from office.sessions.session.access import command_context, roles_by_session

PATH = "/office/signing"
ISSUERS = frozenset({Role.CLERK})
SIGNERS = ISSUERS | {Role.SECRETARY, Role.PRESIDING, Role.PRESIDIUM}
MOST = 200
AWAITING_SIGNATURE = outgoing.c.state.in_((State.SIGNING, State.SIGNED)) | (
    (outgoing.c.state == State.NUMBERED) & ~outgoing.c.by_hand
)


class SignablePaper(Struct, frozen=True):
    row: OutgoingPaper
    signers: list[PaperSigner]
    person: str
    roles: frozenset[Role]  # in the paper's session

    @property
    def path(self) -> str:
        return f"{PATH}/{self.row.id}"

    @property
    def pdf(self) -> str:
        """The digest of its PDF, with the signatures so far."""
        assert self.row.pdf is not None, "`papers` loads only those that have a PDF"
        return self.row.pdf

    @property
    def title(self) -> str:
        return title_of(self.row.series, self.row.title)

    @property
    def seal(self) -> str:
        return seal_of(body_of(self.row.series))

    @property
    def turn(self) -> PaperSigner | None:
        """The signer who is next, while it is being signed."""
        waiting = (signer for signer in self.signers if signer.signed_at is None)
        return next(waiting, None) if self.row.state == State.SIGNING else None

    @property
    def signatures(self) -> int:
        """How many signatures its next step takes: a person's, or number, date and seal."""
        return 3 if awaits_seal(self.row) else 1

    @property
    def may_see(self) -> bool:
        is_named_signer = any(signer.person == self.person for signer in self.signers)
        return bool(self.roles & SIGNERS) or is_named_signer

    @property
    def may_sign(self) -> bool:
        return self.turn is not None and self.turn.person == self.person

    @property
    def may_issue(self) -> bool:
        return awaits_seal(self.row) and bool(self.roles & ISSUERS)

    @property
    def is_own(self) -> bool:
        return self.row.owner == self.person

    @property
    def may_return(self) -> bool:
        """Whether the user may return it unsigned.

        The next signer may. So may its author or a clerk, in case a signer is away.
        """
        is_responsible = self.is_own or bool(self.roles & ISSUERS)
        return self.may_sign or (is_responsible and self.row.state in (State.SIGNING, State.SIGNED))


def papers(
    request: PageRequest, *which: ColumnElement[bool], most: int = MOST
) -> list[SignablePaper]:
    """Return the newest papers that have a PDF and that the user may see, the oldest first."""
    query = select(outgoing).where(outgoing.c.pdf.is_not(None), *which)
    query = query.where(~of_other_workspace(request))
    if request.session.door is Door.SEAT:  # a PIN opens only the meetings that its holder leads
        held = request.user.roles_by_session().items()
        led = [number for number, roles in held if roles & rights.LEADING]
        query = query.where(
            outgoing.c.session.in_(led), outgoing.c.subject.startswith("proceedings:")
        )
    query = query.where(*not_withheld())
    found = fetch_all(request.db, OutgoingPaper, query.order_by(outgoing.c.id.desc()).limit(most))
    if not found:
        return []
    of_papers = select(signers).where(signers.c.outgoing.in_(row.id for row in found))
    all_signers = fetch_all(request.db, PaperSigner, of_papers.order_by(signers.c.id))
    return [paper for paper in _with_rights(request, found[::-1], all_signers) if paper.may_see]


def _with_rights(
    request: PageRequest, found: Sequence[OutgoingPaper], all_signers: Sequence[PaperSigner]
) -> list[SignablePaper]:
    """Pair each paper with its signers, and with the user's roles in its session.

    For a paper of no session or a deleted one, the user's present roles count.
    """
    sessions, user_roles = request.site.sessions, request.user.roles
    roles: dict[int | None, frozenset[Role]] = dict(
        roles_by_session(request, known_outlines(request.site, request.user)).items()
    )
    roles |= dict.fromkeys((None, *sessions.schedule().deleted), user_roles)
    roles |= dict.fromkeys(request.user.hidden_meetings(), frozenset())
    standing = command_context(request).standing & request.user.roles

    def roles_for(paper: OutgoingPaper) -> frozenset[Role]:
        in_session = roles.get(paper.session, standing)
        return in_session | (user_roles & ISSUERS) if _any_clerk_seals(paper) else in_session

    return [
        SignablePaper(
            paper,
            [entry for entry in all_signers if entry.outgoing == paper.id],
            request.session.person,
            roles_for(paper),
        )
        for paper in found
    ]


def _any_clerk_seals(paper: OutgoingPaper) -> bool:
    """Return whether a paper is a body's proceedings that wait for the seal.

    Only clerks hold the seal, so they also issue the papers of a body that they do not serve.
    """
    return awaits_seal(paper) and paper.subject.startswith("proceedings:")


def awaiting_signature(request: PageRequest) -> list[SignablePaper]:
    """Return the papers that wait for a signature or the seal, as far as the user sees them."""
    return papers(request, AWAITING_SIGNATURE)


def paper_of(request: PageRequest, raw_value: str) -> SignablePaper:
    """Return the paper whose id is this text, or raise NotFound if the user may not see it."""
    results = papers(request, outgoing.c.id == parse_id(raw_value))
    if not results:
        raise NotFound
    return results[0]


def edition_of(request: PageRequest, raw_value: str, pdf: str) -> SignablePaper:
    """Return a paper, or refuse if its PDF has changed: nobody signs what they have not seen."""
    paper = paper_of(request, raw_value)
    if paper.row.pdf != pdf:
        raise UserError("outgoing.moved_on")
    return paper


def holder_of(request: PageRequest, paper: SignablePaper) -> Holder:
    """Return whose certificate the next step needs. Refuse if that step is not the user's."""
    if not (paper.may_sign or paper.may_issue):
        raise UserError("signing.not_your_turn", title=paper.title)
    outlines, session = request.site.sessions.schedule().outlines, paper.row.session
    outline = None if session is None else outlines.get(session)
    trial = is_trial(request, paper.row)
    if paper.may_sign:
        assert paper.turn, "may_sign implies a next signer"
        return Holder(paper.turn.name, trial)
    council = outline.session.council if outline else ""
    if paper.seal != COUNCIL:
        issuer = get_issuer(request.db, paper.seal, council or request.site.council())
        return Holder(issuer.letterhead, trial)
    return Holder(
        request.site.auth.settings.signing_seal_name or council or request.site.council(), trial
    )
