"""Build the bar that holds a meeting's own pages, in the order before, during, after."""

from msgspec import Struct

from hub.catalogue import text
from hub.meeting.sitting.terms import distinct_names
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.navigation import Link, active_entries, current_path, make_link, shown_session
from office.kit.slice import MEETINGS, SESSION, Entry, Period

MAX_OTHER_SESSIONS = 12


class SessionMenu(Struct, frozen=True, kw_only=True):
    overview: Link | None
    periods: dict[Period, list[Link]]
    others: list[Link]  # other sessions, for users who cannot open the list of sessions


def build_session_menu(request: PageRequest, session: int = 0) -> SessionMenu | None:
    """Return the bar of this page's meeting. `session` is for a page whose path names none."""
    number = shown_session(request) or session
    if not number:
        return None
    entries = session_entries(request, number)
    current = current_path(request, entries)
    if not current and not request.user.path.startswith(SESSION.format(session=number)):
        return None
    periods = {
        period: [
            make_link(request, entry.label, path, {path: entry}, current)
            for path, entry in entries.items()
            if entry.period is period
        ]
        for period in Period
    }
    private = number in request.site.sessions.schedule().private
    home = f"{MEETINGS}/{number}" if private else SESSION.format(session=number)
    overview = None
    if may_see(request.site, request.user, home):
        label = text(request.user.language, "office.way_overview")
        overview = Link(label=label, path=home, current=request.user.path == home)
    return SessionMenu(
        overview=overview,
        periods={period: links for period, links in periods.items() if links},
        others=[] if overview or private else _other_sessions(request, number),
    )


def session_entries(request: PageRequest, number: int) -> dict[str, Entry]:
    entries = {
        entry.path.format(session=number): entry for entry in active_entries() if entry.period
    }
    return {
        path: entry
        for path, entry in entries.items()
        if may_see(request.site, request.user, path) and (not entry.shown or entry.shown(request))
    }


def _other_sessions(request: PageRequest, shown: int) -> list[Link]:
    """Link to the current page in each other recent session, or else to its first page."""
    outlines = request.site.sessions.outlines()
    page = request.user.path.removeprefix(SESSION.format(session=shown))
    names, links = distinct_names(outlines), []
    for number in sorted(outlines.keys() - {shown}, reverse=True)[:MAX_OTHER_SESSIONS]:
        if paths := list(session_entries(request, number)):
            same = SESSION.format(session=number) + page
            links.append(Link(label=names[number], path=same if same in paths else paths[0]))
    return links
