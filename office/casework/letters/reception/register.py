"""Joins the entries of the register of visits with what became of their letters.

An entry's standing is "waiting" or "late" while an authority owes an answer, "replaced" once it is
corrected, and otherwise "other".
"""

from calendar import monthrange
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import cast

from sqlalchemy import ColumnElement, Table, and_, case, func, select

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.letters.identity import Identities, WriterView
from office.casework.letters.reception.tables import ReceptionEntry, entries
from office.casework.letters.reception.visit_forms import KINDS
from office.casework.letters.rules import Act, State, is_suspended
from office.casework.letters.tables import letters
from office.kit.database.records import fetch_all
from office.kit.lists import ListColumn
from office.kit.lists.listing import Selection
from office.kit.tabular.cells import format_value
from office.papers.registers.books import Book

STANDINGS = {
    value: f"reception.standing_{value}" for value in ("waiting", "late", "other", "replaced")
}
SHAPES: dict[str, str] = {State.ANSWERED: "part", State.EVALUATED: "part"}


class EntryWithLetter(ReceptionEntry, frozen=True):
    """A row of `joined`. The letter's fields are None if the visit led to no letter."""

    code: str | None
    state: str | None
    outcome: str | None
    due: date | None
    asked: str | None  # the body that has the letter now
    later: int | None  # the number of the entry that corrects this one
    earlier: int | None  # the number of the entry that this one corrects
    standing: str


class ShownEntry(EntryWithLetter, frozen=True):
    """An entry as it is shown, with its visitor and the shape and words of its status badge."""

    visitor: WriterView
    shape: str
    status: str


@dataclass(frozen=True, kw_only=True)
class Register(Book):
    """The list of the register. Its search also finds unprotected visitors by name or number."""

    identities: Identities

    def where(self, selection: Selection) -> ColumnElement[bool]:
        if not selection.words:
            return super().where(selection)
        condition = self.table.c.writer.in_(self.identities.named(selection.words))
        return super().where(selection) | and_(
            condition, super().where(replace(selection, words=""))
        )


def joined(today: date) -> Table:
    later, earlier = entries.alias(), entries.alias()
    condition = letters.c.state == State.MONITORING
    standing = case(
        (later.c.id.is_not(None), "replaced"),
        (condition & (letters.c.due < today), "late"),
        (condition, "waiting"),
        else_="other",
    )
    query = select(
        *(column for column in entries.c if column.name != "kind"),
        func.coalesce(letters.c.kind, entries.c.kind).label("kind"),
        *letters.c["code", "state", "outcome", "due"],
        letters.c.body.label("asked"),
        later.c.number.label("later"),
        earlier.c.number.label("earlier"),
        standing.label("standing"),
    )
    tables = entries.outerjoin(letters, letters.c.id == entries.c.letter)
    tables = tables.outerjoin(later, later.c.corrects == entries.c.id)
    tables = tables.outerjoin(earlier, earlier.c.id == entries.c.corrects)
    return cast("Table", query.select_from(tables).subquery())


def listing(request: PageRequest, path: str, year: int) -> Register:
    today = localtime(request.now).date()
    table, month = joined(today), today.month if year == today.year else 12
    last = monthrange(year, month)[1]
    return Register(
        path=path,
        table=table,
        columns=(ListColumn("number", "reception.number"),),
        filters=(
            ListColumn("day", "reception.day"),
            ListColumn("kind", "reception.kind", KINDS),
            ListColumn("standing", "reception.result", STANDINGS),
        ),
        views={
            f"dates.month_{month}": f"day.0=1/{month}/{year}&day.1={last}/{month}/{year}",
            "letters.state_monitoring": "standing.0=late&standing.1=waiting",
            "reception.standing_late": "standing.0=late",
        },
        order=(table.c.number.desc(),),
        identities=Identities(request.db, request.site.auth.settings),
    )


def shown_entries(request: PageRequest, stored: Iterable[EntryWithLetter]) -> list[ShownEntry]:
    """Mask protected visitors in the entries, and add each one's visitor and status badge."""
    identities = Identities(request.db, request.site.auth.settings)
    masked = identities.masked(stored)
    visitors = identities.shown(entry.writer for entry in masked)
    today = localtime(request.now).date()
    shown = []
    for entry in masked:
        shape, status = _status_badge(entry, request.user.language, today)
        visitor = visitors[entry.writer]
        shown.append(ShownEntry(**entry.as_dict(), visitor=visitor, shape=shape, status=status))
    return shown


def entries_of_visit(request: PageRequest, visit: int) -> list[ShownEntry]:
    table = joined(localtime(request.now).date())
    query = select(table).where(table.c.visit == visit).order_by(table.c.id)
    return shown_entries(request, fetch_all(request.db, EntryWithLetter, query))


def _status_badge(entry: EntryWithLetter, language: str, today: date) -> tuple[str, str]:
    t = partial(text, language)
    if entry.later:
        return "back", t("reception.replaced_by", number=entry.later)
    if not entry.letter:
        return "done", t("reception.result_guided")
    if entry.standing == "late":
        assert entry.due is not None  # `joined` has compared it
        return "late", t("reception.late_by", count=(today - entry.due).days)
    if is_suspended(entry):
        return "wait", t("letters.act_suspend")
    if entry.standing == "waiting":
        return "wait", t("reception.answer_by", day=format_value(entry.due))
    if entry.state == State.CLOSED and entry.outcome in (Act.GUIDE, Act.RETURN, Act.FILE):
        shape = "done" if entry.outcome == Act.GUIDE else "stop"
        return shape, t(f"letters.outcome_{entry.outcome}")
    if entry.state == State.RECEIVED:
        assert entry.due is not None  # a received letter always has a deadline
        return "late" if entry.due < today else "doing", t(
            "reception.handle_by", day=format_value(entry.due)
        )
    return SHAPES.get(entry.state or "", "done"), t(f"letters.state_{entry.state}")
