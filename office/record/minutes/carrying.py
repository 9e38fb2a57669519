"""Puts issued minutes at the top of the next session's programme, with the signed papers."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.agenda.programme import InsertItem
from hub.meeting.base import Refused
from office.documents.filing import Facts, add_document
from office.documents.pipeline import start_rendition
from office.documents.tables import documents
from office.kit.changes import change
from office.record.minutes.files import name_of
from office.record.minutes.records import course_of
from office.session.visiting import do, held, held_as

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.record.minutes.records import Course
    from office.session.visiting import Held


class Following(NamedTuple):
    """The session that is being prepared, and whether it has every paper of the minutes."""

    number: int
    name: str
    has_them: bool


def following(ask: Ask, course: Course) -> Following | None:
    if not course.issued or any(one.withheld for one in course.issued):
        return None
    outlines = ask.site.sessions.outlines()
    for number, one in sorted(outlines.items()):
        if number > course.session and not one.begun and one.mark == outlines[course.session].mark:
            with ask.site.office.connect() as connection:
                filed = _filed(connection, number)
            has_them = all((it.notation, it.title) in filed for it in course.issued)
            return Following(number, one.session.name, has_them)
    return None


def _filed(connection: Connection, session: int) -> set[tuple[str, str]]:
    own = select(documents.c.number, documents.c.title).filter_by(session=session)
    return {(one.number, one.title) for one in connection.execute(own)}


def carry(ask: Ask) -> Response:
    """Each step looks first whether it is done, so a second press finishes a broken first one."""
    found = held(ask)
    with ask.site.office.connect() as connection:
        course = course_of(connection, found.number)
    if (next_one := following(ask, course)) is None:
        raise Refused("minutes.no_following")
    item = _item(ask, held_as(ask, next_one.number), course.issued[0].title)
    place = Facts(session=next_one.number, item=item, body=found.meeting.session.council, title="")
    with change(ask.site.office, ask.by, ask.now) as c:
        filed = _filed(c.connection, next_one.number)
        for one in (it for it in course.issued if (it.notation, it.title) not in filed):
            name = f"{name_of(one.subject)}.pdf"
            rendition = start_rendition(c.connection, one.pdf, name, ask.session.person)
            facts = replace(place, title=one.title, number=one.notation, day=one.day)
            add_document(c, facts, rendition)
    return ask.go(f"{found.path}/minutes")


def _item(ask: Ask, found: Held, minutes: str) -> str:
    title = text(ask.site.doors.settings.language, "minutes.item_title", minutes=minutes)
    meeting = found.meeting
    if not any(one.title == title for one in meeting.items.values()):
        first = meeting.items[meeting.agenda[0]] if meeting.agenda else None
        sitting = first.sitting if first else next(iter(meeting.sittings), "")
        before = first.id if first else None
        do(ask, found, InsertItem(title=title, sitting=sitting, before=before, reason=title))
        meeting = held_as(ask, found.number).meeting
    return next(one.id for one in meeting.items.values() if one.title == title)
