"""Adds, changes and loads letters."""

from datetime import date
from functools import partial
from typing import TypedDict, Unpack

from msgspec import Struct, structs
from sqlalchemy import ColumnElement, Connection, select

from hub.catalogue import LANGUAGES, text
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.casework.letters.identity import Identities, Writer, mask_writer
from office.casework.letters.reception.tables import Visit
from office.casework.letters.rules import (
    CROWD,
    PROTECTED,
    Eligibility,
    Originals,
    Source,
    State,
    limit_of,
)
from office.casework.letters.tables import Letter, letters, steps
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import Due, Rule
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first, get_or_404
from office.kit.database.rows import Values
from office.kit.derived_columns import derived_values
from office.kit.formats import parse_id
from office.kit.numbering import take_number
from office.kit.rights import Policy, actor_of, require

PATH = "/office/letters"


class LetterChanges(TypedDict, total=False):
    owner: str
    received: date
    source: str
    writer: int
    kind: str
    summary: str
    people: int
    eligibility: str
    earlier: int | None
    relation: str
    originals: str
    state: str
    outcome: str
    body: str
    due: date | None
    due_from: date | None
    due_days: int | None
    due_working: bool | None
    due_basis: str
    reference: str
    identity: str
    backlog: bool


class NewLetter(Struct, frozen=True, kw_only=True):
    """The facts of a letter that is about to be registered.

    `writer` may be the id of a sealed visitor. Protecting the letter then protects the visit too.
    """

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
    """Register a letter and return its id.

    The letter gets the next number of its year, its writer is sealed, and its deadline starts.
    """
    identities, protected = Identities(tx.connection, settings), new.kind in PROTECTED
    summary = new.neutral if protected and new.neutral else new.summary
    if isinstance(new.writer, Writer):
        writer = identities.seal(new.writer, protected=protected)
        scrub = partial(mask_writer, new.writer, protected=protected)
    else:
        writer = new.writer
        if protected:
            identities.protect(writer)
        scrub = partial(identities.scrub, tx, writer)
    if summary != new.summary:
        identities.keep_originals(writer, [new.summary])
    year = new.received.year
    number = take_number(tx.connection, letters.c.number, year=year)
    row = structs.asdict(new) | {"writer": writer, "summary": scrub(summary), "owner": tx.by.actor}
    row["reference"] = new.reference and scrub(new.reference)
    del row["neutral"]
    row |= {"year": year, "number": number, "code": f"{number}/{year}"}
    row |= {"code_order": f"{year}{number:08}", "state": State.RECEIVED, "outcome": "", "body": ""}
    row |= limit(tx.connection, new.kind, State.RECEIVED, new.received)
    letter = int(tx.insert(letters, **row | _derived(row)))
    if new.earlier:
        protect_family(tx.connection, identities, letter)
    return letter


def family(connection: Connection, letter: int) -> list[Letter]:
    """Return a letter with all that repeat it or that it repeats, however many links away."""
    found: dict[int, Letter] = {}
    frontier = {letter}
    while frontier:
        is_linked = letters.c.id.in_(frontier) | letters.c.earlier.in_(frontier)
        linked = {each.id: each for each in list_letters(connection, is_linked)}
        later = linked.keys() - frontier - found.keys()
        found |= linked
        earlier = {each.earlier for each in linked.values() if each.earlier} - found.keys()
        frontier = later | earlier
    return [found[id] for id in sorted(found)]


def protect_family(connection: Connection, identities: Identities, letter: int) -> None:
    """Protect the writers of all linked letters if one is a denunciation or is protected already.

    A letter that repeats a denunciation has the same writer, so neither may show them.
    """
    linked = family(connection, letter)
    writers = identities.shown(each.writer for each in linked)
    if any(each.kind in PROTECTED or writers[each.writer].protected for each in linked):
        for writer in writers:
            identities.protect(writer)


def get_letter(connection: Connection, letter: int) -> Letter:
    return get_or_404(connection, Letter, letter)


def list_letters(connection: Connection, *conditions: ColumnElement[bool]) -> list[Letter]:
    return fetch_all(connection, Letter, select(letters).where(*conditions))


def find_by_step(connection: Connection, *conditions: ColumnElement[bool]) -> Letter | None:
    return fetch_first(connection, Letter, select(letters).join(steps).where(*conditions))


def get_requested_letter(connection: Connection, request: PageRequest, action: Policy) -> Letter:
    return require(actor_of(request), action, get_letter(connection, parse_id(request.path["id"])))


def amend(tx: Change, letter: int, /, **values: Unpack[LetterChanges]) -> None:
    updated = {**get_letter(tx.connection, letter).as_dict(), **values}
    tx.update(letters, letter, **values, **_derived(updated))


def limit(connection: Connection, kind: str, state: str, start: date) -> Values:
    """Return the deadline columns of a letter that enters a state on the day `start`."""
    if (code := limit_of(kind, state)) is None:
        return dict.fromkeys(("due", "due_from", "due_days", "due_working")) | {"due_basis": ""}
    due = load_deadlines(connection).due(code, start)
    rule = {"due_days": due.rule.days, "due_working": due.rule.working, "due_basis": due.rule.basis}
    return {"due": due.day, "due_from": start, **rule}


def stated_limit(start: date, due: date) -> Values:
    """Return the deadline columns for a due date that a paper or an earlier register has set."""
    rule = {"due_days": (due - start).days, "due_working": False}
    basis = text(LANGUAGES[0], "letters.stated_limit")
    return {"due": due, "due_from": start, "due_basis": basis, **rule}


def due_of(matter: Letter | Visit) -> Due | None:
    if not matter.due:
        return None
    # A due date is always stored together with its rule.
    assert matter.due_days is not None
    assert matter.due_working is not None
    return Due(matter.due, Rule("", matter.due_days, matter.due_working, matter.due_basis))


def _derived(row: Values) -> dict[str, str]:
    return derived_values(letters, row) | {"crowd": "yes" if row["people"] >= CROWD else "no"}
