"""The areas and entries that somebody may enter, with what waits for them in each."""

from __future__ import annotations

import logging
import re
from typing import TYPE_CHECKING

from msgspec import Struct, structs
from sqlalchemy.exc import SQLAlchemyError

from hub.auth.posts import OUTSIDE
from hub.catalogue import text
from hub.web.rendering import may_see
from office.kit.registry import slices
from office.kit.roles import TRYING
from office.kit.slice import Area, Entry

if TYPE_CHECKING:
    from hub.web.asking import Ask

GROUPS = {
    "areas.group_session": (Area.PREPARE, Area.DOCUMENTS, Area.MINUTES, Area.ARCHIVE),
    "areas.group_citizens": (Area.PETITIONS, Area.LETTERS, Area.FEEDBACK),
    "areas.group_follow_up": (Area.TASKS, Area.SUPERVISION, Area.PROMISES),
    "areas.group_office": (Area.REGISTERS, Area.PORTAL, Area.CENTRE, Area.REPORTS, Area.SETTINGS),
}
log = logging.getLogger(__name__)


class Link(Struct, frozen=True, kw_only=True):
    """An entry as it is shown, in the reader's language."""

    label: str
    path: str
    counted: list[str]  # the entries whose `counts` it shows, summed
    current: bool


class AreaLink(Link, frozen=True, kw_only=True):
    """An area as it is shown: it leads to its first entry and sums the counts of all."""

    group: str  # the heading it stands under; today has none
    entries: list[Link]
    seldom: bool = False


def navigation(ask: Ask) -> list[AreaLink]:
    """Return the areas in their order, without those in which the visitor may enter nothing."""
    entries = open_entries(ask)
    current = max((path for path in entries if _leads_here(ask, path)), key=len, default=None)
    near = (path for path, one in entries.items() if one.also and _leads_here(ask, one.also))
    own = (path for path, one in entries.items() if any(_is_at(ask, it) for it in one.pages))
    current = next(own, None) or current or next(near, None)
    links: dict[Area, list[Link]] = {area: [] for area in Area}
    for path, entry in entries.items():
        label, counted = text(ask.here.language, entry.label), [path] if entry.count else []
        link = Link(label=label, path=path, counted=counted, current=path == current)
        links[entry.area].append(link)
    if is_outside(ask):
        return _flat([link for found in links.values() for link in found], entries)
    language, seldom = ask.here.language, _seldom(ask)
    return [_area(language, area, found, seldom) for area, found in links.items() if found]


def _seldom(ask: Ask) -> set[Area]:
    try:
        with ask.site.office.connect() as connection:
            return {area for one in slices() if one.seldom for area in one.seldom(connection)}
    except SQLAlchemyError:  # the pages that a sitting needs open without the office's database
        return set()


def is_outside(ask: Ask) -> bool:
    """Say that the visitor works for a department or commune, and runs nothing of the council."""
    if ask.here.roles & TRYING:
        return False
    return (held := {one.role for one in ask.here.posts()}) <= OUTSIDE and bool(held)


def lesser_pages(ask: Ask) -> dict[str, str]:
    """Return the labels of what else an outside body may open, for the menu of its account."""
    entries = open_entries(ask) if is_outside(ask) else {}
    return {path: one.label for path, one in entries.items() if not one.outside}


def _flat(links: list[Link], entries: dict[str, Entry]) -> list[AreaLink]:
    own = [one for one in links if entries[one.path].outside]
    own.sort(key=lambda one: entries[one.path].outside)
    return [AreaLink(**structs.asdict(one), group="", entries=[one]) for one in own]


def counts(ask: Ask) -> dict[str, int]:
    """Return what waits in each entry. Every slice is asked, so no page waits for this."""
    found = {path: _count(ask, entry) for path, entry in open_entries(ask).items()}
    return {path: count for path, count in found.items() if count}


def open_entries(ask: Ask) -> dict[str, Entry]:
    """Return the entries that the visitor may follow, by their addresses."""
    typed = ask.path.get("session", "")
    session = typed if typed.isdecimal() else ask.site.sessions.current()
    every = (entry for one in slices() for entry in one.entries)
    return {
        entry.path.format(session=session): entry
        for entry in sorted(every, key=lambda it: it.last)
        if may_see(ask.site, ask.here, entry.path) and (session or "{session}" not in entry.path)
    }


def _leads_here(ask: Ask, path: str) -> bool:
    """Say whether the page asked for is at a path or below it; all are below the first page."""
    return ask.here.path == path or (path != "/office" and ask.here.path.startswith(f"{path}/"))


def _is_at(ask: Ask, route: str) -> bool:
    return bool(re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", route), ask.here.path))


def _count(ask: Ask, entry: Entry) -> int:
    try:
        return entry.count(ask) if entry.count else 0
    except Exception:
        # The pages that a sitting needs must open whatever is wrong with another slice's data.
        log.exception("a count of the office could not be read")
        return 0


def _area(language: str, area: Area, entries: list[Link], seldom: set[Area]) -> AreaLink:
    return AreaLink(
        label=text(language, f"areas.{area}"),
        path=entries[0].path,
        counted=[path for entry in entries for path in entry.counted],
        current=any(entry.current for entry in entries),
        group=next((text(language, key) for key, areas in GROUPS.items() if area in areas), ""),
        entries=entries,
        seldom=area in seldom,
    )
