"""The day's list, with the visitor who is inside beside it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines, told
from office.kit.acts import act_once
from office.kit.acts.once import was_sent
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.written import id_in
from office.letters.discretion import scrub_form
from office.letters.identity import Identities, Shown
from office.letters.reception import schedule, visiting
from office.letters.reception.paths import DAYS
from office.letters.reception.related import commune_of, likely_body, related
from office.letters.reception.rules import Result, State
from office.letters.reception.tables import days, visits
from office.letters.reception.visit_forms import HearingForm, leave_out
from office.letters.rights import KEEP
from office.letters.rules import CROWD, limit_of
from office.letters.rules import State as LetterState

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

TURNS = (State.CALLED, State.WAITING, State.ABSENT)


def current(ask: Ask) -> Response:
    """Show today's reception, of several the one where people wait; else the next one."""
    today = hall_time(ask.now).date()
    queue = visits.c.day == days.c.id, visits.c.state.in_((State.WAITING, State.CALLED))
    busy = select(visits.c.id).where(*queue).exists()
    over = days.c.ends < f"{hall_time(ask.now):%H:%M}"
    coming = select(days).where(schedule.HELD, days.c.day >= today)
    coming = coming.order_by(days.c.day, busy.desc(), over & (days.c.day == today), days.c.starts)
    with ask.site.office.connect() as connection:
        row = connection.execute(coming.limit(1)).mappings().first()
    return _show(ask, row) if row else show(ask, "reception/no_day.html")


def one(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = schedule.read(connection, id_in(ask.path["id"]))
    return _show(ask, row)


def turn(ask: Ask) -> Response:
    """Call a number, let it wait again, or note that nobody came."""
    with ask.site.office.connect() as connection:
        visit = visiting.read(connection, id_in(ask.path["id"]))
    if ask.form.get("to") not in TURNS:
        raise Refused("doors.no_page")

    def work(c: Change) -> bool:
        visiting.move(c, visit["id"], ask.form["to"])
        return True

    try:
        act_once(ask, work)
    except Refused as refusal:
        return _show(ask, _day_of(ask, visit), refusal=refusal)
    return ask.go(f"{DAYS}/{visit['day']}")


def hear(ask: Ask) -> Response:
    """Keep what the visitor says; with a result, end the visit and call the next."""
    with ask.site.office.connect() as connection:
        visit = visiting.read(connection, id_in(ask.path["id"]))
        again = bool(ask.form) and was_sent(connection, ask)
    result = _result(ask.form)
    back = f"{DAYS}/{visit['day']}"
    after = f"{back}?ended={visit['id']}" if result else f"{back}?saved={visit['id']}"
    if again or not ask.form:
        return ask.go(after) if again else _show(ask, _day_of(ask, visit))
    form, refusal = _form(ask, visit, ask.form), None
    try:
        if form.accepted():
            act_once(ask, lambda c: _heard(c, ask, visit, form.data, result))
            return ask.go(after)
    except Refused as refused:
        refusal = refused
    scrub_form(ask, form, visit["writer"], visiting.FREE_TEXTS)
    return _show(ask, _day_of(ask, visit), (visit, form), refusal)


def _result(sent: dict[str, str]) -> Result | None:
    """The gold key sends the letter on: to the body that stands in the form, or to the office."""
    if sent.get("result") == "onward":
        return Result.TRANSFERRED if sent.get("body", "").strip() else Result.TAKEN
    return next((it for it in Result if it == sent.get("result")), None)


def _heard(c: Change, ask: Ask, visit: RowMapping, typed: Any, result: Result | None) -> bool:
    settings = ask.site.doors.settings
    visiting.note(c, settings, visit["id"], typed)
    if result:
        visiting.conclude(c, settings, visit["id"], result)
        if following := visiting.next_in_turn(c.connection, visit["day"]):
            visiting.move(c, following["id"], State.CALLED)
    return True


def _day_of(ask: Ask, visit: RowMapping) -> RowMapping:
    with ask.site.office.connect() as connection:
        return schedule.read(connection, visit["day"])


def _form(ask: Ask, visit: RowMapping, sent: dict[str, str] | None) -> HearingForm:
    form = HearingForm(ask.here.language, sent, visit)
    leave_out(form, () if visit["point"] else ("consent",))
    return form


def _show(
    ask: Ask,
    row: RowMapping,
    typing: tuple[RowMapping, HearingForm] | None = None,
    refusal: Refused | None = None,
) -> Response:
    """`typing` is a form that came back; it keeps its words even if the visit has moved on."""
    values: dict[str, Any] = {"keeps": may(actor_of(ask), KEEP, None), "crowd": CROWD}
    with ask.site.office.connect() as connection:
        rows = visiting.of_day(connection, row["id"])
        shown = Identities(connection, ask.site.doors.settings).shown(it["writer"] for it in rows)
        inside = next((it for it in rows if it["state"] == State.CALLED), None)
        inside, form = typing or (inside, inside and _form(ask, inside, None))
        if inside and form:
            values |= _beside(connection, ask, row, inside, shown[inside["writer"]], form)
        values["following"] = visiting.next_in_turn(connection, row["id"])
        values["others"] = schedule.days_where(connection, days.c.day == row["day"], schedule.HELD)
    by_id = {str(it["id"]): it for it in rows}
    values |= {it: by_id.get(ask.query.get(it, "")) for it in ("came", "saved", "ended")}
    values |= {"rows": rows, "shown": shown, "inside": inside, "form": form, "refusal": refusal}
    status = 400 if refusal or (form and form.errors) else 200
    today = hall_time(ask.now).date()
    return show(ask, "reception/day.html", status, row=row, today=today, **values)


def _beside(
    connection: Connection, ask: Ask, day: RowMapping, visit: RowMapping, who: Shown, form: Any
) -> dict[str, Any]:
    place = commune_of(connection, who, day["day"])
    # The body that a guess names may be the very one that is denounced.
    guessed = not (ask.form or visit["body"] or visit["said"] or who.protected)
    body, bodies = likely_body(connection, visit, place, day["day"])
    if guessed:
        form.body.data = body
    code = limit_of(visit["kind"], LetterState.RECEIVED) or ""
    return {
        "related": related(connection, visit, place),
        "bodies": bodies,
        "due": told(ask.here.language, Deadlines(connection).due(code, day["day"])),
        "since": visit["called_at"] and f"{hall_time(visit['called_at']):%H:%M}",
    }
