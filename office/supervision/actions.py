"""Closes and reopens a supervision, reminds those who lead it, and undoes a change."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.errors import UserError
from office.kit.acts import ActionSummary, run_idempotent, submission_key, undoable_changes
from office.kit.confirm import confirm_action
from office.kit.notices import notify
from office.kit.rights import actor_of
from office.kit.rights.departures import owner_or_clerks
from office.kit.tables.cells import format_value
from office.supervision import hooks, store
from office.supervision.permissions import PATH, delegation_of, get_supervision, holds, managed_by
from office.supervision.rules import Kind
from office.supervision.tables import bodies, members, supervisions

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change, Revision

OWN_TABLES = {table.name for table in (supervisions, members, bodies)}


def action_summary(connection: Connection, request: PageRequest) -> ActionSummary | None:
    action = request.query.get("done", "")
    return (
        ActionSummary(action, "changed", 1)
        if undoable_changes(connection, action, request.session.person)
        else None
    )


def close(request: PageRequest) -> Response:
    """Closing with anything undone takes a reason. The conclusion's tasks go on."""
    with request.site.office.connect() as connection:
        row = get_supervision(connection, request, managed_by(actor_of(request)))
        ended = store.load_status(connection, request.today, row["id"]).all_ended

    def do(tx: Change, why: str) -> None:
        if not store.read(tx.connection, row["id"])["closed_on"]:
            tx.update(supervisions, row["id"], closed_on=request.today, remark=why)
            hooks.release(tx, row["id"], why)

    subjects = [f"supervision:{row['id']}:closing"]
    return confirm_action(
        request, "supervision.close", row["title"], do, needs_reason=not ended, subjects=subjects
    )


def reopen(request: PageRequest) -> Response:
    """No undo takes back that bodies were told."""

    def do(tx: Change) -> str:
        row = get_supervision(tx.connection, request, managed_by(actor_of(request)))
        tx.update(supervisions, row["id"], closed_on=None, remark="")
        told = row["closed_on"] and hooks.ask_again(tx, row["id"], row["remark"])
        return f"{PATH}/{row['id']}" + ("" if told else f"?done={submission_key(request)}")

    return request.redirect(str(run_idempotent(request, do)))


def remind(request: PageRequest) -> Response:
    def do(tx: Change) -> int:
        row = get_supervision(tx.connection, request, managed_by(actor_of(request)))
        owed = store.load_status(tx.connection, request.today, row["id"]).owed
        if owed is None:
            raise UserError("supervision.nothing_owed")
        leading = {
            entry["person"]
            for entry in delegation_of(tx.connection, row["id"])
            if entry["rank"] != "member"
        }
        payload = {
            "link": f"{PATH}/{row['id']}",
            "title": row["title"],
            "day": format_value(owed[1]),
        }
        for person in sorted(leading or owner_or_clerks(tx, row["owner"])):
            notify(
                tx.connection,
                person,
                f"supervision.notice_late_{owed[0]}",
                tx.now,
                due=owed[1],
                **payload,
            )
        return int(row["id"])

    return request.redirect(f"{PATH}/{run_idempotent(request, do)}?reminded")


def undo(request: PageRequest) -> Response:
    def take_back(tx: Change) -> str:
        id = get_supervision(tx.connection, request, managed_by(actor_of(request)))["id"]
        noticed = store.is_locked(store.papers_of(tx.connection, id).get(Kind.NOTICE))
        for result in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            for revision in tx.undo(result):
                _check_undone(revision, id, noticed=noticed)
        return f"{PATH}/{id}" if holds(tx.connection, id, supervisions.c.id == id) else PATH

    return request.redirect(str(run_idempotent(request, take_back)))


def _check_undone(revision: Revision, id: int, *, noticed: bool) -> None:
    before, after = revision.before or {}, revision.after or {}
    if revision.table not in OWN_TABLES or (after or before).get("supervision", revision.id) != id:
        raise UserError("data.not_yours")
    named = revision.table == bodies.name or before.get("answers_due") != after.get("answers_due")
    if noticed and named:
        raise UserError("paperwork.locked")
