"""Build the navigation: the areas and entries that a user may open, with their counters."""

import logging
import re
from collections.abc import Callable, Collection
from functools import cache
from urllib.parse import urlsplit

from msgspec import Struct, structs

from hub.auth.posts import OUTSIDE
from hub.catalogue import text
from hub.meeting.sitting.schedule import Schedule
from hub.web.access import is_allowed, session_number
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.council.workspace import (
    call_in_workspace,
)
from office.kit.registry import active_slices, shared_routes
from office.kit.roles import OFFICE_AND_DESK
from office.kit.sessions import next_session
from office.kit.slice import MEETINGS, SESSIONS, Area, Entry
from office.kit.workspaces import (
    menu_workspace,
    preferred_workspace,
    serves_delegation,
)

log = logging.getLogger(__name__)


class Link(Struct, frozen=True, kw_only=True):
    label: str
    path: str
    counted: list[str] = []  # paths of the entries whose counts it sums
    current: bool = False


class AreaLink(Link, frozen=True, kw_only=True):
    """A navigation area. It links to its first entry."""

    entries: list[Link]


class Navigation(Struct, frozen=True, kw_only=True):
    areas: list[AreaLink]
    tabs: list[Link] = []  # the views of the current entry
    account_pages: dict[str, str] = {}  # an outside user's other pages: catalogue keys by path


def build_navigation(request: PageRequest) -> Navigation:
    """Return the menu, without the areas in which the user may open nothing."""
    allowed = allowed_entries(request)
    entries = {path: entry for path, entry in allowed.items() if not entry.action}
    current = current_path(request, entries)
    if action := not current and current_path(request, allowed):
        current = allowed[action].parent
    if is_outside(request):
        return _outside_navigation(request, entries, current)
    if number := shown_session(request):
        private = number in request.site.sessions.schedule().private
        current = MEETINGS if private else current or SESSIONS
    links: dict[Area, list[Link]] = {area: [] for area in Area}
    tabs: list[Link] = []
    for head, pages in _group_entries(entries):
        path, first = next(iter(pages.items()))
        label = head.label if len(pages) > 1 or first.period else first.label
        link = make_link(request, label, _menu_path(request, path), pages, current)
        links[head.area].append(structs.replace(link, counted=[]))  # Today has the counts
        if not number:
            tabs = _tabs(request, pages, current) or tabs
    language = request.user.language
    areas = [_area_link(language, area, listed) for area, listed in links.items() if listed]
    return Navigation(areas=areas, tabs=tabs)


def _menu_path(request: PageRequest, path: str) -> str:
    """Return a menu link's address, with the workspace if the page serves both bodies.

    The user may have followed some link into the other workspace.
    """
    if path not in shared_routes() or not serves_delegation(request):
        return path
    return f"{path}?workspace={menu_workspace(request, path)}"


def _tabs(request: PageRequest, pages: dict[str, Entry], current: str | None) -> list[Link]:
    """Return the tabs of an entry's pages, if there are several and one of them is shown.

    A row's own page has no tabs: it leads back by its breadcrumb.
    """
    at_list = request.user.path in pages or any(
        _matches_route(request, route) for entry in pages.values() for route in entry.pages
    )
    tabs = [
        make_link(request, entry.tab or entry.label, path, {path: entry}, current)
        for path, entry in pages.items()
        if at_list and not entry.period
    ]
    return tabs if len(tabs) > 1 else []


def _group_entries(entries: dict[str, Entry]) -> list[tuple[Entry, dict[str, Entry]]]:
    """Return each menu entry with those of its pages that the user may open, its own first."""
    heads = {entry.path: entry for entry in active_entries() if not entry.action}
    groups: dict[str, dict[str, Entry]] = {path: {} for path in heads}
    for path, entry in entries.items():
        parent = SESSIONS if entry.period else entry.parent
        if parent in heads:
            groups[parent][path] = entry
        else:
            groups[entry.path] = {path: entry, **groups[entry.path]}
    return [(heads[path], pages) for path, pages in groups.items() if pages]


def make_link(
    request: PageRequest, label: str, path: str, pages: dict[str, Entry], current: str | None
) -> Link:
    """Return a menu link for a group of pages, highlighted if `current` is one of them."""
    return Link(
        label=text(request.user.language, label),
        path=path,
        counted=[page for page, entry in pages.items() if entry.count],
        current=current in pages,
    )


def shown_session(request: PageRequest) -> int:
    """Return the number of the session in the request's path, or 0."""
    return session_number(request.path.get("session", ""))


def active_entries() -> list[Entry]:
    entries = (entry for slice_ in active_slices() for entry in slice_.entries)
    return sorted(entries, key=lambda entry: (entry.last, entry.order))


def current_path(request: PageRequest, entries: dict[str, Entry]) -> str | None:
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


def has_own_machine(request: PageRequest) -> bool:
    """Return whether the council runs on a machine of its own, not on a province's server."""
    return not request.site.auth.settings.on_province_server


def is_outside(request: PageRequest) -> bool:
    """Return whether the user works only for a department or commune."""
    if request.user.roles & OFFICE_AND_DESK or request.user.first_session(OFFICE_AND_DESK):
        return False
    roles = {post.role for post in request.user.posts()}
    return bool(roles) and roles <= OUTSIDE


def _outside_navigation(
    request: PageRequest, entries: dict[str, Entry], current: str | None
) -> Navigation:
    ordered = sorted(entries.items(), key=lambda pair: pair[1].outside)
    groups = {path: {path: entry} for path, entry in ordered if entry.outside}
    others: dict[str, Entry] = {}
    for path, entry in entries.items():
        if not entry.outside:
            groups.get(entry.parent, others)[path] = entry
    links = [
        make_link(request, entries[path].label, path, pages, current)
        for path, pages in groups.items()
    ]
    return Navigation(
        areas=[AreaLink(**structs.asdict(link), entries=[link]) for link in links],
        tabs=[tab for pages in groups.values() for tab in _tabs(request, pages, current)],
        account_pages={path: entry.label for path, entry in others.items()},
    )


def area_finder() -> Callable[[str], Area]:
    """Return a function that gives the menu area of a link, or Today's if it is in none."""
    areas = {
        start.partition("?")[0].partition("/{")[0]: entry.area
        for entry in reversed(active_entries())
        for start in (entry.path, entry.also, *entry.pages)
        if start and (entry.area is Area.MEETINGS or "{session}" not in start)
    }
    areas.setdefault("/office/papers", Area.DOCUMENTS)  # drafts have no entry of their own

    def area_of(link: str) -> Area:
        path = urlsplit(link).path
        while path and path not in areas:
            path = path.rpartition("/")[0]
        return areas.get(path, Area.TODAY)

    return area_of


def entry_counts(request: PageRequest, only: Collection[str] = ()) -> dict[str, int]:
    by_path = {
        path: _count(request, entry)
        for path, entry in allowed_entries(request).items()
        if not only or path in only
    }
    return {path: count for path, count in by_path.items() if count}


def allowed_entries(request: PageRequest) -> dict[str, Entry]:
    schedule = request.site.sessions.schedule()
    shown = shown_session(request)
    if shown in schedule.private:
        shown = 0
    default = shown or next_session(request)
    allowed: dict[str, Entry] = {}
    for entry in active_entries():
        session = default
        if entry.after_opening and not shown:
            session = _last_opened(request, schedule, entry) or default
        if _may_open(request, entry, session) and (not entry.shown or entry.shown(request)):
            allowed[entry.path.format(session=session)] = entry
    return allowed


def _last_opened(request: PageRequest, schedule: Schedule, entry: Entry) -> int | None:
    """Return the last session that has opened and in which the user has this entry."""
    allowed = request.site.pages.rules[urlsplit(entry.path).path].allowed
    session_roles = request.user.roles_by_session().items()
    return schedule.last_opened(
        number for number, roles in session_roles if is_allowed(roles, allowed)
    )


def _may_open(request: PageRequest, entry: Entry, session: int | None) -> bool:
    route = urlsplit(entry.path).path
    if "{session}" not in route:
        return may_see(request.site, request.user, route)
    return session is not None and request.user.may(
        request.site.pages.rules[route].allowed, session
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
    """Return an entry's counter, or 0 if it has none or counting fails."""
    try:
        if entry.count and entry.path in shared_routes():
            return call_in_workspace(preferred_workspace(request, entry.path), entry.count, request)
        return entry.count(request) if entry.count else 0
    except Exception:
        # Pages needed in a sitting must work even if another slice's data is broken.
        log.exception("a count of the office could not be read")
        return 0


def _area_link(language: str, area: Area, entries: list[Link]) -> AreaLink:
    return AreaLink(
        label=text(language, f"areas.{area}"),
        path=entries[0].path,
        current=any(entry.current for entry in entries),
        entries=entries,
    )
