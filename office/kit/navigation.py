"""Build the navigation: the areas and entries that a user may open, with their counters."""

from __future__ import annotations

import logging
import re
from contextlib import suppress
from functools import cache
from typing import TYPE_CHECKING

from msgspec import Struct, structs
from sqlalchemy.exc import SQLAlchemyError

from hub.auth.posts import OUTSIDE
from hub.catalogue import text
from hub.web.access import is_allowed, session_number
from hub.web.rendering import may_see
from office.kit.council.profile import current_profile
from office.kit.council.workspace import (
    call_in_workspace,
)
from office.kit.registry import active_slices, shared_routes
from office.kit.roles import OFFICE_AND_DESK
from office.kit.sessions import next_session
from office.kit.slice import SESSION, Area, Entry
from office.kit.workspaces import (
    preferred_workspace,
)

if TYPE_CHECKING:
    from hub.meeting.sitting.schedule import Schedule
    from hub.web.requests import PageRequest

GROUPS = {
    "areas.group_session": (Area.PREPARE, Area.DOCUMENTS, Area.MINUTES, Area.ARCHIVE),
    "areas.group_citizens": (Area.PETITIONS, Area.LETTERS, Area.FEEDBACK),
    "areas.group_follow_up": (Area.TASKS, Area.SUPERVISION, Area.PROMISES),
    "areas.group_office": (
        Area.DELEGATION,
        Area.REGISTERS,
        Area.PORTAL,
        Area.CENTRE,
        Area.REPORTS,
        Area.SETTINGS,
    ),
}
_GROUP_OF = {area: key for key, areas in GROUPS.items() for area in areas}
# Folded away for a council that has chosen the shorter menus but saved no profile.
SELDOM_IN_A_COMMUNE = (
    *(Area.ARCHIVE, Area.LETTERS, Area.FEEDBACK, Area.TASKS),
    *(Area.SUPERVISION, Area.PROMISES, Area.CENTRE, Area.REPORTS),
)
log = logging.getLogger(__name__)


class Link(Struct, frozen=True, kw_only=True):
    """A navigation entry, translated for display."""

    label: str
    path: str
    counted: list[str]  # paths of the entries whose counts it sums
    current: bool


class AreaLink(Link, frozen=True, kw_only=True):
    """A navigation area. It links to its first entry and sums the counts of all."""

    group: str  # its heading; empty for the "today" area
    entries: list[Link]
    seldom: bool = False


def build_navigation(request: PageRequest) -> list[AreaLink]:
    """Return the areas in order, omitting those with no entry that the user may open."""
    entries = allowed_entries(request)
    current = _current_path(request, entries)
    links: dict[Area, list[Link]] = {area: [] for area in Area}
    for path, entry in entries.items():
        label = text(request.user.language, entry.label)
        counted = [path] if entry.count else []
        link = Link(label=label, path=path, counted=counted, current=path == current)
        links[entry.area].append(link)
    if is_outside(request):
        return _links_as_areas(
            [link for area_links in links.values() for link in area_links], entries
        )
    language = request.user.language
    seldom = _rarely_used_areas(request)
    return [
        _area_link(language, area, area_links, seldom)
        for area, area_links in links.items()
        if area_links
    ]


def _current_path(request: PageRequest, entries: dict[str, Entry]) -> str | None:
    """Return the path of the entry to highlight for this request."""
    for path, entry in entries.items():
        if any(_matches_route(request, route) for route in entry.pages):
            return path
    if parents := [path for path in entries if _is_under(request, path)]:
        return max(parents, key=len)
    for path, entry in entries.items():
        if entry.also and _is_under(request, entry.also):
            return path
    return None


def _rarely_used_areas(request: PageRequest) -> set[Area]:
    profile = current_profile()
    areas = set(SELDOM_IN_A_COMMUNE if profile.small and not profile.level else ())
    if hooks := [slice_.seldom for slice_ in active_slices() if slice_.seldom]:
        # Pages needed in a sitting must work without the office database.
        with suppress(SQLAlchemyError), request.site.office.connect() as connection:
            areas.update(area for hook in hooks for area in hook(connection))
    return areas


def is_outside(request: PageRequest) -> bool:
    """Return whether the user works only for a department or commune."""
    if request.user.roles & OFFICE_AND_DESK or request.user.first_session(OFFICE_AND_DESK):
        return False
    roles = {post.role for post in request.user.posts()}
    return bool(roles) and roles <= OUTSIDE


def account_menu_pages(request: PageRequest) -> dict[str, str]:
    """Return the labels, by path, of the entries in an outside user's account menu."""
    entries = allowed_entries(request) if is_outside(request) else {}
    return {path: entry.label for path, entry in entries.items() if not entry.outside}


def _links_as_areas(links: list[Link], entries: dict[str, Entry]) -> list[AreaLink]:
    outside_links = [link for link in links if entries[link.path].outside]
    outside_links.sort(key=lambda link: entries[link.path].outside)
    return [AreaLink(**structs.asdict(link), group="", entries=[link]) for link in outside_links]


def entry_counts(request: PageRequest) -> dict[str, int]:
    """Return each entry's counter. This queries every slice, so pages fetch it after loading."""
    by_path = {path: _count(request, entry) for path, entry in allowed_entries(request).items()}
    return {path: count for path, count in by_path.items() if count}


def allowed_entries(request: PageRequest) -> dict[str, Entry]:
    """Return the entries that the user may open, by path."""
    shown_session = session_number(request.path.get("session", ""))
    schedule = request.site.sessions.schedule()
    meeting = shown_session if shown_session in schedule.private else 0
    if meeting:
        shown_session = 0
    default = shown_session or next_session(request)
    entries = (entry for slice_ in active_slices() for entry in slice_.entries)
    allowed = {}
    for entry in sorted(entries, key=lambda entry: entry.last):
        session = default
        if meeting and _belongs_to_meeting(request, entry, meeting):
            session = meeting
        elif entry.after_opening:
            session = _opened_session(request, schedule, entry, shown_session) or default
        if _may_open(request, entry, session) and (not entry.shown or entry.shown(request)):
            allowed[entry.path.format(session=session)] = entry
    return allowed


def _belongs_to_meeting(request: PageRequest, entry: Entry, meeting: int) -> bool:
    """On a body's pages, the entries of its documents and the one shown stay in its meeting."""
    if entry.path == SESSION or not request.user.path.startswith(SESSION.format(session=meeting)):
        return False
    path = entry.path.format(session=meeting)
    nearby = entry.area is Area.DOCUMENTS or _is_under(request, path)
    return nearby and may_see(request.site, request.user, path)


def _opened_session(
    request: PageRequest, schedule: Schedule, entry: Entry, shown_session: int
) -> int | None:
    """Return the session shown if it has opened, else the last where the user has this entry."""
    allowed = request.site.pages.rules[entry.path].allowed
    if schedule.last_opened([shown_session]) or _is_under(
        request, entry.path.format(session=shown_session)
    ):
        return shown_session
    session_roles = request.user.roles_by_session().items()
    return schedule.last_opened(
        number for number, roles in session_roles if is_allowed(roles, allowed)
    )


def _may_open(request: PageRequest, entry: Entry, session: int | None) -> bool:
    if "{session}" not in entry.path:
        return may_see(request.site, request.user, entry.path)
    return session is not None and request.user.may(
        request.site.pages.rules[entry.path].allowed, session
    )


def _is_under(request: PageRequest, path: str) -> bool:
    """Return whether the request is for `path` or below it. `/office` matches only itself."""
    return request.user.path == path or (
        path != "/office" and request.user.path.startswith(f"{path}/")
    )


def _matches_route(request: PageRequest, route: str) -> bool:
    return bool(_route_pattern(route).fullmatch(request.user.path))


@cache
def _route_pattern(route: str) -> re.Pattern[str]:
    return re.compile(re.sub(r"\{\w+\}", "[^/]+", route))


def _count(request: PageRequest, entry: Entry) -> int:
    try:
        if entry.count and entry.path in shared_routes():
            return call_in_workspace(preferred_workspace(request, entry.path), entry.count, request)
        return entry.count(request) if entry.count else 0
    except Exception:
        # Pages needed in a sitting must work even if another slice's data is broken.
        log.exception("a count of the office could not be read")
        return 0


def _area_link(language: str, area: Area, entries: list[Link], seldom: set[Area]) -> AreaLink:
    return AreaLink(
        label=text(language, f"areas.{area}"),
        path=entries[0].path,
        counted=[path for entry in entries for path in entry.counted],
        current=any(entry.current for entry in entries),
        group=text(language, _GROUP_OF[area]) if area in _GROUP_OF else "",
        entries=entries,
        seldom=area in seldom,
    )
