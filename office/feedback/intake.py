"""Takes a report in, by whichever way it came. The caller has checked it and stored its photos."""

from __future__ import annotations

import secrets
from functools import cache, partial
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import bindparam, select

from hub.auth.audit import ActingUser
from office.feedback import identity, store
from office.feedback.cues import is_emergency
from office.feedback.deadlines import Timing
from office.feedback.identity import Contact
from office.feedback.rules import OPEN, Channel, State, Step, check_state, with_check_digit
from office.feedback.tables import cases, photos, reporters, steps
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.fingerprints import digest_of
from office.maps.shapes import Point

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping, Table

    from hub.auth.keys import Key
    from office.kit.changes import Change

CITIZEN = ActingUser("citizen", "")  # the log keeps no reporter's address
KINDS = ("road", "power", "waste", "water", "land", "other")
MOST_PHOTOS, LONGEST_WORDS = 3, 2000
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
    sender: int | None = None  # in place of `contact`: the writer that a submission refers to
    consents: bool | None = None
    language: str = "vi"
    photos: tuple[str, ...] = ()  # digests
    code: str = ""  # from a counter's block


def receive(tx: Change, seal: Key, report: Report, timing: Timing | None = None) -> RowMapping:
    """Return the case of a report, a new one unless its key has come before."""
    return receive_all(tx, seal, [report], timing)[0]


def receive_all(
    tx: Change, seal: Key, reports: Sequence[Report], timing: Timing | None = None
) -> list[RowMapping]:
    """Return the case of each report. Many take no more statements than one."""
    keys = [digest_of(entry.key) for entry in reports]
    existing = tx.connection.execute(_BY_KEYS, {"keys": keys}).all()
    result = {key: store.read(tx.connection, case) for key, case in existing}
    new: dict[str, Report] = {}
    for key, report in zip(keys, reports, strict=True):
        if key not in result:
            new.setdefault(key, report)
    if new:
        rows = _open_cases(tx, list(new.values()), timing or Timing(tx.connection))
        result |= zip(new, rows, strict=True)
        _add_reporters(
            tx, seal, [(result[key]["id"], entry) for key, entry in new.items()], decides=True
        )
    return [result[key] for key in keys]


def _open_cases(tx: Change, reports: list[Report], timing: Timing) -> list[RowMapping]:
    drawn = new_codes(tx.connection, sum(not report.code for report in reports))
    codes, today = [report.code or drawn.pop() for report in reports], store.today_of(tx)
    came = {"received_at": tx.now, "received_on": today, "moved_on": today}
    rows = [_case_of(report, code) | came for report, code in zip(reports, codes, strict=True)]
    due = cache(partial(timing.due, today))
    for row in rows:
        row["first_due"] = row["due"] = due(row["kind"], urgent=row["urgent"]).day
    result = {entry["code"]: entry for entry in tx.insert_all(cases, rows)}
    payload = empty_text_values(steps) | {"step": Step.RECEIVED, "actor": tx.by.actor, "at": tx.now}
    tx.insert_all(steps, [payload | {"feedback": entry["id"]} for entry in result.values()])
    return [result[code] for code in codes]


def _case_of(report: Report, code: str) -> dict[str, object]:
    lat, lon = report.at or (None, None)
    row = new_case(code) | {"lat": lat, "lon": lon}
    row |= {
        value: getattr(report, value)
        for value in ("kind", "channel", "commune", "place", "village")
    }
    row["urgent"] = is_emergency(report.said)  # a proposal, until the report is screened
    return row | derived_values(cases, row)


def join(tx: Change, seal: Key, case: int, report: Report) -> RowMapping:
    """Add a person who has seen the same thing."""
    if existing := identity.reporter_by(tx.connection, report.key):
        return store.read(tx.connection, existing["feedback"])
    row = store.read(tx.connection, case)
    check_state(row, *OPEN)
    _add_reporters(tx, seal, [(case, report)], decides=False)
    store.amend(tx, case, people=row["people"] + 1)
    return store.read(tx.connection, case)


def new_case(code: str) -> dict[str, object]:
    """Return the columns that are alike in every new case."""
    flags = dict.fromkeys(("public", "public_place", "urgent", "extended", "proven"), False)
    begun = {"code": code, "state": State.RECEIVED, "last_step": Step.RECEIVED, "people": 1}
    return empty_text_values(cases) | flags | begun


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
        drawn = {with_check_digit(str(number)) for number in numbers}
        for table in tables:
            drawn -= set(connection.scalars(select(table.c.code).where(table.c.code.in_(drawn))))
        free, tries = free | drawn, tries + 1
    return list(free)


def add_photos(tx: Change, case: int, digests: tuple[str, ...], **more: object) -> None:
    for digest in digests:
        tx.connection.execute(
            photos.insert(), {"feedback": case, "at": tx.now, "file": digest} | more
        )


def clean_input(words: str) -> str:
    """PostgreSQL refuses NUL."""
    return words.replace("\0", "")


def _add_reporters(
    tx: Change, seal: Key, whose: list[tuple[int, Report]], *, decides: bool
) -> None:
    came = [({"feedback": case, "at": tx.now}, report) for case, report in whose]
    rows = [_reporter_of(seal, report) | entry | {"decides": decides} for entry, report in came]
    tx.connection.execute(reporters.insert(), rows)
    if sent := [
        entry | {"file": file} for entry, report in came for file in report.photos[:MOST_PHOTOS]
    ]:
        tx.connection.execute(photos.insert(), sent)


def _reporter_of(seal: Key, report: Report) -> dict[str, object]:
    row = empty_text_values(reporters) | {"consents": report.consents, "language": report.language}
    row |= {"key": digest_of(report.key), "contact": identity.sealed(seal, report.contact)}
    return row | {
        "sender": report.sender,
        "said": clean_input(report.said),
        "landmark": clean_input(report.landmark),
    }
