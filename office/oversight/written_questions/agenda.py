"""Puts objections, and the questions that a ruling refers to a meeting, on an agenda.

If its meeting is cancelled, the matter waits for the next one.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from hub.errors import UserError
from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.schedule import first_day
from hub.meeting.state.host_state import BodyKind, MeetingPurpose
from hub.web.requests import PageRequest
from office.kit.subjects import Subject
from office.kit.tabular.cells import format_value
from office.oversight.written_questions.queries import find, visible
from office.oversight.written_questions.rules import Question, Ruling, Stage
from office.oversight.written_questions.tables import questions
from office.papers.paperwork.drafts import say
from office.planning.agenda.links import Placement, is_coming, placements, removable_placements
from office.planning.agenda.operations import Agenda, Matter, waiting_matters
from office.sessions.meetings.permissions import may_manage

_PREFIX = "question-"  # then what is to be dealt with, a colon and the question's id


class NextMeeting(NamedTuple):
    """The meeting that has the matter on its agenda, or else the next one that can take it."""

    session: int
    name: str
    listed: bool
    begun: bool


def _purpose(question: Question) -> str:
    """Return "objection", or the ruling that refers the question to a meeting."""
    return "objection" if question.stage == Stage.OBJECTED else question.answers[-1].ruling


def _matter(question: Question) -> Matter:
    """Describe a question's agenda item. The title omits its words, which may become a secret."""
    purpose = _purpose(question)
    names = {"asker": question.asker, "respondent": question.respondent}
    title = say(f"written_questions.agenda_{purpose}", day=format_value(question.day), **names)
    kind = ItemKind.QUESTIONING if purpose in (Ruling.MEETING, Ruling.SESSION) else ItemKind.OTHER
    return Matter(f"{_PREFIX}{purpose}:{question.id}", title, kind)


def _meetings(request: PageRequest, purpose: str) -> list[int]:
    """Return the meetings of the body that deals with a matter, the earliest first."""
    schedule = request.site.sessions.schedule()
    purposes = set(MeetingPurpose) if purpose == "objection" else {MeetingPurpose.QUESTIONING}
    purposes -= {MeetingPurpose.HEARING}
    if purpose in (Ruling.SESSION, Ruling.RESPONSIBILITY):
        numbers = set(schedule.plenary)
    else:
        numbers = {
            number
            for number, outline in schedule.outlines.items()
            if (host := outline.host) and host.purpose in purposes and not host.instant
            if host.bodies[0].kind is BodyKind.STANDING and request.user.knows_of(number)
        }
    return [number for number in reversed(schedule.latest_first) if number in numbers]


def next_meetings(request: PageRequest, found: Iterable[Question]) -> dict[int, NextMeeting]:
    waiting = [question for question in found if question.stage in (Stage.OBJECTED, Stage.REFERRED)]
    subjects = [_matter(question).subject for question in waiting]
    placed = placements(request.site, subjects) if waiting else []
    meetings = {question.id: _next_meeting(request, question, placed) for question in waiting}
    return {id: meeting for id, meeting in meetings.items() if meeting}


def _next_meeting(
    request: PageRequest, question: Question, placed: list[Placement]
) -> NextMeeting | None:
    """Return the last meeting that lists the question, or else the first coming one.

    A past meeting counts only if it began on or after the day of the objection or ruling.
    """
    schedule, answer = request.site.sessions.schedule(), question.answers[-1]
    since = str(answer.replied_on if question.stage == Stage.OBJECTED else answer.ruled_on)
    subject = _matter(question).subject
    listing = {placement.session for placement in placed if placement.subject == subject}
    listed, free = [], []
    for number in _meetings(request, _purpose(question)):
        outline, ahead = schedule.outlines[number], is_coming(schedule, number)
        if number in listing and (ahead or first_day(outline) >= since):
            listed.append(NextMeeting(number, outline.session.name, listed=True, begun=not ahead))
        elif ahead:
            free.append(NextMeeting(number, outline.session.name, listed=False, begun=False))
    return next(iter(listed[-1:] + free), None)


def put_on_agenda(request: PageRequest, question: Question) -> None:
    """Put a question before its next meeting, if that is still the one that the form names."""
    place = next_meetings(request, [question]).get(question.id)
    if place is None or request.form.get("session") != str(place.session):
        raise UserError("changed_meanwhile")
    if not may_manage(request, place.session):
        raise UserError("doors.not_allowed")
    Agenda.of(request, place.session).place(_matter(question))


def referred_to(request: PageRequest, session: int) -> list[Question]:
    """Return the questions that are to be asked at this meeting, on its agenda or not yet."""
    referred = find(request.db, visible(request), questions.c.stage == Stage.REFERRED)
    places = next_meetings(request, referred)
    return [
        question
        for question in referred
        if _purpose(question) != Ruling.RESPONSIBILITY
        if question.id in places and places[question.id].session == session
    ]


def obsolete_items(request: PageRequest) -> list[tuple[Question, Placement]]:
    """Return the items of coming meetings whose ruling or objection no longer stands."""
    placed = [
        (Subject.parse(placement.subject).id, placement)
        for placement in removable_placements(request, _PREFIX)
    ]
    if not placed:
        return []
    found = find(request.db, visible(request), questions.c.id.in_([id for id, _ in placed]))
    return [
        (question, placement)
        for question in found
        for id, placement in placed
        if id == question.id and _is_obsolete(question, placement.subject)
    ]


def _is_obsolete(question: Question, subject: str) -> bool:
    if subject.startswith(f"{_PREFIX}objection:"):
        return not any(answer.objection for answer in question.answers[-1:])
    return question.stage != Stage.REFERRED or subject != _matter(question).subject


def obsolete_items_of(request: PageRequest, question: Question) -> list[Placement]:
    return [placed for other, placed in obsolete_items(request) if other.id == question.id]


def take_off_agenda(request: PageRequest, question: Question) -> None:
    reason = say("written_questions.why_removed")
    for placed in obsolete_items_of(request, question):
        if request.form["remove"] == str(placed.session):
            Agenda.of(request, placed.session).remove(placed.subject, reason)


def agenda_start(request: PageRequest, bodies: Sequence[str]) -> list[Matter]:
    """Return the items with which a new meeting of the Standing Committee starts its agenda.

    They are the objections without a ruling that no coming meeting has. Other bodies get none.
    """
    if not (bodies and bodies[0].startswith(f"{BodyKind.STANDING}:")):
        return []
    objected = find(request.db, visible(request), questions.c.stage == Stage.OBJECTED)
    matters = [
        _matter(question)
        for question in reversed(objected)
        if question.stage == Stage.OBJECTED and not question.answers[-1].ruling
    ]
    return waiting_matters(request.site, matters)
