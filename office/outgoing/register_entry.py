"""Loads what a paper's page shows from the outgoing register."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.errors import UserError
from hub.web.rendering import may_see
from office.kit.lists import ListColumn
from office.kit.register.history import format_history
from office.kit.registry import delivery_channel
from office.outgoing.ink import needs_ink
from office.outgoing.numbers import unused_series
from office.outgoing.operations import State, signing_notes
from office.outgoing.paper import FILES
from office.outgoing.queries import (
    at_same_step,
    corrected_id,
    correction_of,
    heading_of,
    hidden,
    is_entered,
    is_typed,
    lines_of,
)
from office.outgoing.recipients import Delivery
from office.outgoing.scans import is_typeset
from office.outgoing.sending import Routes, find_routes
from office.outgoing.series import clock_doubt, next_number
from office.outgoing.tables import outgoing
from office.registers.books import OUT

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import Row

    from hub.web.requests import PageRequest
    from office.kit.changes import Revision
    from office.kit.files.attachments import AnyRow, AttachmentPanel
    from office.kit.hooks import DeliveryChannel
    from office.kit.slice import SigningNote
    from office.outgoing.queries import Line
    from office.outgoing.series import Allotment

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

    row: Row[Any]
    heading: str
    files: AttachmentPanel
    notes: list[SigningNote]
    routes: Routes | None
    held: AnyRow | None


@dataclass(frozen=True, kw_only=True)
class RegisterEntry:
    row: Row[Any]
    line: Line
    files: AttachmentPanel
    history: object
    channel: DeliveryChannel | None
    sending: Mapping[str, Any] | None  # the value for the channel's macros
    in_ink: bool  # it waits for this user to print and number it
    routes: Routes | None  # while it waits for this user to upload its scan
    held: AnyRow | None  # the attached PDF with which it can then be issued
    others: list[OtherPaper]
    next_number: Allotment | None
    unused_series: dict[str, str]
    doubt: UserError | None
    today: date
    typed: Mapping[str, str]
    corrects: Row[Any] | None
    correction: Row[Any] | None

    @property
    def may_correct(self) -> bool:
        """Whether its correction is typed in too. Other papers are corrected on their own page."""
        return self.may_send and is_typed(self.row) and self.correction is None

    @property
    def entered(self) -> bool:
        return is_entered(self.row)

    @property
    def may_send(self) -> bool:
        stands = self.row.state == State.ISSUED and not self.line["standing"].needless
        return self.files.may_change and stands

    @property
    def has_scan(self) -> bool:
        return bool(self.row.state == State.ISSUED and self.row.by_hand and self.row.pdf)

    @property
    def unsent(self) -> list[Row[Any]]:
        """The recipients whom the clerk has yet to serve, without those of the channel."""
        electronic = self.sending["lines"] if self.sending else ()
        copies = () if self.line["standing"].withdrawn else self.line["deliveries"]
        return [row for row in copies if row.state == Delivery.UNSENT and row.id not in electronic]


def load_entry(
    request: PageRequest, paper_id: int, typed: Mapping[str, str]
) -> RegisterEntry | None:
    """Return None unless the user may read this paper in the register."""
    if not may_see(request.site, request.user, OUT):
        return None
    query = select(outgoing).filter_by(id=paper_id).where(~hidden(request))
    with request.site.office.connect() as connection:
        row = connection.execute(query).first()
    if row is None:
        return None
    files, channel, today = FILES.panel(request, row), delivery_channel(), request.today
    in_ink = files.may_change and needs_ink(request, row)
    by_hand = in_ink or (files.may_change and (row.by_hand or row.state == State.NUMBERED))
    others = _others(request, row) if by_hand else []
    routes = _routes(request, row) if by_hand else None
    unnumbered = row.state in (State.SIGNING, State.SIGNED, State.ENTERED)
    series = [row.series, *(other.row.series for other in others)] if unnumbered else []
    with request.site.office.connect() as connection:
        sendings = channel.history(connection, row) if channel else []
        return RegisterEntry(
            row=row,
            line=lines_of(connection, [row._mapping], set(), request.user.language)[0],
            files=files,
            history=format_history(
                connection, request, outgoing, row.id, HISTORY_COLUMNS, _history_verb, sendings
            ),
            channel=channel,
            sending=channel.load(connection, request, row) if channel else None,
            in_ink=in_ink,
            routes=routes,
            held=_held(request, row, files),
            others=others,
            next_number=next_number(connection, row.series, today, row.drafter)
            if unnumbered
            else None,
            unused_series=unused_series(connection, request, series),
            doubt=clock_doubt(connection, row.series, today) if unnumbered else None,
            today=today,
            typed=typed,
            corrects=connection.execute(select(outgoing).filter_by(id=corrected_id(row))).first(),
            correction=correction_of(connection, row.id),
        )


def _others(request: PageRequest, paper: Row[Any]) -> list[OtherPaper]:
    with request.site.office.connect() as connection:
        rows = at_same_step(connection, request, paper)
    panels = ((row, FILES.panel(request, row)) for row in rows)
    return [
        OtherPaper(
            row,
            heading_of(row.series, row.title),
            files,
            signing_notes(request, row.id),
            _routes(request, row),
            _held(request, row, files),
        )
        for row, files in panels
    ]


def _routes(request: PageRequest, paper: Row[Any]) -> Routes | None:
    return find_routes(request, paper) if paper.state == State.NUMBERED else None


def _held(request: PageRequest, paper: Row[Any], files: AttachmentPanel) -> AnyRow | None:
    if paper.state != State.NUMBERED or any(job.busy for job in files.jobs):
        return None
    last = next((file for file in reversed(files.files) if file.type == "pdf"), None)
    with suppress(UserError):  # a lost file must not block the page
        if last and not is_typeset(request.site.auth.settings, last.file, last.size):
            return last
    return None


def _history_verb(step: Revision) -> str:
    """Name a step of the paper's course; a signature but the last changes only its file."""
    was, now = step.before or {}, step.after or {}
    if not was:
        return "submitted" if now.get("state") in (State.SIGNING, State.SIGNED) else ""
    if was["state"] == now.get("state"):
        return NEW_FILE.get(was["state"], "") if was["pdf"] != now["pdf"] else ""
    return str(now["state"]) if now.get("state") in NAMED_STEPS else ""
