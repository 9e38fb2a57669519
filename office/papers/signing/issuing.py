"""Loads the part of a paper's page on which it is signed, numbered, issued and sent."""

from dataclasses import dataclass
from functools import lru_cache

from sqlalchemy import ColumnElement, func, select

from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.hooks import Section, Slot
from office.kit.processes import apart
from office.kit.registry import load_sections
from office.kit.text import format_timestamp
from office.papers.outgoing.hooks import SigningNote
from office.papers.outgoing.ink import needs_ink
from office.papers.outgoing.operations import State, signing_notes
from office.papers.outgoing.register_entry import RegisterEntry, load_entry
from office.papers.outgoing.series import title_of
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.signing.papers import MOST, PATH, SignablePaper, awaiting_signature, papers
from office.papers.signing.preview import Layout, layout_of

FRESH = 60 * SECOND  # a job submits some papers, and their page shows that a little later


class RefusedRequest(PageRequest, frozen=True, kw_only=True):
    """A request to show a paper's page again, after one of its forms was refused."""

    refusal: UserError
    typed: dict[str, str]  # not in `form`, which the page would take for its own


@dataclass(frozen=True, kw_only=True)
class Issuing:
    """The context of the macros in `signing/issuing.html`."""

    row: OutgoingPaper
    # Signers and readers of the register have separate rights, so either of these may be missing.
    signing: SignablePaper | None
    entry: RegisterEntry | None
    layout: Layout | None
    needs_ink: bool
    to_print: bool  # the user has just submitted it for signing in ink
    edition: int
    notes: list[SigningNote]
    sections: list[tuple[Section, object]]
    following: SignablePaper | None  # the next one that waits for this user
    refusal: UserError | None

    format_time = staticmethod(format_timestamp)

    @property
    def title(self) -> str:
        return title_of(self.row.series, self.row.title)

    @property
    def to_number(self) -> bool:
        """Whether it needs no signature here, and waits for this user to number it."""
        return bool(self.entry and self.entry.files.may_change) and self.row.state == State.ENTERED


def load_issuing(request: PageRequest, paper_id: int) -> Issuing | None:
    """Return as much of an outgoing paper as the user may see, or None if that is nothing."""
    signing = next(iter(signable(request, outgoing.c.id == paper_id)), None)
    refused = request if isinstance(request, RefusedRequest) else None
    entry = load_entry(request, paper_id, refused.typed if refused else {})
    if not (source := signing or entry):
        return None
    row = source.row
    editions = select(func.count()).where(outgoing.c.subject == row.subject)
    edition = request.db.execute(editions.where(outgoing.c.id <= row.id)).scalar_one()
    is_digital = not row.by_hand and not (entry and entry.in_ink)
    waiting = awaiting_signature(request) if signing else []
    issued, in_ink = row.state == State.ISSUED, needs_ink(request, row)
    is_fresh = row.owner == request.session.person and request.now < row.submitted_at + FRESH
    return Issuing(
        row=row,
        signing=signing,
        entry=entry,
        layout=_layout(request.site.auth.settings, signing.pdf) if signing and is_digital else None,
        needs_ink=in_ink,
        to_print=in_ink and signing is not None and is_fresh,
        edition=edition,
        notes=signing_notes(request, row.id),
        sections=load_sections(request, Slot.PAPER, row.subject) if issued else [],
        following=next((paper for paper in waiting if paper.may_sign or paper.may_issue), None),
        refusal=refused.refusal if refused else None,
    )


def load_chosen(
    request: PageRequest, own: ColumnElement[bool], default: int | None = None
) -> Issuing | None:
    """Load the paper that `?paper` names, for a page that has several.

    It must match the condition `own`. Otherwise the paper with the id `default` is loaded.
    """
    query = select(outgoing.c.id).filter_by(id=parse_id(request.query.get("paper", ""))).where(own)
    paper_id = request.db.scalar(query) or default
    return load_issuing(request, paper_id) if paper_id else None


def chosen_path(paper: OutgoingPaper) -> str:
    """Return the address at which `load_chosen` finds this paper."""
    return f"{paper.link.partition('#')[0]}?paper={paper.id}"


def signable(
    request: PageRequest, *which: ColumnElement[bool], most: int = MOST
) -> list[SignablePaper]:
    """Return `papers`, or none if the user may not open the signing pages."""
    return papers(request, *which, most=most) if may_see(request.site, request.user, PATH) else []


def _layout(settings: Settings, digest: str) -> Layout | None:
    """Return where a PDF's signatures stand, or None if the file is lost or damaged.

    Such a file must not block the page on which its number is annulled.
    """
    try:
        return _read_layout(settings, digest)
    except UserError:
        return None


@lru_cache(maxsize=64)
def _read_layout(settings: Settings, digest: str) -> Layout:
    return apart(Layout, layout_of, read_stored_file(settings, digest))
