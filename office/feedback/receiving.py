"""Takes a report in, by whichever way it came. The caller has checked it and stored its photos."""

from __future__ import annotations

import secrets
from itertools import count
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import select

from hub.auth.audit import By
from office.feedback import identity, records
from office.feedback.cues import is_emergency
from office.feedback.identity import Contact
from office.feedback.rules import OPEN, Channel, Point, State, Step, check_state, with_check_digit
from office.feedback.tables import cases, photos, reporters, steps
from office.feedback.timing import Timing
from office.kit.derived_columns import blank, keys_of

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping, Table

    from hub.auth.keys import Key
    from office.kit.changes import Change

CITIZEN = By("citizen", "")  # the log keeps no reporter's address
KINDS = ("road", "power", "waste", "water", "land", "other")
MOST_PHOTOS, LONGEST_WORDS = 3, 2000
LONGEST_FROM_APPS = 4000  # as Open311 allows
SHORT_TRIES = 8  # then seven digits are crowded, and the code gets eight


class Report(Struct, frozen=True, kw_only=True):
    key: str  # random, made by the phone: sent again, it gives the same case
    kind: str = "other"
    channel: Channel = Channel.PHONE
    commune: int | None = None
    place: str = ""  # the commune's name
    village: str = ""
    at: Point | None = None
    said: str = ""
    landmark: str = ""
    contact: Contact = Contact()
    consents: bool | None = None
    language: str = "vi"
    photos: tuple[str, ...] = ()  # digests
    code: str = ""  # from a counter's block


def receive(c: Change, seal: Key, report: Report, timing: Timing | None = None) -> RowMapping:
    """Return the case of a report, a new one unless its key has come before."""
    if known := identity.reporter_by(c.connection, report.key):
        return records.read(c.connection, known["feedback"])
    today = records.today_of(c)
    due = (timing or Timing(c.connection)).due(today, report.kind).day
    lat, lon = report.at or (None, None)
    row = new_case(report.code or new_code(c.connection)) | {"lat": lat, "lon": lon}
    row |= {it: getattr(report, it) for it in ("kind", "channel", "commune", "place", "village")}
    row |= {"received_at": c.now, "received_on": today, "moved_on": today}
    row["urgent"] = is_emergency(report.said)  # a proposal, until the report is screened
    case = c.insert(cases, **row | keys_of(cases, row), first_due=due, due=due)
    told = {"step": Step.RECEIVED, "actor": c.by.actor}
    c.insert(steps, **blank(steps) | told, feedback=case, at=c.now)
    _add_reporter(c, seal, case, report, decides=True)
    return records.read(c.connection, case)


def join(c: Change, seal: Key, case: int, report: Report) -> RowMapping:
    """Add a person who has seen the same thing."""
    if known := identity.reporter_by(c.connection, report.key):
        return records.read(c.connection, known["feedback"])
    row = records.read(c.connection, case)
    check_state(row, *OPEN)
    _add_reporter(c, seal, case, report, decides=False)
    records.amend(c, case, people=row["people"] + 1)
    return records.read(c.connection, case)


def new_case(code: str) -> dict[str, object]:
    """Return the columns that are alike in every new case."""
    flags = dict.fromkeys(("public", "urgent", "extended", "proven"), False)
    begun = {"code": code, "state": State.RECEIVED, "last_step": Step.RECEIVED, "people": 1}
    return blank(cases) | flags | begun


def new_code(connection: Connection, counters: Table | None = None) -> str:
    """Codes are random: one does not tell the next. Those that begin with 9 are the counters'.

    For one of these, pass the table of the codes that counters hold.
    """
    first, span, tables = (1, 8, [cases]) if counters is None else (9, 1, [cases, counters])
    for tries in count():
        least = 10**5 if tries < SHORT_TRIES else 10**6
        code = with_check_digit(str(first * least + secrets.randbelow(span * least)))
        if not any(connection.scalar(select(it.c.code).filter_by(code=code)) for it in tables):
            break
    return code


def add_photos(c: Change, case: int, digests: tuple[str, ...], **more: object) -> None:
    for digest in digests:
        c.connection.execute(
            photos.insert(), {"feedback": case, "at": c.now, "file": digest} | more
        )


def typed(words: str, longest: int = LONGEST_WORDS) -> str:
    """PostgreSQL refuses NUL."""
    return words.replace("\0", "")[:longest]


def _add_reporter(c: Change, seal: Key, case: int, report: Report, *, decides: bool) -> None:
    row = blank(reporters) | {"feedback": case, "decides": decides, "at": c.now}
    row |= {"key": identity.digest_of(report.key), "contact": identity.sealed(seal, report.contact)}
    longest = LONGEST_FROM_APPS if report.channel is Channel.OPEN311 else LONGEST_WORDS
    row |= {"said": typed(report.said, longest), "landmark": typed(report.landmark)}
    row |= {"consents": report.consents, "language": report.language}
    c.connection.execute(reporters.insert(), row)
    add_photos(c, case, report.photos[:MOST_PHOTOS])
