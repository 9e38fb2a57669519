"""What the clerk does to a paper in the register."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import localtime
from hub.errors import NotFound, UserError
from office.documents.pipeline.traces import NO_NAME
from office.kit.acts import run_idempotent
from office.kit.confirm import confirm_action, read_remark
from office.kit.files.attachments import Attachments, read_ticks
from office.kit.formats import parse_id, to_iso_date
from office.kit.lists.page import parse_ids
from office.kit.redaction import redact_rows
from office.kit.registry import erase_subjects
from office.kit.shortcuts import or_404
from office.kit.tables.cells import format_value
from office.outgoing import operations
from office.outgoing.in_accounts import queue_delivery
from office.outgoing.numbers import save_starts
from office.outgoing.operations import State
from office.outgoing.queries import (
    IN_THE_OPEN,
    at_same_step,
    get_paper,
    heading_of,
    hidden,
    is_entered,
)
from office.outgoing.recall import recall
from office.outgoing.recipients import (
    Delivery,
    add_recipients,
    addressees,
    deliveries_of,
    note_delivery,
)
from office.outgoing.scans import RECEIVE, issue_attached
from office.outgoing.sending import send_as_ticked
from office.outgoing.series import next_number
from office.outgoing.tables import deliveries, outgoing
from office.registers.books import OUT
from office.registers.permissions import KEEP, OVERSEE
from office.registers.secrecy import erase_entry

if TYPE_CHECKING:
    from collections.abc import Callable, Collection

    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

FILES = Attachments(
    outgoing, OUT, OVERSEE, KEEP, RECEIVE, lambda request: ~hidden(request), IN_THE_OPEN
)


def run_step(request: PageRequest) -> None:
    """Take the step that the path names, for this paper and the form's `others`, or for none."""
    step = or_404(STEPS.get(request.path["step"]))
    with request.site.office.connect() as connection:
        paper = get_paper(connection, request)
        waiting = {row.id for row in at_same_step(connection, request, paper)}
    others = set(map(parse_id, request.form.get("others", "").split(","))) - {0}
    if step is _number:
        for paper_id in (paper.id, *others & waiting):
            operations.check_signing(request.site.office, request.site.auth.settings, paper_id)

    def work(tx: Change) -> bool:
        if not others <= waiting:
            raise UserError("outgoing.moved_on")
        chosen = select(outgoing).where(outgoing.c.id.in_([paper.id, *others]), ~hidden(request))
        rows = tx.connection.execute(chosen.order_by(outgoing.c.id)).all()
        save_starts(tx, request, {row.series for row in rows})
        for row in rows:
            step(tx, request, row)
        return True

    run_idempotent(request, work)


def _number(tx: Change, request: PageRequest, row: Row[Any]) -> None:
    """Take whichever number is next by now: nothing is written on the paper before this."""
    allotment = next_number(tx.connection, row.series, localtime(tx.now).date(), row.drafter)
    if row.state == State.ENTERED:
        operations.issue(tx, row.id, allotment, None)
    else:
        operations.number_on_paper(tx, row.id, allotment)


def _scan(tx: Change, request: PageRequest, row: Row[Any]) -> None:
    issue_attached(tx, request.site.auth.settings, row.id, row.notation)
    send_as_ticked(tx, request.site.auth.settings, row.id, read_ticks(request))


def _deliver(tx: Change, request: PageRequest, row: Row[Any]) -> None:
    ticked, today = parse_ids(request.form_lists.get("row", ())), localtime(tx.now).date()
    copies = [
        entry for entry in deliveries_of(tx.connection, [row.id])[row.id] if entry.id in ticked
    ]
    if row.state != State.ISSUED or request.form.get("state") not in tuple(Delivery):
        raise UserError("outgoing.moved_on")
    if not copies:
        raise UserError("outgoing.tick_first")
    day = date.fromisoformat(to_iso_date(request.form.get("day", "")) or today.isoformat())
    if not row.day <= day <= today:
        raise UserError("outgoing.day_outside", first=format_value(row.day))
    for copy in copies:
        note_delivery(
            tx, copy, Delivery(request.form["state"]), day, read_remark(request, "remark")
        )


def _address(tx: Change, request: PageRequest, row: Row[Any]) -> None:
    if row.state != State.ISSUED:
        raise UserError("outgoing.moved_on")
    add_recipients(tx, row.id, addressees(read_remark(request, "name").split(";"))[0])
    queue_delivery(tx, row)


STEPS: dict[str, Callable[[Change, PageRequest, Row[Any]], None]] = {
    "number": _number,
    "scan": _scan,
    "deliver": _deliver,
    "address": _address,
}


def annul(request: PageRequest) -> Response:
    row, about = _get_paper(request)
    return confirm_action(
        request,
        "outgoing.annul",
        about,
        lambda tx, reason: recall(tx, row, reason),
        subjects=[row.subject, f"paper:{row.id}"],
    )


def withdraw(request: PageRequest) -> Response:
    row, about = _get_paper(request, entered=True)
    return confirm_action(
        request,
        "outgoing.withdraw",
        about,
        lambda tx, reason: operations.give_back(tx, row.id, reason),
        subjects=[f"paper:{row.id}"],
    )


def erase(request: PageRequest) -> Response:
    row, about = _get_paper(request, entered=True)

    def do(tx: Change, _: str) -> None:
        _erase(tx, row.id, title=NO_NAME)
        operations.amend(tx, get_paper(tx.connection, request))

    return confirm_action(request, "registers.erase", about, do, needs_reason=False)


def forget(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the scans and notes of resolutions whose items have become state secrets."""
    subjects = outgoing.c.subject.in_([f"resolution:{session}:{item}" for item in items])
    for paper in tx.connection.scalars(select(outgoing.c.id).where(subjects)).all():
        _erase(tx, paper)


def _erase(tx: Change, paper: int, **blank: object) -> None:
    erase_entry(tx, outgoing, paper, note="", reason="", **blank)
    erase_subjects(tx, [f"outgoing:{paper}"])
    redact_rows(tx, deliveries.c.outgoing, [paper], remark="")


def _get_paper(request: PageRequest, *, entered: bool = False) -> tuple[Row[Any], str]:
    with request.site.office.connect() as connection:
        row = get_paper(connection, request)
    if entered and not is_entered(row):
        raise NotFound
    return row, f"{row.notation} {heading_of(row.series, row.title)}".strip()
