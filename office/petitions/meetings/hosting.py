"""The commune that hosts a meeting is told of it, and confirms or declines it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth.posts import PostRole
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, done_by
from office.kit.notices import notify
from office.kit.rendering import show
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.kit.tables.cells import tidy
from office.kit.written import id_in
from office.petitions.directory import Directory
from office.petitions.meetings import records
from office.petitions.meetings.records import HOSTING, PATH
from office.petitions.meetings.rules import Stage
from office.petitions.meetings.week import helpers
from office.petitions.tables import meetings

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

HOSTS = frozenset({PostRole.COMMUNE_HEAD, PostRole.COMMUNE_MEMBER})


def ask_commune(c: Change, row: Row[Any]) -> None:
    """Tell the commune's officials of a meeting to come that is new, moved or called off."""
    today = hall_time(c.now).date()
    if row.day < today or row.state == Stage.HELD:
        return
    key = "meetings.notice_off" if row.state == Stage.CANCELLED else "meetings.notice_host"
    own = post.c.unit == _host(Directory(c.connection), row), post_in_force(today)
    for person in set(c.connection.scalars(select(post.c.person).join(unit).where(*own))):
        notify(c.connection, person, key, c.now, link=HOSTING, when=records.when_of(row))


def hosted(connection: Connection, ask: Ask) -> list[Row[Any]]:
    """Return the meetings to come in the communes where the visitor holds a post."""
    own = {one.unit for one in ask.here.posts() if one.role in HOSTS}
    coming = records.where(connection, meetings.c.day >= ask.today) if own else []
    if not coming:
        return []
    directory = Directory(connection)
    return [one for one in coming if _host(directory, one) in own]


def _host(directory: Directory, row: Row[Any]) -> Any:
    return directory.body(f"UBND {row.place}")["unit"]


def front(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        found, done = hosted(connection, ask), done_by(connection, ask, meetings)
    return show(ask, "meetings/hosting.html", found=found, done=done, **helpers(ask))


def confirm(ask: Ask) -> Response:
    if "undo" in ask.form:
        records.undo(ask)
    else:
        act_once(ask, lambda c: _confirm(c, ask))
    return ask.go(f"{HOSTING}?done={act_key(ask)}")


def _confirm(c: Change, ask: Ask) -> bool:
    wanted = id_in(ask.form.get("meeting", ""))
    row = next((one for one in hosted(c.connection, ask) if one.id == wanted), None)
    if row is None:
        raise Refused("doors.no_page")
    if ask.form.get("seen") != f"{row.day} {row.hour}":  # the commune agreed to another time
        raise Refused("meetings.moved_on")
    declines = "decline" in ask.form
    records.move(c, row, Stage.DECLINED if declines else Stage.CONFIRMED)
    facts = {"place": row.place, "when": records.when_of(row), "link": f"{PATH}/{row.id}"}
    key = "meetings.notice_declined" if declines else "meetings.notice_confirmed"
    if declines and (why := tidy(ask.form.get("why", "")[:200])):
        key, facts["why"] = "meetings.notice_declined_why", why
    notify(c.connection, row.owner, key, c.now, **facts)
    return True
