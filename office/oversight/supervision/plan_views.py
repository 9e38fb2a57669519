"""Adds a supervision to the year's programme, and changes its topic, days and bodies."""

from datetime import date
from textwrap import shorten
from typing import Any

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import load_deadlines
from office.kit.acts import run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.oversight.supervision import store
from office.oversight.supervision.amending import set_bodies
from office.oversight.supervision.forms import DAYS, SupervisionForm, names_in
from office.oversight.supervision.overseers import (
    delegate_in,
    head_of,
    overseer_choices,
    overseer_columns,
    overseer_key,
    put_in_charge,
)
from office.oversight.supervision.permissions import PATH, get_supervision, managed_by
from office.oversight.supervision.rules import DELEGATE, Kind
from office.oversight.supervision.tables import Supervision, supervisions
from office.oversight.supervision.time_limits import too_little_time


def edit(request: PageRequest) -> Response:
    supervision, form = _form(request.db, request)

    def save(tx: Change) -> str | None:
        nonlocal form
        supervision, form = _form(tx.connection, request)
        if not form.accepted() or (
            supervision and _contradicts_notice(tx.connection, supervision.id, form)
        ):
            return None
        if _leaves_too_little_time(tx.connection, form, request.today):
            return None
        return _save(tx, request, supervision, form)

    if request.form and (path := run_idempotent(request, save)):
        return request.redirect(path)
    return render(request, "supervision/form.html", form=form, row=supervision)


def _form(
    connection: Connection, request: PageRequest
) -> tuple[Supervision | None, SupervisionForm]:
    supervision = (
        get_supervision(connection, request, managed_by(actor_of(request)))
        if "id" in request.path
        else None
    )
    choices, stored = overseer_choices(connection, request), None
    if supervision:
        store.check_open(supervision)
        by = overseer_key(supervision, head_of(connection, supervision.id))
        choices[by] = supervision.overseer or text(request.user.language, f"supervision.by_{by}")
        names = "\n".join(body.body for body in store.bodies_of(connection, supervision.id))
        stored = {**supervision.as_dict(), "by": by, "bodies": names}
    elif not request.form:  # a late task leads here with its subject and body
        stored = {name: request.query.get(name, "") for name in ("title", "bodies", "resolution")}
    chosen = (request.form or request.query).get("resolution", "")
    resolutions = {
        key: shorten(f"{life.notation} {life.title}", 140, placeholder="…")
        for key, life in store.resolutions_by_key(connection, chosen).items()
    }
    form = SupervisionForm(
        request.user.language, request.form or None, stored, choices, resolutions
    )
    if for_delegation() or (request.form and "resolution" not in request.form):
        del form["resolution"]
    return supervision, form


def _contradicts_notice(connection: Connection, id: int, form: SupervisionForm) -> bool:
    """Return whether the form changes what a locked notice names, and mark those fields.

    That is the deadline, and while the notice is being signed also the bodies.
    """
    notice = store.papers_of(connection, id).get(Kind.NOTICE)
    if notice is None or not store.is_locked(notice):
        return False
    locked = {"answers_due": "supervision.due_in_notice"}
    locked |= {} if notice.day else {"bodies": "supervision.bodies_in_notice"}
    for name, reason in locked.items():
        if (field := form.fields[name]).data != field.object_data:
            field.errors = [text(form.language, reason)]
    return bool(form.errors)


def _leaves_too_little_time(connection: Connection, form: SupervisionForm, today: date) -> bool:
    """Return whether a changed deadline gives the bodies too little time, and mark it.

    This counts from the earliest possible notice. Submitting the real one checks again.
    """
    typed, field = form.data, form.fields["answers_due"]
    if field.data == field.object_data:
        return False
    kind = _overseer(connection, form)["kind"]
    earliest = typed["formed_on"] or min(today, typed["first_day"])
    if error := too_little_time(
        load_deadlines(connection), kind, typed["answers_due"], earliest, form.language
    ):
        field.errors = [text(form.language, error.reason, **error.values)]
    return error is not None


def _save(
    tx: Change, request: PageRequest, supervision: Supervision | None, form: SupervisionForm
) -> str:
    typed = form.data
    values = {name: typed[name] for name in ("title", "basis", "scope", *DAYS)}
    values |= _overseer(tx.connection, form)
    if "resolution" in typed:
        values["resolution"] = typed["resolution"] or None
    if supervision:
        tx.update(supervisions, id := supervision.id, **values)
    else:
        id = tx.insert(supervisions, **values, owner=tx.by.actor, remark="")
    if values["kind"] == DELEGATE:
        put_in_charge(tx, id, delegate_in(typed["by"]), values["overseer"])
    bodies_notified = set_bodies(tx, id, names_in(typed["bodies"]))
    return f"{PATH}/{id}" + ("" if bodies_notified else f"?done={submission_key(request)}")


def _overseer(connection: Connection, form: SupervisionForm) -> dict[str, Any]:
    return overseer_columns(connection, form.by.data, form.by.format(form.by.data))
