"""The commune that hosts a meeting is told of it, and confirms or declines it."""

from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth.posts import PostRole
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.casework.petitions.directory import Directory
from office.casework.petitions.meetings import store
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.meetings.store import HOSTING, PATH, MeetingWithGroup
from office.casework.petitions.meetings.week import template_helpers
from office.casework.petitions.tables import VoterMeeting, meetings
from office.kit.acts import get_action_summary, run_idempotent, submission_key
from office.kit.changes import Change, revisions
from office.kit.formats import parse_id
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import undo_notices
from office.kit.rendering import render
from office.kit.rights.actors import post_is_staffed
from office.kit.rights.departures import owner_or_clerks
from office.kit.rights.tables import post, unit
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import tidy

REPLIES = "meetings.notice_confirmed", "meetings.notice_declined", "meetings.notice_declined_why"
HOSTS = frozenset({PostRole.COMMUNE_HEAD, PostRole.COMMUNE_MEMBER})


def ask_commune(tx: Change, meeting: VoterMeeting) -> None:
    """Tell the commune's officials of a meeting to come that is new, moved or called off."""
    today = localtime(tx.now).date()
    if meeting.day < today or meeting.state == Stage.HELD:
        return
    key = "meetings.notice_off" if meeting.state == Stage.CANCELLED else "meetings.notice_host"
    host = _host(Directory(tx.connection), meeting)
    officials = post.c.unit == host, unit.c.kind == "commune", post_is_staffed(today)
    for person in set(tx.connection.scalars(select(post.c.person).join(unit).where(*officials))):
        notify(
            tx.connection,
            person,
            key,
            tx.now,
            link=HOSTING,
            due=meeting.day,
            when=store.when_of(meeting),
        )


def undo_and_tell(tx: Change, change: int) -> None:
    """Undo a change, and correct what it has told a commune. Its mail may have gone."""
    done = revisions(tx.connection, change)
    was = {row.id: store.read(tx.connection, row.id) for row in done if row.table == meetings.name}
    was_told = tx.connection.scalar(select(notice.c.id).filter_by(at=done[0].at, link=HOSTING))
    tx.undo(change)
    undo_notices(
        tx.connection, done[0].at, notice.c.key.in_(("meetings.notice_off", "meetings.notice_host"))
    )
    for id, meeting in was.items() if was_told else ():
        present = store.list_in_any_workspace(tx.connection, meetings.c.id == id)
        ask_commune(tx, present[0] if present else replace(meeting, state=Stage.CANCELLED))


def hosted(connection: Connection, request: PageRequest) -> list[MeetingWithGroup]:
    """Return the meetings to come in the communes where the visitor holds a post."""
    units = {entry.unit for entry in request.user.posts() if entry.role in HOSTS}
    coming = (
        store.list_in_any_workspace(connection, meetings.c.day >= request.today) if units else []
    )
    if not coming:
        return []
    directory = Directory(connection)
    return [meeting for meeting in coming if _host(directory, meeting) in units]


def _host(directory: Directory, meeting: VoterMeeting) -> int | None:
    host: int | None = directory.body(f"UBND {meeting.place}")["unit"]
    return host


def index(request: PageRequest) -> Response:
    rows, done = hosted(request.db, request), get_action_summary(request.db, request, meetings)
    return render(
        request, "meetings/hosting.html", found=rows, done=done, **template_helpers(request)
    )


def confirm(request: PageRequest) -> Response:
    if "undo" in request.form:
        store.undo(request, _undo_reply)
    else:
        run_idempotent(request, lambda tx: _confirm(tx, request))
    return request.redirect(f"{HOSTING}?done={submission_key(request)}")


def _undo_reply(tx: Change, change: int) -> None:
    undo_notices(tx.connection, tx.undo(change)[0].at, notice.c.key.in_(REPLIES))


def _confirm(tx: Change, request: PageRequest) -> bool:
    """Save the commune's reply and notify the office. Refuse if the meeting has moved."""
    wanted = parse_id(request.form.get("meeting", ""))
    meeting = or_404(
        next((entry for entry in hosted(tx.connection, request) if entry.id == wanted), None)
    )
    if (
        request.form.get("seen") != f"{meeting.day} {meeting.hour}"
    ):  # the commune agreed to another time
        raise UserError("meetings.moved_on")
    declines = "decline" in request.form
    store.move(tx, meeting, Stage.DECLINED if declines else Stage.CONFIRMED)
    facts: dict[str, Any] = {
        "place": meeting.place,
        "when": store.when_of(meeting),
        "link": f"{PATH}/{meeting.id}",
    }
    key = "meetings.notice_declined" if declines else "meetings.notice_confirmed"
    if declines and (reason := within(tidy(request.form.get("why", "")), 200)):
        key, facts["why"] = "meetings.notice_declined_why", reason
    for person in owner_or_clerks(tx, meeting.owner):
        notify(tx.connection, person, key, tx.now, **facts)
    return True
