"""One visit: its number at the door, its page, its slip, and a correction of its line."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import structs

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.acts.once import was_sent
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.written import id_in
from office.letters import records
from office.letters.discretion import hold_back, scrub_form, sent_with_held
from office.letters.identity import FIELDS, Identities, Shown
from office.letters.reception import papers, recording, register, schedule, visiting
from office.letters.reception.paths import DAYS, VISITS
from office.letters.reception.rules import State
from office.letters.reception.visit_forms import ArrivalForm, CorrectionForm, leave_out
from office.letters.rights import KEEP
from office.letters.rules import PROTECTED

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form

OF_THE_LETTER = ("kind", "result", "body")  # once there is one, they change on its page


def arrive(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        day = schedule.read(connection, id_in(ask.path["id"]))
    form, now = ArrivalForm(ask.here.language, sent_with_held(ask)), hall_time(ask.now)
    if not ask.form:
        form.hour.data = f"{now:%H:%M}" if day["day"] == now.date() else day["starts"]

    def work(c: Change) -> str:
        made = visiting.arrive(c, ask.site.doors.settings, day["id"], form.data)
        return f"{DAYS}/{day['id']}?came={made}"

    return _filled(ask, form, work, None, row=day)


def edit(ask: Ask) -> Response:
    """Change a visit; once it is in the register, by a line of its own."""
    with ask.site.office.connect() as connection:
        visit, day, who = _read(connection, ask)
        lines = visiting.entries_of(connection, visit["id"])
    stored = {**visit, **(structs.asdict(who.writer) if who.writer else {})}
    kind = CorrectionForm if visit["state"] == State.DONE else ArrivalForm
    form, settings = kind(ask.here.language, ask.form or None, stored), ask.site.doors.settings
    leave_out(form, (*(() if who.writer else FIELDS), *(OF_THE_LETTER if visit["letter"] else ())))

    def work(c: Change) -> str:
        if lines:
            visiting.correct(c, settings, visit["id"], id_in(ask.form.get("seen", "")), form.data)
        else:
            visiting.note(c, settings, visit["id"], form.data)
        return f"{VISITS}/{visit['id']}"

    return _filled(ask, form, work, visit, row=day, line=lines[-1] if lines else None)


def one(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        visit, day, who = _read(connection, ask)
        values: dict[str, Any] = {
            "lines": register.lines_of_visit(connection, ask, visit["id"]),
            "letter": visit["letter"] and records.read(connection, visit["letter"]),
            "recordings": recording.listed(connection, ask, visit, who),
        }
    keeps = may(actor_of(ask), KEEP, None)
    return show(ask, "reception/visit.html", visit=visit, row=day, who=who, keeps=keeps, **values)


def slip(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        visit, day, who = _read(connection, ask)
        code = records.read(connection, visit["letter"] or 0)["code"]
    name = f"phieu-hen-{day['day']:%d-%m-%Y}-so-{visit['ticket']}"
    return papers.send(ask, papers.slip(ask, visit, day, who, code), name)


def _read(connection: Connection, ask: Ask) -> tuple[RowMapping, RowMapping, Shown]:
    visit = visiting.read(connection, id_in(ask.path["id"]))
    who = Identities(connection, ask.site.doors.settings).one(visit["writer"])
    return visit, schedule.read(connection, visit["day"]), who


def _filled(
    ask: Ask, form: Form, work: Callable[[Change], str], visit: RowMapping | None, **values: object
) -> Response:
    """Show a form, or do its work and go where that says."""
    refusal = None
    with ask.site.office.connect() as connection:
        again = bool(ask.form) and was_sent(connection, ask)
    try:
        if again or (ask.form and form.accepted()):
            return ask.go(str(act_once(ask, work)))
    except Refused as refused:
        refusal = refused
    status = 400 if refusal or form.errors else 200
    if visit:
        scrub_form(ask, form, visit["writer"], visiting.FREE_TEXTS)
    elif form.fields["kind"].data in PROTECTED:
        values["sealed"] = hold_back(ask, form)
    values |= {"form": form, "visit": visit, "refusal": refusal}
    return show(ask, "reception/visit_form.html", status, **values)
