"""The commune that hosts a meeting is told of it, and confirms or declines it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth.posts import PostRole
from hub.clock import localtime
from hub.errors import UserError
from hub.web.typed_text import within
from office.kit.acts import get_action_summary, run_idempotent, submission_key
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.kit.rendering import render
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.departures import owner_or_clerks
from office.kit.rights.tables import post, unit
from office.kit.shortcuts import or_404
from office.kit.tables.cells import tidy
from office.petitions.directory import Directory
from office.petitions.meetings import store
from office.petitions.meetings.rules import Stage
from office.petitions.meetings.store import HOSTING, PATH
from office.petitions.meetings.week import helpers
from office.petitions.tables import meetings

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

HOSTS = frozenset({PostRole.COMMUNE_HEAD, PostRole.COMMUNE_MEMBER})


def ask_commune(tx: Change, row: Row[Any]) -> None:
    """Tell the commune's officials of a meeting to come that is new, moved or called off."""
    today = localtime(tx.now).date()
    if row.day < today or row.state == Stage.HELD:
        return
    key = "meetings.notice_off" if row.state == Stage.CANCELLED else "meetings.notice_host"
    host = _host(Directory(tx.connection), row)
    own = post.c.unit == host, unit.c.kind == "commune", post_is_staffed(today)
    for person in set(tx.connection.scalars(select(post.c.person).join(unit).where(*own))):
        notify(
            tx.connection, person, key, tx.now, link=HOSTING, due=row.day, when=store.when_of(row)
        )


def hosted(connection: Connection, request: PageRequest) -> list[Row[Any]]:
    """Return the meetings to come in the communes where the visitor holds a post."""
    own = {entry.unit for entry in request.user.posts() if entry.role in HOSTS}
    coming = store.of_both_bodies(connection, meetings.c.day >= request.today) if own else []
    if not coming:
        return []
    directory = Directory(connection)
    return [row for row in coming if _host(directory, row) in own]


def _host(directory: Directory, row: Row[Any]) -> Any:
    return directory.body(f"UBND {row.place}")["unit"]


def index(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        rows, done = hosted(connection, request), get_action_summary(connection, request, meetings)
    return render(request, "meetings/hosting.html", found=rows, done=done, **helpers(request))


def confirm(request: PageRequest) -> Response:
    if "undo" in request.form:
        store.undo(request)
    else:
        run_idempotent(request, lambda tx: _confirm(tx, request))
    return request.redirect(f"{HOSTING}?done={submission_key(request)}")


def _confirm(tx: Change, request: PageRequest) -> bool:
    wanted = parse_id(request.form.get("meeting", ""))
    row = or_404(
        next((entry for entry in hosted(tx.connection, request) if entry.id == wanted), None)
    )
    if request.form.get("seen") != f"{row.day} {row.hour}":  # the commune agreed to another time
        raise UserError("meetings.moved_on")
    declines = "decline" in request.form
    store.move(tx, row, Stage.DECLINED if declines else Stage.CONFIRMED)
    facts = {"place": row.place, "when": store.when_of(row), "link": f"{PATH}/{row.id}"}
    key = "meetings.notice_declined" if declines else "meetings.notice_confirmed"
    if declines and (reason := within(tidy(request.form.get("why", "")), 200)):
        key, facts["why"] = "meetings.notice_declined_why", reason
    for person in owner_or_clerks(tx, row.owner):
        notify(tx.connection, person, key, tx.now, **facts)
    return True
