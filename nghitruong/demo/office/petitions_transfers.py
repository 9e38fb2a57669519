"""The letters by which the made-up council sent what is still unanswered."""

from collections.abc import Sequence
from itertools import groupby

from sqlalchemy import select

from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions import store
from office.casework.petitions.rules import State
from office.casework.petitions.sending.batches import Kind
from office.casework.petitions.sending.operations import SERIES, note_letter
from office.casework.petitions.tables import Petition, petitions
from office.council.units.addresses import remember_address
from office.kit.changes import Change, change
from office.kit.database.records import fetch_all
from office.papers.outgoing import operations
from office.papers.paperwork.drafts import say


def add_demo_letters(site: Site) -> None:
    sent = select(petitions).filter_by(state=State.SENT).order_by(*petitions.c["sent_on", "body"])
    with change(site.office, CLERK, site.now()) as tx:
        remember_address(tx, "Sở Xây dựng", "vanthu@soxaydung.example")
        rows = fetch_all(tx.connection, Petition, sent)
        letters = groupby(rows, lambda row: (row.sent_on, row.body))
        for number, (_, named) in enumerate(letters, 1):
            _add_letter(tx, number, list(named))


def _add_letter(tx: Change, number: int, rows: Sequence[Petition]) -> None:
    first = rows[0]
    assert first.sent_on is not None
    title = say("sending.name_transfer", body=first.body)
    paper = operations.enter(tx, {"series": SERIES[Kind.TRANSFER], "title": title}, CLERK.actor)
    operations.issue_as_written(tx, paper, f"{number:02}/PC-HĐND", first.sent_on)
    note_letter(tx, paper, Kind.TRANSFER, rows)
    for row in rows:
        store.amend(tx, row.id, transfer=paper)
