"""One meeting: its form, its page, its steps and its files."""

from typing import Any

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions.meetings import host_views, inviting, lines, papers, store
from office.casework.petitions.meetings.forms import MeetingForm
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.meetings.store import PATH, MeetingWithGroup
from office.casework.petitions.meetings.week import template_helpers
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.tables import meetings
from office.council.deadlines.calculator import load_deadlines
from office.kit.acts import get_action_summary, run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.council.workspace import for_delegation
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.papers.paperwork.paper import paper_in_force


def form(request: PageRequest) -> Response:
    if request.form and (saved := run_idempotent(request, lambda tx: _save(tx, request))):
        return request.redirect(f"{PATH}/{saved}?done={submission_key(request)}")
    meeting, meeting_form = _build_form(request.db, request)
    if request.form:
        meeting_form.accepted()  # collects the errors
    return render(request, "meetings/form.html", form=meeting_form, row=meeting)


def _build_form(
    connection: Connection, request: PageRequest
) -> tuple[MeetingWithGroup | None, MeetingForm]:
    if "id" in request.path:
        meeting = store.get_meeting(connection, request)
        stored = {**meeting.as_dict(), "manner": "online" if meeting.online else "present"}
        return meeting, MeetingForm(connection, request, stored)
    round = request.query.get("round") or store.usual_round(connection, request)
    initial = None if request.form else {"place": request.query.get("place"), "round": round}
    return None, MeetingForm(connection, request, initial)


def _save(tx: Change, request: PageRequest) -> int | None:
    meeting, meeting_form = _build_form(tx.connection, request)
    if not meeting_form.accepted():
        return None
    values: dict[str, Any] = meeting_form.columns() | {
        "unit": store.group_unit(tx, meeting_form.group_name())
    }
    values["session"] = store.session_of(tx.connection, request, values["round"])
    if meeting:
        store.amend(tx, meeting, **values)
    saved = store.read(tx.connection, meeting.id if meeting else store.add(tx, **values))
    if meeting is None or (meeting.day, meeting.hour, meeting.place) != (
        saved.day,
        saved.hour,
        saved.place,
    ):
        host_views.ask_commune(tx, saved)
    return saved.id


def meeting_page(request: PageRequest) -> Response:
    meeting = store.get_meeting(request.db, request)
    draft, council = papers.invitation_draft(meeting), request.site.council()
    values: dict[str, Any] = {
        "said": lines.list_raised_at(request.db, meeting.id),
        "done": get_action_summary(request.db, request, meetings),
        "invited": inviting.status(request, meeting),
        "paper": paper_in_force(request.db, papers.subject_of(meeting.id), draft, council),
        "keeps": may(actor_of(request), KEEP, meeting),
    }
    owed = meeting.state not in (Stage.CANCELLED, Stage.DECLINED) and not for_delegation()
    values["dues"] = (
        [load_deadlines(request.db).due("petition_summary", meeting.day)] if owed else []
    )
    today = request.today
    return render(
        request,
        "meetings/one.html",
        row=meeting,
        today=today,
        **values,
        **template_helpers(request),
    )


def act(request: PageRequest) -> Response:
    if "undo" in request.form:
        return _undo(request)
    meeting = run_idempotent(request, lambda tx: _act(tx, request, request.form.get("act", "")))
    return request.redirect(f"{PATH}/{meeting}?done={submission_key(request)}")


def _act(tx: Change, request: PageRequest, name: str) -> int:
    meeting = store.get_meeting(tx.connection, request)
    if name == "invite":
        inviting.invite(tx, request, meeting)
    elif name in tuple(Stage):
        store.move(tx, meeting, Stage(name))
        if name != meeting.state and name in (Stage.PLANNED, Stage.CANCELLED):
            host_views.ask_commune(tx, store.read(tx.connection, meeting.id))
    else:
        raise NotFound
    return meeting.id


def _undo(request: PageRequest) -> Response:
    store.undo(request, host_views.undo_and_tell)
    try:
        meeting = store.get_meeting(request.db, request)
    except UserError:  # it was its planning that was taken back
        return request.redirect(PATH)
    return request.redirect(f"{PATH}/{meeting.id}?done={submission_key(request)}")


def as_file(request: PageRequest) -> Response:
    meeting = store.get_meeting(request.db, request)
    return papers.as_download(request, meeting)


def my_invitation(request: PageRequest) -> Response:
    meeting = inviting.get_own_meeting(request)
    return papers.as_download(request, meeting, (papers.INVITATION,))
