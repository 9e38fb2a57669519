"""A letter as an official paper: the office's wording above, the petitions in a table below."""

from __future__ import annotations

from collections import defaultdict
from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from office.deadlines.calculator import Deadlines
from office.deadlines.rules import rule_on
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.tables.cells import format_value
from office.official.document import Annex, Official, Paragraph, Signer, Style, Table
from office.official.files import place_of
from office.outgoing.letters import Sender, sender_named
from office.outgoing.tables import outgoing
from office.petitions.rules import Level, deadline_code
from office.petitions.sending.batches import Kind
from office.petitions.sending.texts import WORDING
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping

    from hub.web.requests import PageRequest

say = partial(text, LANGUAGES[0])  # it is sent in Vietnamese, whoever makes it


def sender_of(request: PageRequest, connection: Connection) -> Sender:
    return sender_named(request, WORDING.read(connection)["signer"])


def addressee_of(connection: Connection, row: RowMapping) -> str:
    """The council writes to a central body through the National Assembly delegation."""
    central = row["level"] == Level.CENTRAL and not for_delegation()
    return str(WORDING.read(connection)["delegation"] if central else row["body"])


def official_of(
    connection: Connection, kind: Kind, rows: Sequence[RowMapping], sender: Sender, now: int
) -> Official:
    words, first = WORDING.read(connection), rows[0]
    central, to = first["level"] == Level.CENTRAL, addressee_of(connection, first)
    template = words["central" if central and kind is Kind.TRANSFER else kind]
    body = WORDING.filled(template, _values(connection, rows, words["delegation"], sender, now))
    greeting = Paragraph(say("sending.dear", body=to), Style.CENTRED)
    helpers = dict.fromkeys(row["helping"] for row in rows if kind is Kind.TRANSFER)
    return Official(
        kind=say("sending.paper_kind") if kind is Kind.TRANSFER else "",
        title=say(f"sending.paper_{kind}", body=first["body"]),
        council=sender.council,
        place=place_of(sender.council),
        blocks=(greeting, *map(Paragraph, filter(None, body.splitlines()))),
        annexes=(Annex(say("sending.paper_annex"), (_table(connection, kind, rows),)),),
        signers=(Signer("chair", words["capacity"], sender.name, sender.person),),
        recipients=tuple(filter(None, (to, *helpers, *words["recipients"].splitlines()))),
        mark=sender.mark,
        made_at=now,
    )


def _values(
    connection: Connection, rows: Sequence[RowMapping], delegation: str, sender: Sender, now: int
) -> dict[str, str]:
    code, today = deadline_code(rows[0]["level"]), localtime(now).date()
    rule = rule_on(Deadlines(connection).rules, code, today)
    rounds = dict.fromkeys(it[:1].lower() + it[1:] for row in rows if (it := row["round"]))
    return {
        "body": rows[0]["body"],
        "delegation": delegation,
        "council": sender.council or say("sending.the_council"),
        "count": f"{len(rows):02}",
        "limit": say("sending.working_days" if rule.working else "sending.days", count=rule.days),
        "round": ", ".join(rounds) or say("sending.no_round"),
    }


def _table(connection: Connection, kind: Kind, rows: Sequence[RowMapping]) -> Table:
    places = defaultdict(list, {entry["id"]: [entry["place"]] for entry in rows})
    merged = select(petitions).where(petitions.c.merged_into.in_(places)).order_by(petitions.c.id)
    for row in connection.execute(merged):
        places[row.merged_into].append(row.place)
    papers = select(outgoing).where(
        outgoing.c.id.in_({entry["transfer"] for entry in rows} - {None})
    )
    numbers = {entry.id: entry.notation for entry in connection.execute(papers)}

    def cells(place: int, row: RowMapping) -> tuple[str, ...]:
        owed = (numbers.get(row["transfer"]), format_value(row["due_again"] or row["due"]))
        last = "; ".join(filter(None, owed)) if kind is Kind.URGING else row["helping"]
        where = ", ".join(filter(None, dict.fromkeys(places[row["id"]])))
        return str(place), row["text"], where, last

    heads = ("place", "text", "where", "owed" if kind is Kind.URGING else "helping")
    return Table(
        tuple(say(f"sending.head_{name}") for name in heads),
        tuple(cells(place, row) for place, row in enumerate(rows, 1)),
        (7, 55, 19, 19),
    )
