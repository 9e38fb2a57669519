"""Meetings on "Việc hôm nay": the office types, a commune confirms, a delegate attends."""

from __future__ import annotations

from datetime import time, timedelta
from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from office.deadlines.calculator import Deadlines
from office.kit.council.workspace import for_delegation
from office.kit.rights import actor_of, may
from office.kit.roles import DELEGATES
from office.kit.today import Todo
from office.petitions.meetings import host_views, inviting, store
from office.petitions.meetings.rules import OPEN, Stage
from office.petitions.meetings.store import HOSTING, OWN, PATH, TYPING
from office.petitions.permissions import KEEP
from office.petitions.tables import meetings

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Row

    from hub.web.requests import PageRequest

AHEAD, BEHIND = timedelta(days=7), timedelta(days=90)


def today(request: PageRequest) -> list[Todo]:
    todos, soon = list[Todo](), request.today + AHEAD
    with request.site.office.connect() as connection:
        if may(actor_of(request), KEEP, {}):
            todos += _for_office(connection, request)
        if request.user.roles & DELEGATES:
            own = (row for row in inviting.invited_to(connection, request) if row.state in OPEN)
            todos += (
                _at(request, row, f"{OWN}/{row.id}", "meetings.prepare")
                for row in own
                if row.day <= soon
            )
        rows = (row for row in host_views.hosted(connection, request) if row.state == Stage.PLANNED)
        todos += (_at(request, row, HOSTING, "meetings.confirm") for row in rows)
    return todos


def _for_office(connection: Connection, request: PageRequest) -> Iterator[Todo]:
    t, day = partial(text, request.user.language), request.today
    near = meetings.c.day.between(day - BEHIND, day + AHEAD)
    rows = store.where(connection, near, meetings.c.state.in_(OPEN))
    action = t("meetings.see_calendar")
    for row in rows:
        if row.day == day:
            yield _at(request, row, f"{TYPING}/{row.id}", "meetings.open_typing")
    if untyped := [entry.day for entry in rows if entry.day < day]:
        title = t("meetings.todo_untyped", count=len(untyped))
        summary = Deadlines(connection).due("petition_summary", min(untyped))
        due = None if for_delegation() else summary.day
        yield Todo(title=title, path=f"{PATH}?view=untyped", act=action, due=due)
    for row in rows:
        if row.day > day and row.state == Stage.DECLINED:
            title = f"{t('meetings.look_declined')}: {row.place}"
            yield Todo(
                title=title, path=f"{PATH}/{row.id}/edit", act=t("meetings.edit"), due=row.day
            )
    if unsure := [entry for entry in rows if entry.day > day and entry.state == Stage.PLANNED]:
        title, first = t("meetings.todo_unsure", count=len(unsure)), unsure[0].day
        yield Todo(title=title, path=f"{PATH}?week={first}", act=action, due=first, waiting=True)


def _at(request: PageRequest, row: Row[Any], path: str, action: str) -> Todo:
    language = request.user.language
    return Todo(
        title=store.title_of(language, row),
        detail=store.venue_of(language, row),
        path=path,
        act=text(language, action),
        due=row.day,
        hour=time.fromisoformat(row.hour),
        appointment=True,
        until=time.fromisoformat(row.ends) if row.ends else None,
    )
