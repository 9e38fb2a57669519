"""Meetings on "Việc hôm nay": the office types, a commune confirms, a delegate attends."""

from __future__ import annotations

from datetime import time, timedelta
from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.members.pages import DELEGATES
from office.petitions.meetings import hosting, inviting, records
from office.petitions.meetings.records import HOSTING, OWN, PATH, TYPING
from office.petitions.meetings.rules import OPEN, Stage
from office.petitions.rights import KEEP
from office.petitions.tables import meetings

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Row

    from hub.web.asking import Ask

AHEAD, BEHIND = timedelta(days=7), timedelta(days=90)


def today(ask: Ask) -> list[Todo]:
    todos, soon = list[Todo](), ask.today + AHEAD
    with ask.site.office.connect() as connection:
        if may(actor_of(ask), KEEP, {}):
            todos += _for_office(connection, ask)
        if ask.here.roles & DELEGATES:
            own = (one for one in inviting.invited_to(connection, ask) if one.state in OPEN)
            todos += (_at(ask, it, OWN, "meetings.see_invitation") for it in own if it.day <= soon)
        asked = (one for one in hosting.hosted(connection, ask) if one.state == Stage.PLANNED)
        todos += (_at(ask, one, HOSTING, "meetings.confirm") for one in asked)
    return todos


def _for_office(connection: Connection, ask: Ask) -> Iterator[Todo]:
    say, day = partial(text, ask.here.language), ask.today
    near = meetings.c.day.between(day - BEHIND, day + AHEAD)
    found = records.where(connection, near, meetings.c.state.in_(OPEN))
    act = say("meetings.see_calendar")
    for one in found:
        if one.day == day:
            yield _at(ask, one, f"{TYPING}/{one.id}", "meetings.open_typing")
    if untyped := sum(one.day < day for one in found):
        title = say("meetings.todo_untyped", count=untyped)
        yield Todo(title=title, path=f"{PATH}?view=untyped", act=act, due=day + AHEAD)
    for one in found:
        if one.day > day and one.state == Stage.DECLINED:
            title = f"{say('meetings.look_declined')}: {one.place}"
            yield Todo(title=title, path=f"{PATH}/{one.id}/edit", act=say("meetings.edit"))
    if unsure := [one for one in found if one.day > day and one.state == Stage.PLANNED]:
        title, first = say("meetings.todo_unsure", count=len(unsure)), unsure[0].day
        yield Todo(title=title, path=f"{PATH}?week={first}", act=act, due=first, waiting=True)


def _at(ask: Ask, row: Row[Any], path: str, act: str) -> Todo:
    language = ask.here.language
    return Todo(
        title=records.title_of(language, row),
        detail=records.venue_of(language, row),
        path=path,
        act=text(language, act),
        due=row.day,
        hour=time.fromisoformat(row.hour),
    )
