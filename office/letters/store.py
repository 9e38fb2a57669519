"""The one way to add, change and read a letter."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec import Struct, structs
from sqlalchemy import func, select

from hub.catalogue import LANGUAGES, text
from office.deadlines.calculator import Deadlines
from office.deadlines.rules import Due, Rule
from office.kit.derived_columns import derived_values
from office.kit.formats import parse_id
from office.kit.rights import Policy, actor_of, require
from office.kit.shortcuts import get_row_or_404
from office.letters.identity import Identities, Writer, mask_writer
from office.letters.rules import CROWD, PROTECTED, Eligibility, Originals, Source, State, limit_of
from office.letters.tables import letters

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from office.kit.changes import Change

PATH = "/office/letters"


class NewLetter(Struct, frozen=True, kw_only=True):
    """`writer` may be the id of a sealed visitor: protecting the letter then protects the visit."""

    writer: Writer | int
    kind: str
    summary: str
    neutral: str = ""  # shown in place of a denunciation's `summary`, which is then sealed
    received: date
    source: str = Source.POST
    people: int = 1
    eligibility: str = Eligibility.ELIGIBLE
    originals: str = Originals.NONE
    earlier: int | None = None
    relation: str = ""
    reference: str = ""
    identity: str = ""


def receive(tx: Change, settings: Settings, new: NewLetter) -> int:
    """Give a letter the next number of its year, seal its writer and start its limit."""
    identities, protected = Identities(tx.connection, settings), new.kind in PROTECTED
    shown = new.neutral if protected and new.neutral else new.summary
    if isinstance(new.writer, Writer):
        writer = identities.seal(new.writer, protected=protected)
        scrub = partial(mask_writer, new.writer, protected=protected)
    else:
        writer = new.writer
        if protected:
            identities.protect(writer)
        scrub = partial(identities.scrub, tx, writer)
    if shown != new.summary:
        identities.keep_originals(writer, [new.summary])
    year = new.received.year
    number = (
        tx.connection.scalar(select(func.max(letters.c.number)).filter_by(year=year)) or 0
    ) + 1
    row = structs.asdict(new) | {"writer": writer, "summary": scrub(shown), "owner": tx.by.actor}
    row["reference"] = new.reference and scrub(new.reference)
    del row["neutral"]
    row |= {"year": year, "number": number, "code": f"{number}/{year}"}
    row |= {"code_order": f"{year}{number:08}", "state": State.RECEIVED, "outcome": "", "body": ""}
    row |= limit(tx.connection, new.kind, State.RECEIVED, new.received)
    letter = int(tx.insert(letters, **row | _derived(row)))
    if new.earlier:
        protect_alike(tx.connection, identities, letter)
    return letter


def family(connection: Connection, letter: int) -> list[RowMapping]:
    """Return a letter with all that repeat it or that it repeats, however many steps away."""
    result: dict[int, RowMapping] = {}
    near = {letter}
    while near:
        linked = select(letters).where(letters.c.id.in_(near) | letters.c.earlier.in_(near))
        rows = connection.execute(linked).mappings().all()
        fresh = {row["id"] for row in rows} - near - result.keys()
        result |= {row["id"]: row for row in rows}
        near = fresh | {row["earlier"] for row in rows if row["earlier"]} - result.keys()
    return [result[value] for value in sorted(result)]


def protect_alike(connection: Connection, identities: Identities, letter: int) -> None:
    """A letter that repeats a denunciation has the same writer, so neither may show them."""
    rows = family(connection, letter)
    shown = identities.shown(row["writer"] for row in rows)
    if any(row["kind"] in PROTECTED or shown[row["writer"]].protected for row in rows):
        for writer in shown:
            identities.protect(writer)


def read(connection: Connection, letter: int) -> RowMapping:
    return get_row_or_404(connection, letters, letter)


def get_letter(connection: Connection, request: PageRequest, action: Policy) -> RowMapping:
    """Return the letter of the address, if the visitor may do this to it."""
    return require(actor_of(request), action, read(connection, parse_id(request.path["id"])))


def amend(tx: Change, letter: int, /, **values: Any) -> None:
    """Set columns, and those that follow from them."""
    tx.update(letters, letter, **values, **_derived({**read(tx.connection, letter), **values}))


def limit(connection: Connection, kind: str, state: str, start: date) -> dict[str, Any]:
    """Return the columns of the limit that a state starts on a day."""
    if (code := limit_of(kind, state)) is None:
        return dict.fromkeys(("due", "due_from", "due_days", "due_working")) | {"due_basis": ""}
    due = Deadlines(connection).due(code, start)
    how = {"due_days": due.rule.days, "due_working": due.rule.working, "due_basis": due.rule.basis}
    return {"due": due.day, "due_from": start, **how}


def stated_limit(start: date, due: date) -> dict[str, Any]:
    """Return the columns of a limit that an earlier paper or book has set."""
    how = {"due_days": (due - start).days, "due_working": False}
    basis = text(LANGUAGES[0], "letters.stated_limit")
    return {"due": due, "due_from": start, "due_basis": basis, **how}


def due_of(row: RowMapping) -> Due | None:
    """Return the limit that runs, for `deadlines.counting.told`."""
    rule = Rule("", row["due_days"], row["due_working"], row["due_basis"])
    return Due(row["due"], rule) if row["due"] else None


def _derived(row: dict[Any, Any]) -> dict[str, str]:
    return derived_values(letters, row) | {"crowd": "yes" if row["people"] >= CROWD else "no"}
