"""A paper's own page in the register, and the clerk's acts on it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.documents.pipeline.traces import NO_NAME
from office.exchange.erasing import erase_sent
from office.exchange.out_pages import offer
from office.exchange.story import deeds_of
from office.kit.acts import act_once
from office.kit.files.attachments import Attachments, keep_attached
from office.kit.files.receiving import upload_job
from office.kit.files.tables import attachments, files
from office.kit.lists import ListColumn
from office.kit.lists.page import ids_in
from office.kit.register.history import story_of
from office.kit.rendering import show
from office.kit.striking import strike
from office.kit.tables.cells import written
from office.kit.written import id_in, iso_day
from office.outgoing import flow
from office.outgoing.flow import State
from office.outgoing.reading import (
    IN_THE_OPEN,
    asked_paper,
    heading_of,
    hidden,
    is_entered,
    lines_of,
)
from office.outgoing.recalling import recall
from office.outgoing.sending import (
    Delivery,
    add_recipients,
    addressees,
    deliveries_of,
    note_delivery,
)
from office.outgoing.series import clock_doubt, next_number
from office.outgoing.tables import deliveries, outgoing
from office.registers.asking import ask_first, remark_in
from office.registers.books import OUT
from office.registers.rights import KEEP, OVERSEE
from office.registers.secrecy import erase_entry, refuse_unfit

if TYPE_CHECKING:
    from collections.abc import Callable, Collection

    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change, Revision

RECEIVE = upload_job("outgoing.attach", keep_attached, refuse_unfit)
FILES = Attachments(outgoing, OUT, OVERSEE, KEEP, RECEIVE, lambda ask: ~hidden(ask), IN_THE_OPEN)
DEEDS = (State.SIGNED, State.NUMBERED, State.ISSUED, State.RETURNED, State.ANNULLED)
TOLD = (
    ListColumn("state", "registers.state", {it: f"outgoing.state_{it}" for it in State}),
    ListColumn("reason", "registers.reason"),
    ListColumn("title", "outgoing.abstract"),
    ListColumn("note", "outgoing.printed_remarks"),
    *(
        ListColumn(it, f"outgoing.printed_{it}")
        for it in ("notation", "signer", "kept_by", "copies")
    ),
)


def page(ask: Ask, refusal: Refused | None = None) -> Response:
    today = hall_time(ask.now).date()
    with ask.site.office.connect() as connection:
        row = asked_paper(connection, ask)
        unnumbered = row.state in (State.SIGNING, State.SIGNED, State.ENTERED)
        values = {
            "paper": lines_of(connection, [row._mapping], set(), ask.here.language)[0],
            "axis": offer(connection, ask, row),
            "entered": is_entered(row),
            "story": story_of(
                connection, ask, outgoing, row.id, TOLD, _deed, deeds_of(connection, row)
            ),
            "free": unnumbered and next_number(connection, row.series, today, row.drafter),
            "doubt": unnumbered and clock_doubt(connection, row.series, today),
        }
    values |= {"files": FILES.panel(ask, row), "today": today, "refusal": refusal}
    return show(ask, "outgoing/paper.html", 400 if refusal else 200, **values)


def _deed(step: Revision) -> str:
    """Name a step of the paper's course; a signature but the last changes only its file."""
    was, now = step.before or {}, step.after or {}
    if not was:
        return "submitted" if now.get("state") in (State.SIGNING, State.SIGNED) else ""
    if was["state"] == now.get("state"):
        return "signed" if was["state"] == State.SIGNING and was["pdf"] != now["pdf"] else ""
    return str(now["state"]) if now.get("state") in DEEDS else ""


def act(ask: Ask) -> Response:
    def work(c: Change) -> bool:
        if (step := STEPS.get(ask.path["step"])) is None:
            raise Refused("doors.no_page")
        step(c, ask, asked_paper(c.connection, ask))
        return True

    try:
        act_once(ask, work)
    except Refused as refusal:
        return page(ask, refusal)
    return ask.go(f"{OUT}/{id_in(ask.path['id'])}")


def _number(c: Change, ask: Ask, row: Row[Any]) -> None:
    """Take whichever number is next by now: nothing is written on the paper before this."""
    allotment = next_number(c.connection, row.series, hall_time(c.now).date(), row.drafter)
    if row.state == State.ENTERED:
        flow.issue(c, row.id, allotment, None)
    else:
        flow.number_on_paper(c, row.id, allotment)


def _scan(c: Change, ask: Ask, row: Row[Any]) -> None:
    own = {"table_name": outgoing.name, "row_id": str(row.id), "removed_at": None}
    pdfs = select(attachments.c.file).filter_by(**own).join(files).where(files.c.type == "pdf")
    if not (scan := c.connection.scalar(pdfs.order_by(attachments.c.id.desc()).limit(1))):
        raise Refused("outgoing.scan_needed")
    flow.issue_scan(c, row.id, scan)


def _deliver(c: Change, ask: Ask, row: Row[Any]) -> None:
    ticked, today = ids_in(ask.ticked.get("row", ())), hall_time(c.now).date()
    copies = [one for one in deliveries_of(c.connection, [row.id])[row.id] if one.id in ticked]
    if row.state != State.ISSUED or ask.form.get("state") not in tuple(Delivery):
        raise Refused("outgoing.moved_on")
    if not copies:
        raise Refused("outgoing.tick_first")
    day = date.fromisoformat(iso_day(ask.form.get("day", "")) or today.isoformat())
    if not row.day <= day <= today:
        raise Refused("outgoing.day_outside", first=written(row.day))
    for one in copies:
        note_delivery(c, one, Delivery(ask.form["state"]), day, remark_in(ask, "remark"))


def _address(c: Change, ask: Ask, row: Row[Any]) -> None:
    if row.state != State.ISSUED:
        raise Refused("outgoing.moved_on")
    add_recipients(c, row.id, addressees(remark_in(ask, "name").split(";"))[0])


STEPS: dict[str, Callable[[Change, Ask, Row[Any]], None]] = {
    "number": _number,
    "scan": _scan,
    "deliver": _deliver,
    "address": _address,
}


def annul(ask: Ask) -> Response:
    row, about = _asked(ask)
    return ask_first(ask, "outgoing.annul", about, lambda c, why: recall(c, row, why))


def withdraw(ask: Ask) -> Response:
    row, about = _asked(ask, entered=True)
    return ask_first(ask, "outgoing.withdraw", about, lambda c, why: flow.give_back(c, row.id, why))


def erase(ask: Ask) -> Response:
    row, about = _asked(ask, entered=True)

    def do(c: Change, _: str) -> None:
        _erase(c, row.id, title=NO_NAME)
        flow.amend(c, asked_paper(c.connection, ask))

    return ask_first(ask, "registers.erase", about, do, why=False)


def forget(c: Change, session: int, items: Collection[str]) -> None:
    """Erase the scans and notes of resolutions whose items have become state secrets."""
    subjects = outgoing.c.subject.in_([f"resolution:{session}:{item}" for item in items])
    for paper in c.connection.scalars(select(outgoing.c.id).where(subjects)).all():
        _erase(c, paper)


def _erase(c: Change, paper: int, **blank: object) -> None:
    erase_entry(c, outgoing, paper, note="", reason="", **blank)
    erase_sent(c, paper)
    strike(c, deliveries.c.outgoing, [paper], remark="")


def _asked(ask: Ask, *, entered: bool = False) -> tuple[Row[Any], str]:
    with ask.site.office.connect() as connection:
        row = asked_paper(connection, ask)
    if entered and not is_entered(row):
        raise Refused("doors.no_page")
    return row, f"{row.notation} {heading_of(row.series, row.title)}".strip()
