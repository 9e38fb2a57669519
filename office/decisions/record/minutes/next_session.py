"""Puts issued minutes at the top of the next session's programme, with the signed papers.

A paper is withheld if it names a state secret.
"""

from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.sitting.schedule import first_day
from hub.web.requests import PageRequest
from office.decisions.record.minutes.files import name_of
from office.decisions.record.minutes.queries import PaperHistory, load_history
from office.kit.changes import change
from office.planning.agenda.links import placements
from office.planning.agenda.operations import Agenda, Matter
from office.sessions.documents.operations import Facts, add_document
from office.sessions.documents.pipeline import start_rendition
from office.sessions.documents.tables import documents
from office.sessions.session.access import get_session, get_session_by_number


class NextSession(NamedTuple):
    """The session that is being prepared, and whether it has every paper of the minutes."""

    number: int
    name: str
    has_them: bool


def find_next_session(request: PageRequest, course: PaperHistory) -> NextSession | None:
    """Return the next session of the same kind that has not begun, if the minutes are issued."""
    if not course.issued or any(paper.withheld for paper in course.issued):
        return None
    outlines = request.site.sessions.outlines()
    schedule, current = request.site.sessions.schedule(), outlines[course.session]
    for number in schedule.order:
        outline = schedule.outlines[number]
        alike = (number in schedule.plenary) == (course.session in schedule.plenary)
        later = not first_day(outline) or first_day(outline) >= first_day(current)
        if alike and later and not (outline.begun or outline.host) and outline.mark == current.mark:
            filed = _filed(request.db, number)
            has_them = all((paper.notation, paper.title) in filed for paper in course.issued)
            placed = placements(request.site, [_subject(course)])
            is_listed = any(placement.session == number for placement in placed)
            return NextSession(number, outline.session.name, has_them and is_listed)
    return None


def _subject(course: PaperHistory) -> str:
    """Return the key by which the next session's agenda refers to these minutes."""
    return f"minutes:{course.session}"


def _filed(connection: Connection, session: int) -> set[tuple[str, str]]:
    """Return the number and title of each document of a session."""
    query = select(documents.c.number, documents.c.title).filter_by(session=session)
    return {(row.number, row.title) for row in connection.execute(query)}


def carry(request: PageRequest) -> Response:
    """Put the issued minutes first on the next session's agenda, and file their signed PDFs.

    Each step first checks whether it is done, so a second press finishes a broken first one.
    """
    context = get_session(request)
    course = load_history(request.db, context.number)
    if (next_session := find_next_session(request, course)) is None:
        raise UserError("minutes.no_following")
    get_session_by_number(request, next_session.number)  # the user needs a role there too
    language = request.site.auth.settings.language
    title = text(language, "minutes.item_title", minutes=course.issued[0].title)
    [item] = Agenda.of(request, next_session.number).start_with([Matter(_subject(course), title)])
    place = Facts(
        session=next_session.number, item=item.id, body=context.meeting.session.council, title=""
    )
    with change(request.site.office, request.acting_user, request.now) as tx:
        filed = _filed(tx.connection, next_session.number)
        for paper in (
            entry for entry in course.issued if (entry.notation, entry.title) not in filed
        ):
            assert paper.pdf is not None, "issued minutes that are not withheld have their file"
            name = f"{name_of(paper.subject)}.pdf"
            rendition = start_rendition(tx.connection, paper.pdf, name, request.session.person)
            facts = replace(place, title=paper.title, number=paper.notation, day=paper.day)
            add_document(tx, facts, rendition)
    return request.redirect(f"{context.path}/minutes")
