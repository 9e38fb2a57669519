"""Reads the outgoing register for somebody. Each number is shown, but not each paper's words."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import Text, cast, exists, select

from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Refused
from office.documents.tables import paper_items
from office.exchange.standing import Standing, standings
from office.kit.search.sources import Hit, joined
from office.kit.tables.cells import written
from office.kit.tables.words import plain
from office.kit.written import id_in
from office.outgoing.flow import IN_BOOK, State
from office.outgoing.sending import Delivery, addressees, deliveries_of
from office.outgoing.series import LETTER, kind_of
from office.outgoing.tables import outgoing
from office.registers.books import OUT
from office.registers.rights import OVERSEE
from office.session.visiting import roles_in

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import ColumnElement, Connection, Row

    from hub.web.asking import Ask

    Line = Mapping[Any, Any]

# The scan of a paper about a citizen's letter may name a denouncer: the letter's page seals it.
IN_THE_OPEN = ~outgoing.c.subject.startswith("letter:")
_SECRET = "resolution:" + cast(paper_items.c.session, Text) + ":" + paper_items.c.item
ON_SECRET_ITEM = exists().where(outgoing.c.subject == _SECRET)


def hidden(ask: Ask) -> ColumnElement[bool]:
    """Say of a paper that it is on a secret item, or of a session where the visitor has no part."""
    roles = roles_in(ask, ask.site.sessions.outlines())
    roles[ask.site.sessions.current() or 0] = ask.here.roles
    entered = [number for number, held in roles.items() if held & OVERSEE.all]
    return outgoing.c.session.is_not(None) & (outgoing.c.session.not_in(entered) | ON_SECRET_ITEM)


def findable(ask: Ask) -> ColumnElement[bool]:
    return outgoing.c.state.in_((*IN_BOOK, State.ENTERED)) & ~hidden(ask)


def asked_paper(connection: Connection, ask: Ask) -> Row[Any]:
    found = select(outgoing).filter_by(id=id_in(ask.path["id"])).where(~hidden(ask))
    if row := connection.execute(found).first():
        return row
    raise Refused("doors.no_page")


def is_entered(row: Row[Any]) -> bool:
    """Say that a paper was typed into the register, and not submitted for signing."""
    return row.by_hand and row.pdf is None and row.session is None


def heading_of(series: str, title: str) -> str:
    """Return "tên loại và trích yếu", in the language of papers."""
    kind = text(LANGUAGES[0], f"outgoing.type_{kind_of(series)}")
    if plain(title).startswith(plain(kind)):
        return title
    runs_on = title[:1].islower() or (kind_of(series) == LETTER and title.startswith("V/v"))
    return f"{kind} {title}" if runs_on else f"{kind}: {title}"


def hit_of(row: Any) -> Hit:
    heading = heading_of(row.series, row.title)
    title = joined(row.notation and f"Số {row.notation}", heading)
    return Hit(title, f"{OUT}/{row.id}", joined(row.signer, row.note), day=row.day)


def lines_of(
    connection: Connection, rows: Sequence[Line], withheld: set[int], language: str
) -> list[Line]:
    """Return rows with all that the register's columns say."""
    copies = deliveries_of(connection, [row["id"] for row in rows])
    by_axis = standings(connection, copies, language)
    return [
        _withheld(row, language)
        if row["id"] in withheld
        else _line(row, copies[row["id"]], by_axis[row["id"]], language)
        for row in rows
    ]


def _line(row: Line, copies: list[Row[Any]], standing: Standing, language: str) -> Line:
    called = {it.id: standing.heirs.get(it.id, it.name) for it in copies}
    names = list(called.values()) or addressees(row["recipients"])[0]
    answers = (_answer(it, called[it.id], language) for it in copies if it.answered_on)
    annulled = row["state"] == State.ANNULLED
    why = text(language, "outgoing.annulled_because", reason=row["reason"].rstrip("."))
    return dict(row) | {
        "withheld": False,
        "heading": heading_of(row["series"], row["title"]),
        "deliveries": copies,
        "standing": standing,
        "names": names,
        "to": "; ".join(names),
        "sent_on": min((one.sent_on for one in copies if one.sent_on), default=None),
        "receipts": "; ".join(answers),
        "remarks": joined(why if annulled else "", standing.withdrawn, row["note"]),
    }


def _withheld(row: Line, language: str) -> Line:
    bare = {**row, "recipients": [], "note": "", "reason": "…"}
    heading = heading_of(row["series"], f"({text(language, 'outgoing.withheld')})")
    return {**_line(bare, [], Standing(), language), "withheld": True, "heading": heading}


def _answer(copy: Row[Any], name: str, language: str) -> str:
    refused = text(language, "outgoing.copy_refused") if copy.state == Delivery.REFUSED else ""
    return f"{name}: " + ", ".join(filter(None, (written(copy.answered_on), refused, copy.remark)))
