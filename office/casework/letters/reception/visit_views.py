"""The pages of one visit: arrival, details, corrections, and the receipt ("slip") to take home."""

from collections.abc import Callable
from typing import Any

from msgspec import structs
from starlette.responses import Response

from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.letters import store
from office.casework.letters.form_privacy import form_with_withheld_fields, hold_back, scrub_form
from office.casework.letters.identity import FIELDS, Identities, WriterView
from office.casework.letters.permissions import KEEP
from office.casework.letters.reception import operations, papers, recording, register, schedule
from office.casework.letters.reception.paths import DAYS, VISITS
from office.casework.letters.reception.rules import State
from office.casework.letters.reception.tables import ReceptionDay, Visit
from office.casework.letters.reception.visit_forms import ArrivalForm, CorrectionForm, leave_out
from office.casework.letters.rules import PROTECTED
from office.kit.acts import run_idempotent
from office.kit.acts.idempotency import is_resubmission
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.forms import Form
from office.kit.rendering import render
from office.kit.rights import actor_of, may

OF_THE_LETTER = ("kind", "result", "body")  # once there is one, they change on its page


def arrive(request: PageRequest) -> Response:
    day = schedule.get_day(request.db, parse_id(request.path["id"]))
    form = ArrivalForm(request.user.language, form_with_withheld_fields(request))
    now = localtime(request.now)
    if not request.form:
        form.hour.data = f"{now:%H:%M}" if day.day == now.date() else day.starts

    def work(tx: Change) -> str:
        result = operations.arrive(tx, request.site.auth.settings, day.id, **form.data)
        return f"{DAYS}/{day.id}?came={result}"

    return _show_or_save(request, form, work, None, row=day)


def edit(request: PageRequest) -> Response:
    """Edit a visit. Once it is in the register, this adds a correcting entry."""
    visit, day, visitor = _load_visit(request)
    entries = operations.list_entries(request.db, visit.id)
    stored = {**visit.as_dict(), **(structs.asdict(visitor.writer) if visitor.writer else {})}
    form_class = CorrectionForm if visit.state == State.DONE else ArrivalForm
    form = form_class(request.user.language, request.form or None, stored)
    settings = request.site.auth.settings
    if not visitor.writer:
        leave_out(form, FIELDS)
    if visit.letter:
        leave_out(form, OF_THE_LETTER)

    def work(tx: Change) -> str:
        if entries:
            operations.correct(
                tx, settings, visit.id, parse_id(request.form.get("seen", "")), **form.data
            )
        else:
            operations.note(tx, settings, visit.id, **form.data)
        return f"{VISITS}/{visit.id}"

    return _show_or_save(
        request, form, work, visit, row=day, entry=entries[-1] if entries else None
    )


def visit_page(request: PageRequest) -> Response:
    visit, day, visitor = _load_visit(request)
    values: dict[str, Any] = {
        "entries": register.entries_of_visit(request, visit.id),
        "letter": visit.letter and store.get_letter(request.db, visit.letter),
        "recordings": recording.listed(request, visit, visitor),
    }
    keeps = may(actor_of(request), KEEP, None)
    return render(
        request, "reception/visit.html", visit=visit, row=day, who=visitor, keeps=keeps, **values
    )


def slip(request: PageRequest) -> Response:
    """Send the visitor's receipt as a file. Only a visit that became a letter has one."""
    visit, day, visitor = _load_visit(request)
    code = store.get_letter(request.db, visit.letter or 0).code
    name = f"phieu-hen-{day.day:%d-%m-%Y}-so-{visit.ticket}"
    return papers.send(request, papers.slip(request, visit, day, visitor, code), name)


def _load_visit(request: PageRequest) -> tuple[Visit, ReceptionDay, WriterView]:
    visit = operations.get_visit(request.db, parse_id(request.path["id"]))
    visitor = Identities(request.db, request.site.auth.settings).one(visit.writer)
    return visit, schedule.get_day(request.db, visit.day), visitor


def _show_or_save(
    request: PageRequest,
    form: Form,
    work: Callable[[Change], str],
    visit: Visit | None,
    **values: object,
) -> Response:
    error = None
    again = bool(request.form) and is_resubmission(request.db, request)
    try:
        if again or (request.form and form.accepted()):
            return request.redirect(str(run_idempotent(request, work)))
    except UserError as refused:
        error = refused
    if visit:
        scrub_form(request, form, visit.writer, operations.FREE_TEXTS)
    elif form.fields["kind"].data in PROTECTED:
        values["sealed"] = hold_back(request, form)
    values |= {"form": form, "visit": visit, "refusal": error}
    return render(request, "reception/visit_form.html", masks_typed=True, **values)
