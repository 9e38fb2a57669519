"""Takes a report in, by whichever way it came. The caller has checked it and stored its photos."""

from __future__ import annotations

import secrets
from functools import cache, partial
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import bindparam, select

from hub.auth.audit import By
from office.feedback import identity, records
from office.feedback.cues import is_emergency
from office.feedback.identity import Contact
from office.feedback.rules import OPEN, Channel, Point, State, Step, check_state, with_check_digit
from office.feedback.tables import cases, photos, reporters, steps
from office.feedback.timing import Timing
from office.kit.derived_columns import blank, keys_of

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping, Table

    from hub.auth.keys import Key
    from office.kit.changes import Change

CITIZEN = By("citizen", "")  # the log keeps no reporter's address
KINDS = ("road", "power", "waste", "water", "land", "other")
MOST_PHOTOS, LONGEST_WORDS = 3, 2000
LONGEST_FROM_APPS = 4000  # as Open311 allows
SHORT_TRIES = 8  # then seven digits are crowded, and the code gets eight
_BY_KEYS = select(reporters.c.key, reporters.c.feedback).where(
    reporters.c.key.in_(bindparam("keys", expanding=True))
)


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
    return receive_all(c, seal, [report], timing)[0]


def receive_all(
    c: Change, seal: Key, reports: Sequence[Report], timing: Timing | None = None
) -> list[RowMapping]:
    """Return the case of each report. Many take no more statements than one."""
    keys = [identity.digest_of(it.key) for it in reports]
    known = c.connection.execute(_BY_KEYS, {"keys": keys}).all()
    found = {key: records.read(c.connection, case) for key, case in known}
    new: dict[str, Report] = {}
    for key, report in zip(keys, reports, strict=True):
        if key not in found:
            new.setdefault(key, report)
    if new:
        made = _open_cases(c, list(new.values()), timing or Timing(c.connection))
        found |= zip(new, made, strict=True)
        _add_reporters(c, seal, [(found[key]["id"], it) for key, it in new.items()], decides=True)
    return [found[key] for key in keys]


def _open_cases(c: Change, reports: list[Report], timing: Timing) -> list[RowMapping]:
    drawn = new_codes(c.connection, sum(not it.code for it in reports))
    codes, today = [it.code or drawn.pop() for it in reports], records.today_of(c)
    came = {"received_at": c.now, "received_on": today, "moved_on": today}
    rows = [_case_of(it, code) | came for it, code in zip(reports, codes, strict=True)]
    due = cache(partial(timing.due, today))
    for row in rows:
        row["first_due"] = row["due"] = due(row["kind"], urgent=row["urgent"]).day
    made = {it["code"]: it for it in c.insert_all(cases, rows)}
    told = blank(steps) | {"step": Step.RECEIVED, "actor": c.by.actor, "at": c.now}
    c.insert_all(steps, [told | {"feedback": it["id"]} for it in made.values()])
    return [made[code] for code in codes]


def _case_of(report: Report, code: str) -> dict[str, object]:
    lat, lon = report.at or (None, None)
    row = new_case(code) | {"lat": lat, "lon": lon}
    row |= {it: getattr(report, it) for it in ("kind", "channel", "commune", "place", "village")}
    row["urgent"] = is_emergency(report.said)  # a proposal, until the report is screened
    return row | keys_of(cases, row)


def join(c: Change, seal: Key, case: int, report: Report) -> RowMapping:
    """Add a person who has seen the same thing."""
    if known := identity.reporter_by(c.connection, report.key):
        return records.read(c.connection, known["feedback"])
    row = records.read(c.connection, case)
    check_state(row, *OPEN)
    _add_reporters(c, seal, [(case, report)], decides=False)
    records.amend(c, case, people=row["people"] + 1)
    return records.read(c.connection, case)


def new_case(code: str) -> dict[str, object]:
    """Return the columns that are alike in every new case."""
    flags = dict.fromkeys(("public", "public_place", "urgent", "extended", "proven"), False)
    begun = {"code": code, "state": State.RECEIVED, "last_step": Step.RECEIVED, "people": 1}
    return blank(cases) | flags | begun


def new_code(connection: Connection, counters: Table | None = None) -> str:
    return new_codes(connection, 1, counters)[0]


def new_codes(connection: Connection, many: int, counters: Table | None = None) -> list[str]:
    """Codes are random: one does not tell the next. Those that begin with 9 are the counters'.

    For these, pass the table of the codes that counters hold.
    """
    first, span, tables = (1, 8, [cases]) if counters is None else (9, 1, [cases, counters])
    free, tries = set[str](), 0
    while missing := many - len(free):
        least = 10**5 if tries < SHORT_TRIES else 10**6
        numbers = (first * least + secrets.randbelow(span * least) for _ in range(missing))
        drawn = {with_check_digit(str(it)) for it in numbers}
        for table in tables:
            drawn -= set(connection.scalars(select(table.c.code).where(table.c.code.in_(drawn))))
        free, tries = free | drawn, tries + 1
    return list(free)


def add_photos(c: Change, case: int, digests: tuple[str, ...], **more: object) -> None:
    for digest in digests:
        c.connection.execute(
            photos.insert(), {"feedback": case, "at": c.now, "file": digest} | more
        )


def typed(words: str, longest: int = LONGEST_WORDS) -> str:
    """PostgreSQL refuses NUL."""
    return words.replace("\0", "")[:longest]


def _add_reporters(c: Change, seal: Key, whose: list[tuple[int, Report]], *, decides: bool) -> None:
    came = [({"feedback": case, "at": c.now}, report) for case, report in whose]
    rows = [_reporter_of(seal, report) | it | {"decides": decides} for it, report in came]
    c.connection.execute(reporters.insert(), rows)
    if sent := [it | {"file": file} for it, report in came for file in report.photos[:MOST_PHOTOS]]:
        c.connection.execute(photos.insert(), sent)


def _reporter_of(seal: Key, report: Report) -> dict[str, object]:
    row = blank(reporters) | {"consents": report.consents, "language": report.language}
    row |= {"key": identity.digest_of(report.key), "contact": identity.sealed(seal, report.contact)}
    longest = LONGEST_FROM_APPS if report.channel is Channel.OPEN311 else LONGEST_WORDS
    return row | {"said": typed(report.said, longest), "landmark": typed(report.landmark)}
