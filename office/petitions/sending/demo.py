"""The letters by which the made-up council sent what is still unanswered."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.changes import change
from office.outgoing import flow
from office.petitions import records
from office.petitions.rules import State
from office.petitions.sending.batches import Kind
from office.petitions.sending.flow import SERIES, note_letter, remember_address
from office.petitions.sending.paper import say
from office.petitions.tables import petitions
from office.registers.demo import CLERK

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import RowMapping

    from hub.web.visit import Site
    from office.kit.changes import Change


def add_demo_letters(site: Site) -> None:
    sent = select(petitions).filter_by(state=State.SENT).order_by(*petitions.c["sent_on", "body"])
    with change(site.office, CLERK, site.now()) as c:
        remember_address(c, "Sở Xây dựng", "vanthu@soxaydung.example")
        rows = c.connection.execute(sent).mappings().all()
        letters = groupby(rows, lambda row: (row["sent_on"], row["body"]))
        for number, (_, named) in enumerate(letters, 1):
            _add_letter(c, number, list(named))


def _add_letter(c: Change, number: int, rows: Sequence[RowMapping]) -> None:
    first = rows[0]
    title = say("sending.name_transfer", body=first["body"])
    paper = flow.enter(c, {"series": SERIES[Kind.TRANSFER], "title": title}, CLERK.actor)
    flow.issue_as_written(c, paper, f"{number:02}/PC-HĐND", first["sent_on"])
    note_letter(c, paper, Kind.TRANSFER, rows)
    for row in rows:
        records.amend(c, row["id"], transfer=paper)
