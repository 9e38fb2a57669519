"""The page of a day of reception: its queue, and the visitor who is being heard."""

from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.letters.form_privacy import scrub_form
from office.casework.letters.identity import Identities, WriterView
from office.casework.letters.permissions import KEEP
from office.casework.letters.reception import operations, schedule, schedule_views
from office.casework.letters.reception.paths import DAYS
from office.casework.letters.reception.related import commune_of, find_related, likely_body
from office.casework.letters.reception.rules import Result, State
from office.casework.letters.reception.tables import ReceptionDay, Visit, days, visits
from office.casework.letters.reception.visit_forms import HearingForm, leave_out
from office.casework.letters.rules import CROWD, limit_of
from office.casework.letters.rules import State as LetterState
from office.council.deadlines.calculator import describe_deadline, load_deadlines
from office.kit.acts import run_idempotent
from office.kit.acts.idempotency import is_resubmission
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.database.rows import Values
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, may

TURNS = (State.CALLED, State.WAITING, State.ABSENT)


def current(request: PageRequest) -> Response:
    """Show today's reception, or the schedule if there is none.

    Of several receptions, prefer the one where people wait.
    """
    if "year" in request.query:
        return schedule_views.year(request)
    queue = visits.c.day == days.c.id, visits.c.state.in_((State.WAITING, State.CALLED))
    busy = select(visits.c.id).where(*queue).exists()
    over = days.c.ends < f"{localtime(request.now):%H:%M}"
    query = select(days).where(schedule.HELD, days.c.day == request.today)
    query = query.order_by(busy.desc(), over, days.c.starts)
    day = fetch_first(request.db, ReceptionDay, query.limit(1))
    return _render_page(request, day) if day else schedule_views.year(request)


def day_page(request: PageRequest) -> Response:
    day = schedule.get_day(request.db, parse_id(request.path["id"]))
    return _render_page(request, day)


def turn(request: PageRequest) -> Response:
    visit = operations.get_visit(request.db, parse_id(request.path["id"]))
    if request.form.get("to") not in TURNS:
        raise NotFound

    def work(tx: Change) -> bool:
        operations.move(tx, visit.id, request.form["to"])
        return True

    try:
        run_idempotent(request, work)
    except UserError as error:
        return _render_page(request, _day_of(request, visit), refusal=error)
    return request.redirect(f"{DAYS}/{visit.day}")


def hear(request: PageRequest) -> Response:
    """Keep what the visitor says; with a result, end the visit and call the next."""
    visit = operations.get_visit(request.db, parse_id(request.path["id"]))
    again = bool(request.form) and is_resubmission(request.db, request)
    result = _result(request.form)
    back = f"{DAYS}/{visit.day}"
    after = f"{back}?ended={visit.id}" if result else f"{back}?saved={visit.id}"
    if again or not request.form:
        return request.redirect(after) if again else _render_page(request, _day_of(request, visit))
    form, error = _form(request, visit, request.form), None
    try:
        if form.accepted():
            run_idempotent(request, lambda tx: _save_hearing(tx, request, visit, form.data, result))
            return request.redirect(after)
    except UserError as refused:
        error = refused
    scrub_form(request, form, visit.writer, operations.FREE_TEXTS)
    return _render_page(request, _day_of(request, visit), (visit, form), error)


def _result(sent: dict[str, str]) -> Result | None:
    """Return the result that the pressed button stands for, or None if it only saves.

    "onward" transfers the matter to the body named in the form; without one, the Office takes it.
    """
    if sent.get("result") == "onward":
        return Result.TRANSFERRED if sent.get("body", "").strip() else Result.TAKEN
    return next((result for result in Result if result == sent.get("result")), None)


def _save_hearing(
    tx: Change, request: PageRequest, visit: Visit, typed: Values, result: Result | None
) -> bool:
    """Save what was typed. With a result, end the visit and call the next number."""
    settings = request.site.auth.settings
    operations.note(tx, settings, visit.id, **typed)
    if result:
        operations.conclude(tx, settings, visit.id, result)
        if following := operations.next_in_turn(tx.connection, visit.day):
            operations.move(tx, following.id, State.CALLED)
    return True


def _day_of(request: PageRequest, visit: Visit) -> ReceptionDay:
    return schedule.get_day(request.db, visit.day)


def _form(request: PageRequest, visit: Visit, sent: dict[str, str] | None) -> HearingForm:
    """Return the form for hearing a visitor. It asks for consent only if they attend online."""
    form = HearingForm(request.user.language, sent, visit.as_dict())
    leave_out(form, () if visit.point else ("consent",))
    return form


def _render_page(
    request: PageRequest,
    day: ReceptionDay,
    returned: tuple[Visit, HearingForm] | None = None,
    refusal: UserError | None = None,
) -> Response:
    """Render a day of reception.

    `returned` is a refused form with its visit. It keeps its words even if the visit has moved on.
    """
    values: dict[str, Any] = {"keeps": may(actor_of(request), KEEP, None), "crowd": CROWD}
    queue = operations.list_visits(request.db, day.id)
    shown = Identities(request.db, request.site.auth.settings).shown(
        visit.writer for visit in queue
    )
    inside = next((visit for visit in queue if visit.state == State.CALLED), None)
    inside, form = returned or (inside, _form(request, inside, None) if inside else None)
    if inside and form:
        values |= _hearing_values(request, day, inside, shown[inside.writer], form)
    values["following"] = operations.next_in_turn(request.db, day.id)
    values["others"] = schedule.list_days(request.db, days.c.day == day.day, schedule.HELD)
    by_id = {str(visit.id): visit for visit in queue}
    values |= {
        value: by_id.get(request.query.get(value, "")) for value in ("came", "saved", "ended")
    }
    values |= {"rows": queue, "shown": shown, "inside": inside, "form": form, "refusal": refusal}
    today = localtime(request.now).date()
    return render(request, "reception/day.html", row=day, today=today, **values)


def _hearing_values(
    request: PageRequest,
    day: ReceptionDay,
    visit: Visit,
    visitor: WriterView,
    form: HearingForm,
) -> dict[str, Any]:
    """Return the template values beside the visitor who is heard, and prefill the likely body."""
    place = commune_of(request.db, visitor, day.day)
    # The body that a guess names may be the very one that is denounced.
    guessed = not (request.form or visit.body or visit.said or visitor.protected)
    body, bodies = likely_body(request.db, visit, place, day.day)
    if guessed:
        form.body.data = body
    code = limit_of(visit.kind, LetterState.RECEIVED) or ""
    return {
        "related": find_related(request.db, request.site.auth.settings, visit, place),
        "bodies": bodies,
        "due": describe_deadline(
            request.user.language, load_deadlines(request.db).due(code, day.day)
        ),
        "since": visit.called_at and f"{localtime(visit.called_at):%H:%M}",
    }
