"""One meeting: its form, its page, its steps and its files."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.errors import NotFound, UserError
from office.deadlines.calculator import Deadlines
from office.kit.acts import get_action_summary, run_idempotent, submission_key
from office.kit.council.workspace import for_delegation
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.paperwork.paper import paper_in_force
from office.petitions.meetings import host_views, inviting, lines, papers, store
from office.petitions.meetings.forms import MeetingForm
from office.petitions.meetings.rules import Stage
from office.petitions.meetings.store import PATH
from office.petitions.meetings.week import helpers
from office.petitions.permissions import KEEP
from office.petitions.tables import meetings

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def form(request: PageRequest) -> Response:
    """Plan a meeting, or change the one in the address."""
    if request.form and (saved := run_idempotent(request, lambda tx: _save(tx, request))):
        return request.redirect(f"{PATH}/{saved}?done={submission_key(request)}")
    with request.site.office.connect() as connection:
        row, filling = _filling(connection, request)
        if request.form:
            filling.accepted()  # collects the errors
    return render(request, "meetings/form.html", form=filling, row=row)


def _filling(connection: Connection, request: PageRequest) -> tuple[Row[Any] | None, MeetingForm]:
    if "id" in request.path:
        row = store.get_meeting(connection, request)
        stored = {**row._mapping, "manner": "online" if row.online else "present"}
        return row, MeetingForm(connection, request, stored)
    round = request.query.get("round") or store.usual_round(connection, request)
    begun = None if request.form else {"place": request.query.get("place"), "round": round}
    return None, MeetingForm(connection, request, begun)


def _save(tx: Change, request: PageRequest) -> int | None:
    row, filling = _filling(tx.connection, request)
    if not filling.accepted():
        return None
    values = filling.columns() | {"unit": store.group_unit(tx, filling.group_name())}
    values["session"] = store.session_of(tx.connection, request, values["round"])
    if row:
        store.amend(tx, row, values)
    saved = store.read(tx.connection, row.id if row else store.add(tx, **values))
    if row is None or (row.day, row.hour, row.place) != (saved.day, saved.hour, saved.place):
        host_views.ask_commune(tx, saved)
    return int(saved.id)


def one(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = store.get_meeting(connection, request)
        draft, council = papers.invitation_draft(row), request.site.council()
        values: dict[str, Any] = {
            "said": lines.spoken_at(connection, row.id),
            "done": get_action_summary(connection, request, meetings),
            "invited": inviting.status(connection, request, row),
            "paper": paper_in_force(connection, papers.subject_of(row.id), draft, council),
            "keeps": may(actor_of(request), KEEP, row),
        }
        owed = row.state not in (Stage.CANCELLED, Stage.DECLINED) and not for_delegation()
        values["dues"] = [Deadlines(connection).due("petition_summary", row.day)] if owed else []
    today = request.today
    return render(request, "meetings/one.html", row=row, today=today, **values, **helpers(request))


def act(request: PageRequest) -> Response:
    if "undo" in request.form:
        return _undo(request)
    meeting = run_idempotent(request, lambda tx: _act(tx, request, request.form.get("act", "")))
    return request.redirect(f"{PATH}/{meeting}?done={submission_key(request)}")


def _act(tx: Change, request: PageRequest, name: str) -> int:
    row = store.get_meeting(tx.connection, request)
    if name == "invite":
        inviting.invite(tx, request, row)
    elif name == "register":
        papers.register(tx, row)
    elif name in tuple(Stage):
        store.move(tx, row, Stage(name))
        if name != row.state and name in (Stage.PLANNED, Stage.CANCELLED):
            host_views.ask_commune(tx, store.read(tx.connection, row.id))
    else:
        raise NotFound
    return int(row.id)


def _undo(request: PageRequest) -> Response:
    store.undo(request)
    try:
        with request.site.office.connect() as connection:
            row = store.get_meeting(connection, request)
    except UserError:  # it was its planning that was taken back
        return request.redirect(PATH)
    return request.redirect(f"{PATH}/{row.id}?done={submission_key(request)}")


def as_file(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = store.get_meeting(connection, request)
    return papers.as_download(request, row)


def my_invitation(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = inviting.get_own_meeting(connection, request)
    return papers.as_download(request, row, (papers.INVITATION,))
