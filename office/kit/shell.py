"""What the frame around every office page shows to the person signed in."""

from __future__ import annotations

from typing import TYPE_CHECKING
from urllib.parse import quote, urlencode

from msgspec import Struct
from sqlalchemy.exc import SQLAlchemyError

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import HALL
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.web.manual import INDEX
from hub.web.rendering import named
from office.kit.navigation import AreaLink, is_outside, lesser_pages, navigation
from office.kit.notices import unread
from office.kit.registry import manuals

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting
    from hub.web.asking import Ask


class Shell(Struct, frozen=True, kw_only=True):
    """The values of `office/shell.html`, in the reader's language."""

    name: str
    position: str
    areas: list[AreaLink]
    outside: bool
    lesser_pages: dict[str, str]
    sitting: str
    unread: int
    manual: str
    sought: str  # stays in the search field above its results
    address: str  # of this page, to return to after a change of language or theme


def shell_of(ask: Ask) -> Shell:
    """Return the frame for the page that is asked for."""
    here = ask.here
    return Shell(
        name=accounts.find(ask.site.doors, ask.session.person).name,
        position=_position(ask),
        areas=navigation(ask),
        outside=is_outside(ask),
        lesser_pages=lesser_pages(ask),
        sitting=sitting_line(ask.site.at_hand(), here.language) if here.roles else "",
        unread=_unread(ask),
        manual=_manual(ask),
        sought=ask.query.get("q", "") if here.path == "/office/search" else "",
        address=f"{quote(here.path)}?{urlencode(ask.query)}".removesuffix("?"),
    )


def _position(ask: Ask) -> str:
    meeting = ask.site.at_hand()
    person = meeting.people.get(ask.session.person)
    # The council's leaders hold no post as such, only lesser ones such as in their delegation.
    if person and person.title and meeting.roles_of(person.id) & {Role.PRESIDING, Role.PRESIDIUM}:
        return person.title
    if posts := ask.here.posts():
        return f"{posts[0].title}, {posts[0].unit_name}"
    return ", ".join(named(ask.here.language, "role", role) for role in sorted(ask.here.roles))


def _manual(ask: Ask) -> str:
    rule = ask.site.pages.rule_for(ask.here.path)
    return manuals().get(rule.path if rule else "", INDEX)


def _unread(ask: Ask) -> int:
    try:
        with ask.site.office.connect() as connection:
            return unread(connection, ask.session.person)
    except SQLAlchemyError:  # the pages that a sitting needs open without the office's database
        return 0


def sitting_line(meeting: Meeting, language: str) -> str:
    """Say that the council is sitting, and on which item unless it sits in private."""
    sitting = meeting.sittings.get(meeting.sitting or "")
    if sitting is None or sitting.stage is not Stage.OPEN:
        return ""
    item = meeting.rooms[HALL].item
    if sitting.closed or item not in meeting.agenda:
        return text(language, "shell.sitting")
    return text(language, "shell.sitting_item", number=meeting.agenda.index(item) + 1)
