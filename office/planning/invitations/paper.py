"""The invitation on paper (giấy mời), which is numbered and signed by hand."""

from collections.abc import Iterator
from datetime import datetime

from starlette.responses import Response

from hub.catalogue import text
from hub.meeting.agenda.agenda_tree import with_parts
from hub.meeting.outside import without_any_closed_period
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.kit.download import download, make_file
from office.kit.rendering import paper_mark
from office.kit.shortcuts import or_404
from office.papers.outgoing.issuers import issuer_of
from office.papers.outgoing.series import symbol_of
from office.planning.convening.queries import on_paper
from office.planning.invitations.access import get_unopened
from office.planning.invitations.calendar_file import format_place
from office.sessions.meetings.operations import draft_of, host_of
from office.sessions.session.agenda import agenda_items
from office.text.official.document import Official, Paragraph, Style
from office.text.official.files import MAKERS
from office.text.official.texts import dated

FORMS_OF_ADDRESS = ("ông ", "bà ", "đồng chí ", "đ/c ", "đại diện ", "lãnh đạo ")


def print_invitation(request: PageRequest) -> Response:
    """Download a meeting's invitation as a PDF or, with `?docx`, as a Word file."""
    context = get_unopened(request)
    meeting = context.meeting
    body = or_404(next(iter(host_of(meeting).bodies), None))
    issuer = issuer_of(body, meeting.session.council)
    marked = on_paper(request.db, context.number)
    symbol = symbol_of(request.db, issuer.series("invitation"), request.today)
    secret = {part for item in marked for part in (item, *with_parts(meeting, item))}
    official = Official(
        kind=text("vi", "outgoing.type_invitation").upper(),
        title=meeting.session.name,
        council=issuer.letterhead,
        place=issuer.place,
        symbol=symbol,
        blocks=tuple(_paragraphs(meeting, secret)),
        signers=(issuer.signer(meeting.people[body.heads[0]].name if body.heads else ""),),
        recipients=tuple(text("vi", "convening.paper_recipients").splitlines()),
        mark=paper_mark(meeting, "vi"),
        made_at=request.now,
    )
    kind = "docx" if "docx" in request.query else "pdf"
    content = make_file(MAKERS[kind], official)
    return download(request, content, f"giay-moi-{context.number}.{kind}", inline=kind == "pdf")


def _paragraphs(meeting: Meeting, secret: set[str]) -> Iterator[Paragraph]:
    """Yield the invitation's text. The titles of the `secret` items are left out."""
    host = host_of(meeting)
    draft = draft_of(meeting)
    yield _paragraph("invites", body=host.bodies[0].name)
    for body in host.bodies:
        yield _paragraph("members", body=body.name)
    for guest in draft.guests:
        if not guest.represents:
            name = ", ".join(filter(None, (guest.name, guest.title)))
            if guest.name.lower().startswith(FORMS_OF_ADDRESS):
                yield _paragraph("guest", name=name)
            else:
                yield _paragraph(f"guest_{meeting.people[guest.person].sex or 'plain'}", name=name)
    yield _paragraph("attend", name=draft.name)
    chair = meeting.people[draft.chair]
    yield _paragraph("chair", name=", ".join(filter(None, (chair.name, chair.title))))
    yield _time(draft.starts)
    yield _paragraph("place", place=format_place("vi", draft.venue, draft.online))
    if agenda := agenda_items(without_any_closed_period(meeting)):
        yield Paragraph(text("vi", "invitations.paper_agenda"), Style.HEADING)
    for number, item in enumerate(agenda, 1):
        title = text("vi", "invitations.secret_item") if item.id in secret else item.title
        yield Paragraph(f"{number}. {title}")
    yield _paragraph("closing")


def _time(starts: datetime) -> Paragraph:
    weekday = text("vi", f"dates.weekday_{starts.isoweekday()}")
    return _paragraph(
        "time",
        hour=f"{starts:%H}",
        minute=f"{starts:%M}",
        weekday=weekday,
        day=dated(starts.date()),
    )


def _paragraph(key: str, **values: str) -> Paragraph:
    """Return the paragraph that the catalogue has under `invitations.paper_<key>`."""
    return Paragraph(text("vi", f"invitations.paper_{key}", **values))
