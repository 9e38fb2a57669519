"""What the voters of the made-up province have asked for, before this session and the last."""

import csv
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions import store
from office.casework.petitions.directory import Directory
from office.casework.petitions.likeness.jobs import sweep
from office.casework.petitions.rules import Level, Result, Source, State, deadline_code
from office.casework.petitions.tables import answers
from office.casework.petitions.usual_fields import store_usual_fields, usual_fields
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change, change
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit

Line = dict[str, str]
DAY = timedelta(days=1)
LAST_SESSION = 100  # days ago
DATED = (Result.IN_PROGRESS, Result.PLANNED)
ANSWER_STATES = {"answered": "sent", "returned": "returned", "evaluated": "accepted"}


def add_demo_petitions(site: Site) -> None:
    today, session = localtime(site.now()).date(), site.sessions.current()
    with change(site.office, CLERK, site.now()) as tx:
        _add_bodies_and_fields(tx)
        directory, deadlines = Directory(tx.connection), Deadlines(tx.connection)
        for line in _lines("petitions.csv"):
            day, recent = today - int(line["ago"]) * DAY, int(line["ago"]) < LAST_SESSION
            result = store.add(
                tx,
                **_said(line, day, directory),
                **_fate(line, day, deadlines),
                round=f"Trước Kỳ họp thứ {3 if recent else 2}",
                session=session if recent else None,
            )
            if line["answer"]:
                _add_answer(tx, result, line)


def _lines(name: str) -> list[Line]:
    return list(csv.DictReader(Path(__file__).with_name(name).read_text("utf-8").splitlines()))


def _add_bodies_and_fields(tx: Change) -> None:
    directory = Directory(tx.connection)
    for name in sorted({line["body"] for line in usual_fields()} - {""}):
        if not directory.body(name)["unit"]:
            row = {"kind": "department", "name": name, "first_day": None}
            tx.insert(unit, **row, **derived_values(unit, row))
    store_usual_fields(tx)


def _said(line: Line, day: date, directory: Directory) -> dict[str, Any]:
    own = {name: line[name] for name in ("text", "level", "state", "confirmation")}
    where = directory.place(line["place"], day) | directory.body(line["body"])
    return (
        {"received": day, "source": Source.MEETING} | own | where | directory.field(line["field"])
    )


def _fate(line: Line, day: date, deadlines: Deadlines) -> dict[str, Any]:
    if line["state"] in (State.RECEIVED, State.CLASSIFIED):
        return {}
    sent, slow = day + 5 * DAY, line["level"] == Level.CENTRAL
    fate: dict[str, Any] = {"sent_on": sent}
    fate["due"] = deadlines.due(deadline_code(line["level"]), sent).day
    if line["answer"]:
        fate["answered_on"] = sent + (75 if slow else 26) * DAY
    if line["state"] == State.RETURNED:
        fate["due_again"] = deadlines.due("petition_again", sent + 40 * DAY).day
    if line["state"] == State.EVALUATED:
        promised = day + 260 * DAY if line["result"] in DATED else None
        fate |= {"result": line["result"], "result_due": promised}
    return fate | {"confirmed_on": day + 120 * DAY if line["confirmation"] else None}


def _add_answer(tx: Change, petition: int, line: Line) -> None:
    row, state = store.load_petition(tx.connection, petition), ANSWER_STATES[line["state"]]
    tx.insert(
        answers,
        owner=row.owner,
        unit=row.unit,
        body=row.body,
        petition=petition,
        state=state,
        notation=f"{3300 + 7 * row.number}/TL-CT",
        day=row.answered_on,
        text=line["answer"],
        claim=line["result"],
        claim_due=row.received + 260 * DAY if line["result"] in DATED else None,
        claim_reason=line["answer"] if line["result"] == Result.NOT_RESOLVED else "",
        verdict="Chưa nêu việc sẽ làm và thời hạn." if state == "returned" else "",
    )


def find_duplicates(site: Site) -> None:
    sweep(site.office)
