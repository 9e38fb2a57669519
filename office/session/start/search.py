"""Sessions and their agenda items as search finds them; no past session is opened for it."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING
from urllib.parse import quote

from hub.catalogue import text
from hub.meeting.kinds import ItemStage
from hub.meeting.people import Role
from office.kit.rendering import day
from office.kit.roles import OFFICE
from office.kit.search.sources import Hit, joined
from office.session.details.pages import item_keepers
from office.session.start.rules import day_and_hour
from office.session.visiting import current, roles_in

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from hub.meeting.sitting.outline import Outline
    from hub.meeting.state.meeting import Item
    from hub.web.asking import Ask


def sessions(ask: Ask) -> Iterator[Hit]:
    """Yield the visitor's sessions. A chair has no overview, and is led to the documents."""
    outlines = ask.site.sessions.outlines()
    for number, roles in _roles(ask, outlines).items():
        if roles & (OFFICE | {Role.PRESIDING}):
            one = outlines[number].session
            about = joined(one.council, one.term, day(one.starts), one.venue)
            path = f"/office/sessions/{number}{'' if roles & OFFICE else '/documents'}"
            yield Hit(one.name, path, about, day=day_and_hour(one.starts)[0])


def items(ask: Ask) -> Iterator[Hit]:
    """Yield items to those who keep their session's agenda: no closed sitting shuts them out."""
    outlines, say = ask.site.sessions.outlines(), partial(text, ask.here.language)
    for number, roles in _roles(ask, outlines).items():
        if roles & item_keepers(begun=outlines[number].begun):
            first, _ = day_and_hour(outlines[number].session.starts)
            place = say("start.session_of", month=f"{first:%m/%Y}") if first else ""
            numbers = _numbers(ask, number)
            for item in ask.site.sessions.items(number):
                draft = item.resolution and say("start.resolution", number=item.resolution)
                yield Hit(
                    item.title,
                    _path_of(number, item, roles),
                    joined(numbers.get(item.id), draft, item.presenter),
                    place,
                    first,
                )


def _roles(ask: Ask, outlines: Mapping[int, Outline]) -> dict[int, frozenset[Role]]:
    """An outline does not say who presides; of the current session that is known."""
    held = current(ask)
    presides = {held.number: held.roles} if held and Role.PRESIDING in held.roles else {}
    return roles_in(ask, outlines) | presides


def _path_of(session: int, item: Item, roles: frozenset[Role]) -> str:
    if roles & OFFICE:
        return f"/office/sessions/{session}?item={quote(item.id)}#sought"
    dossier = "" if item.stage is ItemStage.DROPPED else f"/items/{quote(item.id, safe='')}"
    return f"/office/sessions/{session}/documents{dossier}"


def _numbers(ask: Ask, session: int) -> dict[str, str]:
    """Return what the chair calls each item; the order is known of the current session only."""
    held = current(ask)
    agenda = held.meeting.agenda if held and held.number == session else ()
    say = partial(text, ask.here.language, "start.item_number")
    return {item: say(number=at) for at, item in enumerate(agenda, 1)}
