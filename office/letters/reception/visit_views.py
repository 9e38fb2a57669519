"""One visit: its number at the door, its page, its slip, and a correction of its line."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import structs

from hub.clock import localtime
from hub.errors import UserError
from office.kit.acts import run_idempotent
from office.kit.acts.idempotency import is_resubmission
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.letters import store
from office.letters.form_privacy import form_with_withheld_fields, hold_back, scrub_form
from office.letters.identity import FIELDS, Identities, WriterView
from office.letters.permissions import KEEP
from office.letters.reception import operations, papers, recording, register, schedule
from office.letters.reception.paths import DAYS, VISITS
from office.letters.reception.rules import State
from office.letters.reception.visit_forms import ArrivalForm, CorrectionForm, leave_out
from office.letters.rules import PROTECTED

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.forms import Form

OF_THE_LETTER = ("kind", "result", "body")  # once there is one, they change on its page


def arrive(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        day = schedule.read(connection, parse_id(request.path["id"]))
    form, now = (
        ArrivalForm(request.user.language, form_with_withheld_fields(request)),
        localtime(request.now),
    )
    if not request.form:
        form.hour.data = f"{now:%H:%M}" if day["day"] == now.date() else day["starts"]

    def work(tx: Change) -> str:
        result = operations.arrive(tx, request.site.auth.settings, day["id"], form.data)
        return f"{DAYS}/{day['id']}?came={result}"

    return _filled(request, form, work, None, row=day)


def edit(request: PageRequest) -> Response:
    """Change a visit; once it is in the register, by a line of its own."""
    with request.site.office.connect() as connection:
        visit, day, who = _read(connection, request)
        lines = operations.entries_of(connection, visit["id"])
    stored = {**visit, **(structs.asdict(who.writer) if who.writer else {})}
    kind = CorrectionForm if visit["state"] == State.DONE else ArrivalForm
    form, settings = (
        kind(request.user.language, request.form or None, stored),
        request.site.auth.settings,
    )
    leave_out(form, (*(() if who.writer else FIELDS), *(OF_THE_LETTER if visit["letter"] else ())))

    def work(tx: Change) -> str:
        if lines:
            operations.correct(
                tx, settings, visit["id"], parse_id(request.form.get("seen", "")), form.data
            )
        else:
            operations.note(tx, settings, visit["id"], form.data)
        return f"{VISITS}/{visit['id']}"

    return _filled(request, form, work, visit, row=day, line=lines[-1] if lines else None)


def one(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        visit, day, who = _read(connection, request)
        values: dict[str, Any] = {
            "lines": register.lines_of_visit(connection, request, visit["id"]),
            "letter": visit["letter"] and store.read(connection, visit["letter"]),
            "recordings": recording.listed(connection, request, visit, who),
        }
    keeps = may(actor_of(request), KEEP, None)
    return render(
        request, "reception/visit.html", visit=visit, row=day, who=who, keeps=keeps, **values
    )


def slip(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        visit, day, who = _read(connection, request)
        code = store.read(connection, visit["letter"] or 0)["code"]
    name = f"phieu-hen-{day['day']:%d-%m-%Y}-so-{visit['ticket']}"
    return papers.send(request, papers.slip(request, visit, day, who, code), name)


def _read(
    connection: Connection, request: PageRequest
) -> tuple[RowMapping, RowMapping, WriterView]:
    visit = operations.read(connection, parse_id(request.path["id"]))
    who = Identities(connection, request.site.auth.settings).one(visit["writer"])
    return visit, schedule.read(connection, visit["day"]), who


def _filled(
    request: PageRequest,
    form: Form,
    work: Callable[[Change], str],
    visit: RowMapping | None,
    **values: object,
) -> Response:
    """Show a form, or do its work and go where that says."""
    error = None
    with request.site.office.connect() as connection:
        again = bool(request.form) and is_resubmission(connection, request)
    try:
        if again or (request.form and form.accepted()):
            return request.redirect(str(run_idempotent(request, work)))
    except UserError as refused:
        error = refused
    if visit:
        scrub_form(request, form, visit["writer"], operations.FREE_TEXTS)
    elif form.fields["kind"].data in PROTECTED:
        values["sealed"] = hold_back(request, form)
    values |= {"form": form, "visit": visit, "refusal": error}
    return render(request, "reception/visit_form.html", **values)
