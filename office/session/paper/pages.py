"""The pages that print: one touch for each sheet, from the meeting as it stands."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from db.engine import write
from hub.auth.audit import Act, note
from hub.meeting.base import HALL, Refused
from hub.meeting.kinds import Form, ItemKind, VoteStage
from hub.meeting.sitting.attendance import present_delegates, sitting_at_hand, total_delegates
from hub.meeting.votes.votes import put_by
from office.kit.download import download, make_file
from office.kit.rendering import show
from office.kit.roles import COUNTING
from office.session.paper.files import sheet_docx, sheet_pdf
from office.session.paper.rounds import heading_of
from office.session.paper.sheets import ANNEXES, KEYS, MOST_COPIES, Asked, sheet
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Vote
    from hub.web.asking import Ask
    from office.session.paper.blocks import Sheet

BY_HAND = frozenset({Form.HANDS, Form.PAPER})


def front(ask: Ask) -> Response:
    """Show the sheets there are, each filled in for what is under way."""
    found = held(ask)
    meeting = found.meeting
    hall = meeting.rooms[HALL]
    return show(
        ask,
        "paper/front.html",
        held=found,
        page="paper",
        keys=KEYS,
        sittings=list(meeting.sittings.values()),
        sitting=sitting_at_hand(meeting),
        items=[meeting.items[key] for key in meeting.agenda],
        item=hall.item or _next_vote(meeting),
        votes=[vote for vote in reversed(meeting.votes.values()) if _recorded(vote)],
        vote=hall.vote if hall.vote and _recorded(meeting.votes[hall.vote]) else "",
        present=len(present_delegates(meeting)) or total_delegates(meeting),
        most=MOST_COPIES,
        called=lambda vote: heading_of(meeting, vote, ask.here.language),
        **_sheets(meeting),
    )


def _sheets(meeting: Meeting) -> dict[str, Any]:
    """Return the personnel ballots whose paper may be printed, the one before the hall first."""
    paper = [vote for vote in reversed(meeting.votes.values()) if _on_paper(meeting, vote)]
    current = meeting.rooms[HALL].vote
    before_hall = next((vote.id for vote in paper if vote.id == current), "")
    return {"annexes": ANNEXES, "sheets": paper, "sheet_vote": before_hall}


def _on_paper(meeting: Meeting, vote: Vote) -> bool:
    printed = vote.stage in (VoteStage.PREPARED, VoteStage.OPEN) and not put_by(meeting, vote)
    return vote.sheet is not None and vote.form is Form.PAPER and printed


def one(ask: Ask) -> Response:
    """Show one sheet to be printed; opened for that, it prints by itself."""
    found = held(ask)
    made = _made(ask, found)
    query = urlencode(_choice(ask))
    return show(
        ask, "paper/sheet.html", held=found, page="paper", sheet=made, query=query,
        at_once="print" in ask.query, vote=_vote(found, ask.query.get("vote", "")),
    )  # fmt: skip


def pdf(ask: Ask) -> Response:
    """Hand out one sheet as a PDF."""
    return send_pdf(ask, _made(ask, held(ask)))


def send_pdf(ask: Ask, made: Sheet) -> Response:
    return download(ask, make_file(sheet_pdf, made), f"{made.key}.pdf", inline=True)


def docx(ask: Ask) -> Response:
    """Hand out one sheet as a Word file, to be completed by hand."""
    made = _made(ask, held(ask))
    if made.ballots:
        raise Refused("doors.no_page")
    return download(ask, make_file(sheet_docx, made), f"{made.key}.docx")


def _recorded(vote: Vote) -> bool:
    return vote.form in BY_HAND or vote.sheet is not None or _is_declared_box(vote)


def _is_declared_box(vote: Vote) -> bool:
    return vote.form is Form.SECRET and vote.stage is VoteStage.DECLARED


def _made(ask: Ask, found: Held) -> Sheet:
    """Return the sheet that was asked for; that it left the house is written down."""
    choice = _choice(ask)
    copies = choice.get("copies", "")
    made = sheet(
        ask.path["sheet"],
        Asked(
            meeting=found.meeting,
            language=ask.here.language,
            now=ask.site.sessions.hour(found.number),
            digest=ask.site.sessions.head(found.number),
            sitting=choice.get("sitting") or sitting_at_hand(found.meeting),
            item=choice.get("item"),
            vote=_vote(found, choice.get("vote", "")),
            copies=int(copies[:9]) if copies.isascii() and copies.isdecimal() else 0,
            counts=bool(COUNTING & found.roles),
        ),
    )
    with write(ask.site.doors.engine) as connection:
        subject = f"session-{found.number}"
        note(connection, Act.EXPORTED, ask.by, subject, ask.now, sheet=made.key)
    return made


def _vote(found: Held, name: str) -> Vote | None:
    """Return a vote that paper may tell of; an electronic box only once it is declared."""
    vote = found.meeting.votes.get(name)
    return vote if vote and (vote.form is not Form.SECRET or _recorded(vote)) else None


def _choice(ask: Ask) -> dict[str, str]:
    """Return what the sheet is to be about, as far as anything was chosen."""
    names = ("sitting", "item", "vote", "copies")
    chosen = {name: ask.query.get(name, "") for name in names}
    return {name: value for name, value in chosen.items() if value}


def _next_vote(meeting: Meeting) -> str | None:
    """Return the next item to be voted on."""
    voted = {vote.item for vote in meeting.votes.values() if vote.stage is VoteStage.DECLARED}
    items = (meeting.items[key] for key in meeting.agenda)
    return next(
        (item.id for item in items if item.kind is ItemKind.VOTE and item.id not in voted), None
    )
