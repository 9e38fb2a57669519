"""The forms of a draft: registering, correcting, deciding, postponing and withdrawing."""

from contextlib import suppress
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS
from office.casework.tasks.giving.bodies import Bodies
from office.decisions.record.life.rules import DRAFTS, DraftState, Stage, entered_key
from office.decisions.record.life.tables import drafts, stages
from office.decisions.record.resolutions.decided import seems_normative
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.subjects import PartKey
from office.kit.text import gist
from office.oversight.draft_board import agenda, operations
from office.oversight.draft_board.follow import follow_session
from office.oversight.draft_board.forms import (
    DatedForm,
    DecisionForm,
    DraftForm,
    PostponementForm,
    WithdrawalForm,
)
from office.oversight.draft_board.queries import (
    BoardDraft,
    coming_sessions,
    get_draft,
    list_committees,
)
from office.oversight.draft_board.rules import Kind
from office.papers.paperwork.drafts import say
from office.sessions.session.access import known_meeting

MAX_SESSIONS = 3
FORMS: dict[str, type[DatedForm]] = {
    "decide": DecisionForm,
    "postpone": PostponementForm,
    "withdraw": WithdrawalForm,
    "restore": DatedForm,
    "remove": DatedForm,
}


def possible_actions(draft: BoardDraft) -> list[str]:
    row = draft.row
    if row.state in (DraftState.REFUSED, DraftState.WITHDRAWN):
        return ["restore"] if draft.title else []
    is_open = row.state == DraftState.OPEN
    possible = {
        "edit": is_open,
        "decide": draft.needs_decision or (row.decided_on and is_open),
        "postpone": row.item,
        "withdraw": True,
        "remove": not (row.assigned_by or any(owed.request for owed in draft.owed.values())),
    }
    return [action for action, allowed in possible.items() if allowed]


def edit(request: PageRequest) -> Response:
    id, refusal = parse_id(request.path.get("id", "")), None
    places = _place_choices(request, id)
    moved: list[BoardDraft] = []  # as it was in the session that it leaves

    def build_form(connection: Connection) -> DraftForm:
        draft = _get_draft(connection, id, "edit") if "id" in request.path else None
        stored = _form_values(draft) if draft else None
        if not (draft or request.form):
            stored = _initial_values(connection, request)
        form = DraftForm(request.user.language, request.form or None, stored)
        form.today, form.place.choices = request.today, places
        committees = list_committees(connection, request.today)
        if not committees:  # the office keeps none yet, so a name is typed
            form.committee.control, committees = "text", [form.committee.data]
        committees.append(draft.row.committee if draft else "")
        form.committee.choices = {name: name for name in committees if name}
        return form

    def save(tx: Change, form: DraftForm) -> int:
        typed = dict(form.data)
        typed["submitter"] = Bodies(tx.connection, request.today).name_of(typed["submitter"])
        number, item = PartKey.parse(typed.pop("place"))
        registration = operations.Registration(**typed)
        if id:
            operations.correct(tx, get_draft(tx.connection, id), registration)
        draft = get_draft(tx.connection, id or operations.register(tx, registration))
        session = number or None
        if (session, item) != (draft.row.session, draft.row.item):
            operations.move(tx, draft, session, item, say("draft_board.why_moved"))
        if draft.row.item and session != draft.row.session:
            moved.append(draft)
        if outline := request.site.sessions.outlines().get(session or 0):
            follow_session(tx, session or 0, outline)
        return draft.row.id

    try:
        if saved := save_form(request, build_form, save):
            for left in moved:
                agenda.take_off_agenda(request, left, say("draft_board.why_moved"))
            _try_put_on_agenda(request, saved)
            return request.redirect(f"{DRAFTS}/{saved}")
    except UserError as error:
        refusal = error
    form, draft = build_form(request.db), get_draft(request.db, id) if id else None
    action = "edit" if id else "register"
    values = {"draft": draft, "action": action, "refusal": refusal, "seen": ""}
    return render_form(request, form, "draft_board/form.html", **values)


def _form_values(draft: BoardDraft) -> dict[str, Any]:
    row = draft.row
    place = f"{row.session}:{row.item}" if row.session else ""
    return row.as_dict() | {"title": draft.title, "place": place}


def _initial_values(connection: Connection, request: PageRequest) -> dict[str, Any]:
    session = parse_id(request.query.get("session", ""))
    values = {"place": f"{session}:" if session else "", "registered_on": request.today}
    proposal = parse_id(request.query.get("proposal", ""))
    if title := operations.list_proposals(connection).get(proposal):
        kind = Kind.NORMATIVE if seems_normative(title) else Kind.RESOLUTION
        values |= {"title": title, "kind": kind}
        query = select(stages).filter_by(resolution=entered_key(proposal), stage=Stage.PROPOSED)
        if stage := connection.execute(query).first():
            values |= {"registered_on": stage.day, "registered_by": stage.paper}
    return values


def _place_choices(request: PageRequest, id: int) -> dict[str, str]:
    sessions, language, places = request.site.sessions, request.user.language, {}
    row = get_draft(request.db, id).row if id else None
    numbers = coming_sessions(sessions.schedule())[:MAX_SESSIONS]
    its_session = (
        [row.session] if row and row.session and row.session in sessions.outlines() else []
    )
    for number in dict.fromkeys([*numbers, *its_session]):
        meeting = known_meeting(request, number, sessions.meeting(number, OPEN_SECONDS))
        name = meeting.session.name
        titles = {item.id: item.title for item in agenda.free_items(request.db, number, meeting)}
        if row and row.session == number and row.item:
            item = meeting.items.get(row.item)
            titles = {row.item: item.title if item else "–"} | titles
        places[f"{number}:"] = text(language, "draft_board.place_new", session=name)
        places |= {f"{number}:{key}": f"{name}: {gist(title)}" for key, title in titles.items()}
    return places


def _try_put_on_agenda(request: PageRequest, id: int, session: int | None = None) -> None:
    """Put a saved, open draft on the agenda of `session`, or else of its own session.

    A refusal is ignored; the draft's page then names this as the next step.
    """
    row = get_draft(request.db, id).row
    if row.state == DraftState.OPEN and (session := session or row.session):
        with suppress(UserError):
            agenda.put_on_agenda(request, id, session)


def _get_draft(connection: Connection, id: int, action: str) -> BoardDraft:
    """Return a draft, or raise UserError if its state no longer allows the action."""
    draft = get_draft(connection, id)
    if action not in possible_actions(draft):
        raise UserError("draft_board.moved_on")
    return draft


def _state_fingerprint(draft: BoardDraft) -> str:
    """Return a hash of a draft's state and place, to notice a change while a form was open."""
    return fingerprint_of((draft.row.state, draft.row.session, draft.row.item))


def act(request: PageRequest) -> Response:
    action, id = request.user.path.rpartition("/")[2], parse_id(request.path["id"])
    changed: list[BoardDraft] = []  # as it was before; stays empty if the form is a repeat
    refusal = None

    def build_form(connection: Connection) -> DatedForm:
        stored = None if request.form else {"day": request.today}
        form = FORMS[action](request.user.language, request.form or None, stored)
        form.today = request.today
        return form

    def save(tx: Change, form: DatedForm) -> int:
        draft = _get_draft(tx.connection, id, action)
        if request.form.get("seen") != _state_fingerprint(draft):
            raise UserError("draft_board.moved_on")
        _perform(tx, draft, action, form.data)
        changed.append(draft)
        return id

    try:
        if save_form(request, build_form, save):
            for draft in changed:
                _update_agendas(request, draft, action)
            return request.redirect(DRAFTS if action == "remove" else f"{DRAFTS}/{id}")
    except UserError as error:
        refusal = error
    form, draft = build_form(request.db), get_draft(request.db, id)
    if not request.form and action not in possible_actions(draft):
        return request.redirect(draft.path)
    values = {
        "draft": draft,
        "action": action,
        "refusal": refusal,
        "seen": _state_fingerprint(draft),
    }
    return render_form(request, form, "draft_board/form.html", **values)


def _perform(tx: Change, draft: BoardDraft, action: str, typed: dict[str, Any]) -> None:
    """Carry out an action of `FORMS` with the form's values. "remove" deletes the draft."""
    if action == "decide":
        approved = typed["decision"] == "approved"
        operations.decide(tx, draft, approved=approved, day=typed["day"], paper=typed["paper"])
    elif action == "postpone":
        operations.postpone(tx, draft, typed["day"], typed["reason"])
    elif action == "withdraw":
        operations.withdraw(tx, draft, typed["reason"])
    elif action == "restore":
        operations.restore(tx, draft)
    else:
        tx.delete(drafts, draft.row.id)


def _update_agendas(request: PageRequest, before: BoardDraft, action: str) -> None:
    """Take a draft off its agenda, or put it on one, as the action just performed requires."""
    row, schedule = before.row, request.site.sessions.schedule()
    refused = request.form.get("decision") == "refused"
    if row.item and (refused or action in ("postpone", "withdraw")):
        reason = request.form.get("reason") or request.form.get("paper", "")
        agenda.take_off_agenda(request, before, reason)
    coming = coming_sessions(schedule)
    if action == "postpone":
        later = coming[coming.index(row.session) + 1 :] if row.session in coming else coming
        _try_put_on_agenda(request, row.id, next(iter(later), None))
    elif action == "decide":
        _try_put_on_agenda(request, row.id)
