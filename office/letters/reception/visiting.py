"""The one way to give a visitor a number, call them, and write them into the register."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.derived_columns import keys_of
from office.letters import flow, records
from office.letters.identity import FIELDS, Identities, Writer, masked
from office.letters.reception import schedule
from office.letters.reception.rules import Consent, Result, State, require_move, require_ready
from office.letters.reception.tables import entries, visits
from office.letters.rules import PROTECTED, Act, Source
from office.letters.rules import State as LetterState
from office.letters.traces import strike_writer
from office.petitions.directory import Directory

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import Connection, RowMapping

    from hub.settings import Settings
    from office.kit.changes import Change

Typed = dict[str, Any]
FREE_TEXTS = ("subject", "said", "papers", "point", "body", "reason")
MOST_A_DAY = 200
IN_TURN = visits.c.hour, visits.c.ticket


def read(connection: Connection, id: int) -> RowMapping:
    if row := connection.execute(select(visits).filter_by(id=id)).mappings().first():
        return row
    raise Refused("doors.no_page")


def of_day(connection: Connection, day: int) -> Sequence[RowMapping]:
    found = select(visits).filter_by(day=day).order_by(visits.c.ticket)
    return connection.execute(found).mappings().all()


def next_in_turn(connection: Connection, day: int) -> RowMapping | None:
    waiting = select(visits).filter_by(day=day, state=State.WAITING).order_by(*IN_TURN)
    return connection.execute(waiting.limit(1)).mappings().first()


def entries_of(connection: Connection, visit: int) -> Sequence[RowMapping]:
    found = select(entries).filter_by(visit=visit).order_by(entries.c.id)
    return connection.execute(found).mappings().all()


def arrive(c: Change, settings: Settings, day: int, typed: Mapping[str, Any]) -> int:
    """Seal a visitor and give them the day's next number."""
    if schedule.read(c.connection, day)["cancelled"]:
        raise Refused("reception.is_cancelled")
    ticket = (c.connection.scalar(select(func.max(visits.c.ticket)).filter_by(day=day)) or 0) + 1
    if ticket > MOST_A_DAY:
        raise Refused("reception.day_full", limit=MOST_A_DAY)
    who = Writer(**{it: typed.get(it, "") for it in FIELDS})
    writer = Identities(c.connection, settings).seal(who, protected=typed["kind"] in PROTECTED)
    row: Typed = dict.fromkeys(("said", "papers", "point", "body", "result", "due_basis"), "")
    row |= {"day": day, "ticket": ticket, "writer": writer, "consent": Consent.OPEN}
    row |= {it: masked(who, its) if it in FREE_TEXTS else its for it, its in typed.items()}
    kept = {name: value for name, value in row.items() if name not in FIELDS}
    return int(c.insert(visits, **kept, state=State.WAITING))


def note(c: Change, settings: Settings, id: int, typed: Mapping[str, Any]) -> None:
    """Change what is known of a visit that is not in the register yet."""
    visit = read(c.connection, id)
    if visit["state"] == State.DONE:
        raise Refused("reception.in_register")
    values = _screened(c, settings, visit["writer"], typed)
    if values.get("consent", visit["consent"]) != visit["consent"]:
        values["consent_at"] = c.now
    c.update(visits, id, **values)


def move(c: Change, id: int, to: str) -> None:
    """Call a number, let it wait again, or note that nobody answered to it."""
    visit = read(c.connection, id)
    require_move(visit["state"], to)
    if to == State.CALLED:
        if schedule.read(c.connection, visit["day"])["day"] > hall_time(c.now).date():
            raise Refused("reception.not_yet")
        inside = select(visits.c.ticket).filter_by(day=visit["day"], state=State.CALLED)
        if number := c.connection.scalar(inside):
            raise Refused("reception.occupied", number=number)
    c.update(visits, id, state=to, called_at=c.now if to == State.CALLED else None)


def conclude(c: Change, settings: Settings, id: int, result: str) -> None:
    """End a visit with its line in the register, and a letter unless the visitor was guided."""
    require_move(read(c.connection, id)["state"], State.DONE)
    c.update(visits, id, state=State.DONE, result=result)
    _enter(c, settings, id, corrects=None, reason="")


def correct(c: Change, settings: Settings, id: int, shown: int, typed: Mapping[str, Any]) -> None:
    """Add a line that stands in place of the visit's latest, which must be the one `shown`."""
    visit, lines = read(c.connection, id), entries_of(c.connection, id)
    if not lines or lines[-1]["id"] != shown:
        raise Refused("reception.corrected_since")
    values = _screened(c, settings, visit["writer"], typed)
    reason = values.pop("reason")
    c.update(visits, id, **values)
    _enter(c, settings, id, corrects=shown, reason=reason)


def _screened(c: Change, settings: Settings, writer: int, typed: Mapping[str, Any]) -> Typed:
    """Put personal details under the seal, and return the rest without them."""
    identities = Identities(c.connection, settings)
    personal = {it: typed[it] for it in FIELDS if it in typed}
    # A text may name the visitor as they were spelled before.
    values = _scrubbed(c, identities, writer, typed)
    if personal and not identities.one(writer).protected:
        strike_writer(c, writer, identities.correct(c, writer, personal, ""))
        values = _scrubbed(c, identities, writer, values)
    if typed.get("kind") in PROTECTED:
        identities.protect(writer)
    return values


def _scrubbed(c: Change, identities: Identities, writer: int, typed: Mapping[str, Any]) -> Typed:
    return {
        name: identities.scrub(c, writer, value) if value and name in FREE_TEXTS else value
        for name, value in typed.items()
        if name not in FIELDS
    }


def _enter(c: Change, settings: Settings, id: int, **correction: object) -> None:
    visit = read(c.connection, id)
    day = schedule.read(c.connection, visit["day"])
    require_ready(*(visit[it] for it in ("result", "body", "point", "consent")))
    if visit["result"] != Result.GUIDED and not visit["letter"]:
        _take_letter(c, settings, visit, day)
        visit = read(c.connection, id)
    year = day["day"].year
    number = (c.connection.scalar(select(func.max(entries.c.number)).filter_by(year=year)) or 0) + 1
    row = {it: visit[it] for it in ("writer", "kind", "subject", "people", "result", "letter")}
    row |= {"body": "" if visit["result"] == Result.TAKEN else visit["body"], "visit": id}
    row |= {"year": year, "number": number, "day": day["day"], "host": day["host"]}
    c.insert(entries, **row, **correction, **keys_of(entries, row), owner=c.by.actor)


def _take_letter(c: Change, settings: Settings, visit: RowMapping, day: RowMapping) -> None:
    new = records.NewLetter(
        writer=visit["writer"],
        kind=visit["kind"],
        summary=visit["subject"],
        received=day["day"],
        source=Source.RECEPTION,
        people=visit["people"],
    )
    letter = records.receive(c, settings, new)
    limit = records.limit(c.connection, visit["kind"], LetterState.RECEIVED, day["day"])
    c.update(visits, visit["id"], letter=letter, **limit)
    if visit["result"] == Result.TRANSFERRED:
        transfer = flow.Step(
            act=Act.TRANSFER,
            day=day["day"],
            body=Directory(c.connection).body(visit["body"])["body"],
            capacity=text(LANGUAGES[0], "reception.capacity"),
            signer=day["host"].partition(",")[0],
        )
        flow.take(c, letter, transfer)
