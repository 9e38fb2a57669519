"""Loads what a paper's page shows from the outgoing register.

A paper signed in ink is numbered first, and issued once its scan is uploaded.
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import Row, select

from hub.errors import UserError
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.changes import Revision
from office.kit.files.attachments import AttachmentPanel
from office.kit.files.tables import AttachedFile
from office.kit.lists import ListColumn
from office.kit.register.history import format_history
from office.papers.outgoing.hooks import DeliveryChannel, SigningNote, delivery_channel
from office.papers.outgoing.ink import needs_ink
from office.papers.outgoing.numbers import unused_series
from office.papers.outgoing.operations import State, signing_notes
from office.papers.outgoing.paper import FILES
from office.papers.outgoing.queries import (
    ListedPaper,
    at_same_step,
    corrected_id,
    correction_of,
    entries_of,
    heading_of,
    hidden,
    is_entered,
    is_typed,
)
from office.papers.outgoing.recipients import Delivery
from office.papers.outgoing.scans import is_typeset
from office.papers.outgoing.sending import Routes, find_routes
from office.papers.outgoing.series import Allotment, clock_doubt, next_number
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper, PaperRecipient, outgoing
from office.papers.registers.books import OUT

NAMED_STEPS = (State.SIGNED, State.NUMBERED, State.ISSUED, State.RETURNED, State.ANNULLED)
NEW_FILE = {State.SIGNING: "signed", State.NUMBERED: "signed", State.ISSUED: "rescanned"}
HISTORY_COLUMNS = (
    ListColumn("state", "registers.state", {state: f"outgoing.state_{state}" for state in State}),
    ListColumn("reason", "registers.reason"),
    ListColumn("title", "outgoing.abstract"),
    ListColumn("note", "outgoing.printed_remarks"),
    *(
        ListColumn(value, f"outgoing.printed_{value}")
        for value in ("notation", "signer", "kept_by", "copies")
    ),
)


class OtherPaper(NamedTuple):
    """A hand-signed paper of the same meeting that waits for signatures, or for its scan."""

    row: OutgoingPaper
    heading: str
    files: AttachmentPanel
    notes: list[SigningNote]
    routes: Routes | None
    held: AttachedFile | None


@dataclass(frozen=True, kw_only=True)
class RegisterEntry:
    """What the register adds to a paper's page; see `outgoing/entry.html`."""

    row: OutgoingPaper
    line: ListedPaper
    files: AttachmentPanel
    history: object
    channel: DeliveryChannel | None
    sending: Mapping[str, Any] | None  # the value for the channel's macros
    in_ink: bool  # it waits for this user to print and number it
    routes: Routes | None  # while it waits for this user to upload its scan
    held: AttachedFile | None  # the attached PDF with which it can then be issued
    others: list[OtherPaper]
    next_number: Allotment | None
    unused_series: dict[str, str]
    doubt: UserError | None
    today: date
    typed: Mapping[str, str]
    corrects: OutgoingPaper | None
    correction: OutgoingPaper | None

    @property
    def may_correct(self) -> bool:
        """Whether the user may type in a correction. A submitted paper has its own page for it."""
        return self.may_send and is_typed(self.row) and self.correction is None

    @property
    def entered(self) -> bool:
        return is_entered(self.row)

    @property
    def may_send(self) -> bool:
        """Whether the user may record deliveries: the paper is issued, and still needs sending."""
        stands = self.row.state == State.ISSUED and not self.line.standing.needless
        return self.files.may_change and stands

    @property
    def has_scan(self) -> bool:
        return bool(self.row.state == State.ISSUED and self.row.by_hand and self.row.pdf)

    @property
    def unsent(self) -> list[PaperRecipient]:
        """The recipients to whom the clerk has yet to send it, except those of the channel."""
        electronic = self.sending["lines"] if self.sending else ()
        copies = () if self.line.standing.withdrawn else self.line.deliveries
        return [
            copy for copy in copies if copy.state == Delivery.UNSENT and copy.id not in electronic
        ]


def load_entry(
    request: PageRequest, paper_id: int, typed: Mapping[str, str]
) -> RegisterEntry | None:
    """Load a paper's entry, or return None if the user may not read it in the register.

    `typed` has the values of a refused form, which the page shows again.
    """
    if not may_see(request.site, request.user, OUT):
        return None
    query = select(outgoing).filter_by(id=paper_id).where(~hidden(request))
    row = request.db.execute(query).first()  # raw, for `FILES.panel`
    if row is None:
        return None
    paper = OutgoingPaper.from_row(row)
    files, channel, today = FILES.panel(request, row), delivery_channel(), request.today
    in_ink = files.may_change and needs_ink(request, paper)
    by_hand = in_ink or (files.may_change and (paper.by_hand or paper.state == State.NUMBERED))
    others = _other_papers(request, paper) if by_hand else []
    routes = find_routes(request, paper) if by_hand and paper.state == State.NUMBERED else None
    unnumbered = paper.state in (State.SIGNING, State.SIGNED, State.ENTERED)
    series = [paper.series, *(other.row.series for other in others)] if unnumbered else []
    sendings = channel.history(request.db, paper) if channel else []
    return RegisterEntry(
        row=paper,
        line=entries_of(request.db, [paper], set(), request.user.language)[0],
        files=files,
        history=format_history(
            request, outgoing, paper.id, HISTORY_COLUMNS, _history_verb, sendings
        ),
        channel=channel,
        sending=channel.load(request.db, request, paper) if channel else None,
        in_ink=in_ink,
        routes=routes,
        held=_attached_scan(request, paper, files),
        others=others,
        next_number=next_number(request.db, paper.series, today, paper.drafter)
        if unnumbered
        else None,
        unused_series=unused_series(request, series),
        doubt=clock_doubt(request.db, paper.series, today) if unnumbered else None,
        today=today,
        typed=typed,
        corrects=find_paper(request.db, corrected_id(paper)),
        correction=correction_of(request.db, paper.id),
    )


def _other_papers(request: PageRequest, paper: OutgoingPaper) -> list[OtherPaper]:
    rows = at_same_step(request, paper)
    return [_other_paper(request, row) for row in rows]


def _other_paper(request: PageRequest, row: Row[Any]) -> OtherPaper:
    paper, files = OutgoingPaper.from_row(row), FILES.panel(request, row)
    return OtherPaper(
        paper,
        heading_of(paper.series, paper.title),
        files,
        signing_notes(request, paper.id),
        find_routes(request, paper) if paper.state == State.NUMBERED else None,
        _attached_scan(request, paper, files),
    )


def _attached_scan(
    request: PageRequest, paper: OutgoingPaper, files: AttachmentPanel
) -> AttachedFile | None:
    """Return the last attached PDF, if the paper waits for a scan and can be issued with it."""
    if paper.state != State.NUMBERED or any(job.busy for job in files.jobs):
        return None
    last = next((file for file in reversed(files.files) if file.type == "pdf"), None)
    with suppress(UserError):  # a lost file must not block the page
        if last and not is_typeset(request.site.auth.settings, last.file, last.size):
            return last
    return None


def _history_verb(step: Revision) -> str:
    """Return the word for a change in the paper's history, or "" for an ordinary edit.

    Every signature but the last changes only the file, and not the state.
    """
    before, after = step.before or {}, step.after or {}
    if not before:
        return "submitted" if after.get("state") in (State.SIGNING, State.SIGNED) else ""
    if before["state"] == after.get("state"):
        return NEW_FILE.get(before["state"], "") if before["pdf"] != after["pdf"] else ""
    return str(after["state"]) if after.get("state") in NAMED_STEPS else ""
