"""Build the context of the layout around every office page."""

from urllib.parse import quote, urlencode

from msgspec import Struct
from sqlalchemy.exc import SQLAlchemyError

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import HALL
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.web.manual_contents import INDEX
from hub.web.rendering import translate_name
from hub.web.requests import PageRequest
from office.kit.navigation import AreaLink, Link, build_navigation, is_outside
from office.kit.notices import unread
from office.kit.registry import manual_pages
from office.kit.session_menu import SessionMenu, build_session_menu


class Shell(Struct, frozen=True, kw_only=True):
    name: str
    position: str
    areas: list[AreaLink]
    tabs: list[Link]
    session_menu: SessionMenu | None
    outside: bool
    lesser_pages: dict[str, str]
    sitting: str
    unread: int
    manual: str
    sought: str  # the query shown in the search field on the results page
    address: str  # this page's URL, to return to after a change of language or theme


def build_shell(request: PageRequest, session: int = 0) -> Shell:
    user = request.user
    takes_part = user.roles_in(request.site.sessions.current())
    navigation = build_navigation(request)
    return Shell(
        name=accounts.name_of(request.site.auth, request.session.person),
        position=_job_title(request),
        areas=navigation.areas,
        tabs=navigation.tabs,
        session_menu=build_session_menu(request, session),
        outside=is_outside(request),
        lesser_pages=navigation.account_pages,
        sitting=describe_sitting(request.site.at_hand(), user.language) if takes_part else "",
        unread=_count_unread(request),
        manual=_manual_page(request),
        sought=request.query.get("q", "") if user.path == "/office/search" else "",
        address=f"{quote(user.path)}?{urlencode(request.query)}".removesuffix("?"),
    )


def _job_title(request: PageRequest) -> str:
    meeting = request.site.council_session()
    person = meeting.people.get(request.session.person)
    # Leading the council is not a post, so a leader's title takes precedence over their posts.
    if person and person.title and meeting.roles_of(person.id) & {Role.PRESIDING, Role.PRESIDIUM}:
        return person.title
    if posts := request.user.posts():
        return f"{posts[0].title}, {posts[0].unit_name}"
    return ", ".join(
        translate_name(request.user.language, "role", role) for role in sorted(request.user.roles)
    )


def _manual_page(request: PageRequest) -> str:
    rule = request.site.pages.rule_for(request.user.path)
    return manual_pages().get(rule.path if rule else "", INDEX)


def _count_unread(request: PageRequest) -> int:
    try:
        return unread(request.db, request.session.person)
    except SQLAlchemyError:  # pages needed in a sitting must work without the office database
        return 0


def describe_sitting(meeting: Meeting, language: str) -> str:
    """Describe the open sitting, with its agenda item unless it is closed to the public."""
    sitting = meeting.sittings.get(meeting.sitting or "")
    if sitting is None or sitting.stage is not Stage.OPEN:
        return ""
    item = meeting.rooms[HALL].item
    if sitting.closed or item not in meeting.agenda:
        return text(language, "shell.sitting")
    return text(language, "shell.sitting_item", number=meeting.agenda.index(item) + 1)
