"""The pages that print sheets from the meeting's present state."""

from typing import Any
from urllib.parse import urlencode

from msgspec.structs import replace
from starlette.responses import Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.errors import NotFound, UserError
from hub.meeting.base import HALL
from hub.meeting.kinds import Form, ItemKind, VoteStage
from hub.meeting.sitting.attendance import present_delegates, sitting_at_hand, total_delegates
from hub.meeting.sitting.closed_business import missed_by
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.votes import put_by
from hub.web.requests import PageRequest
from office.kit.download import download, make_file
from office.kit.rendering import render
from office.kit.roles import CLOSED_RECORD_READERS, VOTE_COUNT_ROLES
from office.sessions.session.access import SessionContext, get_session
from office.sessions.session.paper.closed_business import printable
from office.sessions.session.paper.rounds import heading_of
from office.sessions.session.paper.sheets import ANNEXES, KEYS, MOST_COPIES, PrintRequest, sheet
from office.text.official.document import Printout
from office.text.official.files import official_docx, official_pdf

BY_HAND = frozenset({Form.HANDS, Form.PAPER})


def index(request: PageRequest) -> Response:
    context = _get_session(request)
    meeting = context.meeting
    hall = meeting.rooms[HALL]
    return render(
        request,
        "paper/front.html",
        held=context,
        page="paper",
        keys=KEYS,
        sittings=list(meeting.sittings.values()),
        sitting=sitting_at_hand(meeting),
        items=[meeting.items[key] for key in meeting.agenda],
        item=hall.item or _next_vote(meeting),
        votes=[vote for vote in reversed(meeting.votes.values()) if _has_counting_record(vote)],
        vote=hall.vote if hall.vote and _has_counting_record(meeting.votes[hall.vote]) else "",
        present=len(present_delegates(meeting)) or total_delegates(meeting),
        most=MOST_COPIES,
        called=lambda vote: heading_of(meeting, vote, request.user.language),
        **_sheets(meeting),
    )


def _get_session(request: PageRequest) -> SessionContext:
    """Return the session in the address, without closed business for a user who was shut out."""
    context = get_session(request)
    if missed_by(context.meeting, request.session.person, context.roles):
        return replace(context, meeting=printable(context.meeting))
    return context


def _sheets(meeting: Meeting) -> dict[str, Any]:
    paper = [
        vote for vote in reversed(meeting.votes.values()) if _needs_paper_ballots(meeting, vote)
    ]
    current = meeting.rooms[HALL].vote
    before_hall = next((vote.id for vote in paper if vote.id == current), "")
    return {"annexes": ANNEXES, "sheets": paper, "sheet_vote": before_hall}


def _needs_paper_ballots(meeting: Meeting, vote: Vote) -> bool:
    printed = vote.stage in (VoteStage.PREPARED, VoteStage.OPEN) and not put_by(meeting, vote)
    return vote.sheet is not None and vote.form is Form.PAPER and printed


def show_sheet(request: PageRequest) -> Response:
    """Show one sheet. With `?print`, the browser prints it at once."""
    context = _get_session(request)
    printout = _build_printout(request, context)
    vote = _vote(context, request.query.get("vote", ""))
    return render_printout(request, context, printout, page="paper", vote=vote)


def render_printout(
    request: PageRequest, context: SessionContext, printout: Printout, **values: Any
) -> Response:
    """Show a printout, which `?print` sends to the printer at once.

    It is not printed at once if closed business was omitted or included, so that the user sees the
    notice about that first.
    """
    return render(
        request,
        "paper/sheet.html",
        held=context,
        sheet=printout,
        query=urlencode(_choice(request)),
        at_once="print" in request.query and printout.closed_business == "none",
        may_include_closed=bool(context.roles & CLOSED_RECORD_READERS),
        **values,
    )


def includes_closed(request: PageRequest, context: SessionContext) -> bool:
    """Say whether closed business was asked for. Only readers of the closed minutes may ask."""
    asked = bool(request.query.get("closed"))
    if asked and not context.roles & CLOSED_RECORD_READERS:
        raise UserError("doors.not_allowed")
    return asked


def pdf(request: PageRequest) -> Response:
    return send_pdf(request, _build_printout(request, _get_session(request)))


def send_pdf(request: PageRequest, printout: Printout) -> Response:
    return download(request, make_file(official_pdf, printout), f"{printout.key}.pdf", inline=True)


def docx(request: PageRequest) -> Response:
    """Hand out one sheet as a Word file, to be completed by hand."""
    printout = _build_printout(request, _get_session(request))
    if printout.ballots:
        raise NotFound
    return download(request, make_file(official_docx, printout), f"{printout.key}.docx")


def _has_counting_record(vote: Vote) -> bool:
    return vote.form in BY_HAND or vote.sheet is not None or _is_declared_box(vote)


def _is_declared_box(vote: Vote) -> bool:
    return vote.form is Form.SECRET and vote.stage is VoteStage.DECLARED


def _build_printout(request: PageRequest, context: SessionContext) -> Printout:
    """Return the sheet that the request asks for, and record its export in the audit log."""
    choice = _choice(request)
    copies = choice.get("copies", "")
    printout = sheet(
        request.path["sheet"],
        PrintRequest(
            meeting=context.meeting,
            language=request.user.language,
            now=request.site.sessions.hour(context.number),
            digest=request.site.sessions.head(context.number),
            sitting=choice.get("sitting") or sitting_at_hand(context.meeting),
            item=choice.get("item"),
            vote=_vote(context, choice.get("vote", "")),
            copies=int(copies[:9]) if copies.isascii() and copies.isdecimal() else 0,
            counts=bool(VOTE_COUNT_ROLES & context.roles),
            with_closed=includes_closed(request, context),
        ),
    )
    with write(request.site.auth.engine) as connection:
        subject = f"session-{context.number}"
        record_audit(
            connection,
            AuditAction.EXPORTED,
            request.acting_user,
            subject,
            request.now,
            sheet=printout.key,
        )
    return printout


def _vote(context: SessionContext, name: str) -> Vote | None:
    """Return the vote with this id, or None if it is unknown or may not be printed.

    An electronic secret vote may be printed only if it has a counting record.
    """
    vote = context.meeting.votes.get(name)
    return vote if vote and (vote.form is not Form.SECRET or _has_counting_record(vote)) else None


def _choice(request: PageRequest) -> dict[str, str]:
    names = ("sitting", "item", "vote", "copies", "closed")
    chosen = {name: request.query.get(name, "") for name in names}
    return {name: value for name, value in chosen.items() if value}


def _next_vote(meeting: Meeting) -> str | None:
    voted = {vote.item for vote in meeting.votes.values() if vote.stage is VoteStage.DECLARED}
    items = (meeting.items[key] for key in meeting.agenda)
    return next(
        (item.id for item in items if item.kind is ItemKind.VOTE and item.id not in voted), None
    )
