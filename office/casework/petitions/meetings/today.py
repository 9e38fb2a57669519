"""The to-dos about meetings with voters, for the page "Việc hôm nay" (today's work).

The host commune confirms a meeting, delegates attend it, and the office types its petitions. A past
meeting is "untyped" until that is done.
"""

from collections.abc import Iterator
from datetime import time, timedelta
from functools import partial

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.petitions.meetings import host_views, inviting, store
from office.casework.petitions.meetings.rules import OPEN, Stage
from office.casework.petitions.meetings.store import HOSTING, OWN, PATH, TYPING
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.tables import VoterMeeting, meetings
from office.council.deadlines.calculator import load_deadlines
from office.kit.council.workspace import for_delegation
from office.kit.rights import actor_of, may
from office.kit.roles import DELEGATES
from office.kit.today import Todo

AHEAD, BEHIND = timedelta(days=7), timedelta(days=90)


def today(request: PageRequest) -> list[Todo]:
    todos, soon = list[Todo](), request.today + AHEAD
    if may(actor_of(request), KEEP, {}):
        todos += _for_office(request)
    if request.user.roles & DELEGATES:
        invited = (
            meeting for meeting in inviting.invited_to(request.db, request) if meeting.state in OPEN
        )
        todos += (
            _appointment(request, meeting, f"{OWN}/{meeting.id}", "meetings.prepare")
            for meeting in invited
            if meeting.day <= soon
        )
    rows = (
        meeting
        for meeting in host_views.hosted(request.db, request)
        if meeting.state == Stage.PLANNED
    )
    todos += (_appointment(request, meeting, HOSTING, "meetings.confirm") for meeting in rows)
    return todos


def _for_office(request: PageRequest) -> Iterator[Todo]:
    t, day = partial(text, request.user.language), request.today
    near = meetings.c.day.between(day - BEHIND, day + AHEAD)
    rows = store.list_meetings(request.db, near, meetings.c.state.in_(OPEN))
    action = t("meetings.see_calendar")
    for meeting in rows:
        if meeting.day == day:
            yield _appointment(request, meeting, f"{TYPING}/{meeting.id}", "meetings.open_typing")
    if untyped := [entry.day for entry in rows if entry.day < day]:
        title = t("meetings.todo_untyped", count=len(untyped))
        summary = load_deadlines(request.db).due("petition_summary", min(untyped))
        due = None if for_delegation() else summary.day
        yield Todo(title=title, path=f"{PATH}?view=untyped", act=action, due=due)
    for meeting in rows:
        if meeting.day > day and meeting.state == Stage.DECLINED:
            title = f"{t('meetings.look_declined')}: {meeting.place}"
            yield Todo(
                title=title,
                path=f"{PATH}/{meeting.id}/edit",
                act=t("meetings.edit"),
                due=meeting.day,
            )
    if unconfirmed := [entry for entry in rows if entry.day > day and entry.state == Stage.PLANNED]:
        title, first = t("meetings.todo_unsure", count=len(unconfirmed)), unconfirmed[0].day
        yield Todo(title=title, path=f"{PATH}?week={first}", act=action, due=first, waiting=True)


def _appointment(request: PageRequest, meeting: VoterMeeting, path: str, action: str) -> Todo:
    """Return a meeting as an appointment. `action` is the catalogue key of its button."""
    language = request.user.language
    return Todo(
        title=store.title_of(language, meeting),
        detail=store.venue_of(language, meeting),
        path=path,
        act=text(language, action),
        due=meeting.day,
        hour=time.fromisoformat(meeting.hour),
        appointment=True,
        until=time.fromisoformat(meeting.ends) if meeting.ends else None,
    )
