"""Gives visitors their numbers, calls them, and writes them into the register."""

from collections.abc import Mapping
from functools import partial
from typing import Any, TypedDict, Unpack

from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.casework.letters import operations, store
from office.casework.letters.identity import FIELDS, Identities, Writer, mask_writer
from office.casework.letters.reception import schedule
from office.casework.letters.reception.rules import (
    Consent,
    Result,
    State,
    require_move,
    require_ready,
)
from office.casework.letters.reception.sealing import seal_subjects
from office.casework.letters.reception.tables import (
    ReceptionDay,
    ReceptionEntry,
    Visit,
    entries,
    visits,
)
from office.casework.letters.rules import PROTECTED, Act, Source
from office.casework.letters.rules import State as LetterState
from office.casework.letters.sealing import seal_notes
from office.casework.letters.traces import strike_writer
from office.casework.petitions.directory import Directory
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first, get_or_404
from office.kit.database.rows import Values
from office.kit.derived_columns import derived_values
from office.kit.doubles import ask_if_listed
from office.kit.numbering import take_number

FREE_TEXTS = ("subject", "said", "papers", "point", "body", "reason")
MOST_A_DAY = 200
IN_TURN = visits.c.hour, visits.c.ticket


class VisitFields(TypedDict, total=False):
    """What a form says of a visit and its visitor, before anything is sealed or masked."""

    name: str
    id_number: str
    phone: str
    address: str
    representatives: str
    hour: str
    kind: str
    subject: str
    said: str
    papers: str
    body: str
    result: str
    people: int
    point: str
    consent: str


def get_visit(connection: Connection, id: int) -> Visit:
    return get_or_404(connection, Visit, id)


def list_visits(connection: Connection, day: int) -> list[Visit]:
    return fetch_all(connection, Visit, select(visits).filter_by(day=day).order_by(visits.c.ticket))


def next_in_turn(connection: Connection, day: int) -> Visit | None:
    waiting = select(visits).filter_by(day=day, state=State.WAITING).order_by(*IN_TURN)
    return fetch_first(connection, Visit, waiting.limit(1))


def list_entries(connection: Connection, visit: int) -> list[ReceptionEntry]:
    query = select(entries).filter_by(visit=visit).order_by(entries.c.id)
    return fetch_all(connection, ReceptionEntry, query)


def arrive(tx: Change, settings: Settings, day: int, **fields: Unpack[VisitFields]) -> int:
    if schedule.get_day(tx.connection, day).cancelled:
        raise UserError("reception.is_cancelled")
    ticket = take_number(tx.connection, visits.c.ticket, day=day)
    if ticket > MOST_A_DAY:
        raise UserError("reception.day_full", limit=MOST_A_DAY)
    typed: Values = dict(fields)
    visitor = Writer(**{field: typed.get(field, "") for field in FIELDS})
    protected = typed["kind"] in PROTECTED
    identities = Identities(tx.connection, settings)
    if visitor.name and not protected:  # the question would show a protected name again
        queue = select(visits.c.id).filter_by(day=day).where(visits.c.state != State.DONE)
        namesakes = queue.where(visits.c.writer.in_(identities.named(visitor.name)))
        ask_if_listed(visitor.name, tx.connection.scalar(namesakes.limit(1)) is not None)
    writer = identities.seal(visitor, protected=protected)
    row: Values = dict.fromkeys(("said", "papers", "point", "body", "result", "due_basis"), "")
    row |= {"day": day, "ticket": ticket, "writer": writer, "consent": Consent.OPEN}
    row |= {
        name: mask_writer(visitor, value, protected=protected) if name in FREE_TEXTS else value
        for name, value in typed.items()
    }
    kept = {name: value for name, value in row.items() if name not in FIELDS}
    return int(tx.insert(visits, **kept, state=State.WAITING))


def note(tx: Change, settings: Settings, id: int, **typed: Unpack[VisitFields]) -> None:
    """Change what is known of a visit that is not in the register yet."""
    visit = get_visit(tx.connection, id)
    if visit.state == State.DONE:
        raise UserError("reception.in_register")
    values = _seal_personal_details(tx, settings, visit.writer, typed)
    if values.get("consent", visit.consent) != visit.consent:
        values["consent_at"] = tx.now
    tx.update(visits, id, **values)


def move(tx: Change, id: int, to: str) -> None:
    visit = get_visit(tx.connection, id)
    require_move(visit.state, to)
    if to == State.CALLED:
        if schedule.get_day(tx.connection, visit.day).day > localtime(tx.now).date():
            raise UserError("reception.not_yet")
        inside = select(visits.c.ticket).filter_by(day=visit.day, state=State.CALLED)
        if number := tx.connection.scalar(inside):
            raise UserError("reception.occupied", number=number)
    tx.update(visits, id, state=to, called_at=tx.now if to == State.CALLED else None)


def conclude(tx: Change, settings: Settings, id: int, result: str) -> None:
    """End a visit with its entry in the register, and a letter unless the visitor was guided."""
    require_move(get_visit(tx.connection, id).state, State.DONE)
    tx.update(visits, id, state=State.DONE, result=result)
    _add_entry(tx, settings, id, corrects=None, reason="")


def correct(
    tx: Change,
    settings: Settings,
    id: int,
    seen_entry: int,
    *,
    reason: str,
    **typed: Unpack[VisitFields],
) -> None:
    """Correct a finished visit by a new entry in the register, which replaces its latest one.

    Refuse if that is no longer `seen_entry`, the entry that the clerk saw.
    """
    visit, earlier = get_visit(tx.connection, id), list_entries(tx.connection, id)
    if not earlier or earlier[-1].id != seen_entry:
        raise UserError("reception.corrected_since")
    values = _seal_personal_details(tx, settings, visit.writer, {**typed, "reason": reason})
    reason = values.pop("reason")
    tx.update(visits, id, **values)
    _add_entry(tx, settings, id, corrects=seen_entry, reason=reason)


def _seal_personal_details(
    tx: Change, settings: Settings, writer: int, typed: Mapping[str, Any]
) -> Values:
    """Seal the personal details among the typed values, and return the others masked."""
    identities = Identities(tx.connection, settings)
    personal = {field: typed[field] for field in FIELDS if field in typed}
    becomes_protected = typed.get("kind") in PROTECTED and not identities.one(writer).protected
    if becomes_protected:
        earlier = seal_subjects(tx, writer)
        identities.keep_originals(writer, earlier)
        if typed.get("subject") in earlier:  # nobody has written a neutral one
            typed = {name: value for name, value in typed.items() if name != "subject"}
    # A text may name the visitor as they were spelled before.
    values = _scrubbed(tx, identities, writer, typed)
    if personal and not identities.one(writer).protected:
        strike_writer(tx, writer, identities.correct(tx, writer, personal, ""))
        values = _scrubbed(tx, identities, writer, values)
    if becomes_protected:
        identities.protect(writer)
    return values


def _scrubbed(tx: Change, identities: Identities, writer: int, typed: Mapping[str, Any]) -> Values:
    """Return the typed values without the personal fields, and with the visitor masked."""
    return {
        name: identities.scrub(tx, writer, value) if value and name in FREE_TEXTS else value
        for name, value in typed.items()
        if name not in FIELDS
    }


def _add_entry(
    tx: Change, settings: Settings, id: int, *, corrects: int | None, reason: str
) -> None:
    """Write a visit into the register. Unless the visitor was only guided, it gets a letter."""
    visit = get_visit(tx.connection, id)
    day = schedule.get_day(tx.connection, visit.day)
    require_ready(visit.result, visit.body, visit.point, visit.consent)
    if visit.result != Result.GUIDED and not visit.letter:
        _take_letter(tx, settings, visit, day)
        visit = get_visit(tx.connection, id)
    year = day.day.year
    number = take_number(tx.connection, entries.c.number, year=year)
    copied = ("writer", "kind", "subject", "people", "result", "letter")
    row = {name: getattr(visit, name) for name in copied}
    row |= {"body": "" if visit.result == Result.TAKEN else visit.body, "visit": id}
    row |= {"year": year, "number": number, "day": day.day, "host": day.host}
    correction = {"corrects": corrects, "reason": reason}
    tx.insert(entries, **row, **correction, **derived_values(entries, row), owner=tx.by.actor)
    tx.follow_ups.append(partial(seal_notes, settings=settings, writer=visit.writer))


def _take_letter(tx: Change, settings: Settings, visit: Visit, day: ReceptionDay) -> None:
    """Register a visit's matter as a letter, and transfer that if the host has decided so."""
    new = store.NewLetter(
        writer=visit.writer,
        kind=visit.kind,
        summary=visit.subject,
        received=day.day,
        source=Source.RECEPTION,
        people=visit.people,
    )
    letter = store.receive(tx, settings, new)
    limit = store.limit(tx.connection, visit.kind, LetterState.RECEIVED, day.day)
    tx.update(visits, visit.id, letter=letter, **limit)
    if visit.result == Result.TRANSFERRED:
        transfer = operations.NewStep(
            act=Act.TRANSFER,
            day=day.day,
            body=Directory(tx.connection).body(visit.body)["body"],
            capacity=text(LANGUAGES[0], "reception.capacity"),
            signer=day.host.partition(",")[0],
        )
        operations.take(tx, letter, transfer)
