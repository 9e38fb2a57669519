"""Offers sessions, meetings and agenda items to search, without loading any past session."""

from collections.abc import Iterator
from functools import partial
from urllib.parse import quote

from hub.catalogue import text
from hub.meeting.kinds import ItemStage
from hub.meeting.people import Role
from hub.meeting.sitting.terms import distinct_names
from hub.meeting.state.meeting import Item
from hub.web.requests import PageRequest
from office.kit.rendering import format_iso_date
from office.kit.roles import OFFICE
from office.kit.search.sources import Hit, joined
from office.sessions.session.access import get_next_session, roles_by_session
from office.sessions.session.details.views import item_keepers
from office.sessions.session.start.rules import day_and_hour


def sessions(request: PageRequest) -> Iterator[Hit]:
    """Yield the visitor's sessions. A chair has no overview, and is led to the documents."""
    outlines = request.site.sessions.outlines()
    names = distinct_names(outlines)
    for number, roles in roles_by_session(request, outlines).items():
        if roles & (OFFICE | {Role.PRESIDING}):
            session = outlines[number].session
            about = joined(
                session.council, session.term, format_iso_date(session.starts), session.venue
            )
            path = f"/office/sessions/{number}{'' if roles & OFFICE else '/documents'}"
            yield Hit(names[number], path, about, day=day_and_hour(session.starts)[0])


def meetings(request: PageRequest) -> Iterator[Hit]:
    for number, outline in request.site.sessions.schedule().outlines.items():
        if outline.host and request.user.knows_of(number):
            session = outline.session
            about = joined(outline.host.name, format_iso_date(session.starts), session.venue)
            day, _ = day_and_hour(session.starts)
            yield Hit(session.name, f"/office/meetings/{number}", about, day=day)


def items(request: PageRequest) -> Iterator[Hit]:
    """Yield the items of the sessions whose agenda the user may correct.

    These users may see items of closed sittings too.
    """
    outlines, t = request.site.sessions.outlines(), partial(text, request.user.language)
    for number, roles in roles_by_session(request, outlines).items():
        if roles & item_keepers(begun=outlines[number].begun):
            first, _ = day_and_hour(outlines[number].session.starts)
            place = t("start.session_of", month=f"{first:%m/%Y}") if first else ""
            numbers = _numbers(request, number)
            for item in request.site.sessions.items(number):
                draft = item.resolution and t("start.resolution", number=item.resolution)
                yield Hit(
                    item.title,
                    _path_of(number, item, roles),
                    joined(numbers.get(item.id), draft, item.presenter),
                    place,
                    first,
                )


def _path_of(session: int, item: Item, roles: frozenset[Role]) -> str:
    """Return where a found item leads: the overview for the office, or else its documents."""
    if roles & OFFICE:
        return f"/office/sessions/{session}?item={quote(item.id)}#sought"
    dossier = "" if item.stage is ItemStage.DROPPED else f"/items/{quote(item.id, safe='')}"
    return f"/office/sessions/{session}/documents{dossier}"


def _numbers(request: PageRequest, session: int) -> dict[str, str]:
    """Return each item's number as a label. Only the user's next session has any."""
    context = get_next_session(request)
    agenda = context.meeting.agenda if context and context.number == session else ()
    t = partial(text, request.user.language, "start.item_number")
    return {item: t(number=at) for at, item in enumerate(agenda, 1)}
