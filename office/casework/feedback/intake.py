"""Stores an incoming report from any channel. The caller has checked it and stored its photos."""

import secrets
from collections.abc import Sequence
from functools import cache, partial

from msgspec import Struct
from sqlalchemy import Connection, Table, bindparam, select

from hub.auth.audit import ActingUser
from hub.auth.keys import Key
from office.casework.feedback import alarms, identity, store
from office.casework.feedback.cues import is_emergency
from office.casework.feedback.deadlines import CaseDeadlines
from office.casework.feedback.identity import Contact
from office.casework.feedback.rules import OPEN, Channel, State, Step, check_state, with_check_digit
from office.casework.feedback.tables import FeedbackCase, cases, photos, reporters, steps
from office.council.maps.shapes import Point
from office.kit.changes import Change
from office.kit.database.rows import Values
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.fingerprints import digest_of

CITIZEN = ActingUser("citizen", "")  # the log keeps no reporter's address
KINDS = ("road", "power", "waste", "water", "land", "other")
MOST_PHOTOS, LONGEST_WORDS = 3, 2000
SHORT_TRIES = 8  # then seven digits are crowded, and the code gets eight
_BY_KEYS = select(reporters.c.key, reporters.c.feedback).where(
    reporters.c.key.in_(bindparam("keys", expanding=True))
)


class Report(Struct, frozen=True, kw_only=True):
    """A report as it arrives, before it is stored."""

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


def receive(
    tx: Change, seal: Key, report: Report, timing: CaseDeadlines | None = None
) -> FeedbackCase:
    """Store a report and return its case. A report whose key is known gets its earlier case."""
    return receive_all(tx, seal, [report], timing)[0]


def receive_all(
    tx: Change, seal: Key, reports: Sequence[Report], timing: CaseDeadlines | None = None
) -> list[FeedbackCase]:
    """Store reports as `receive` does, with no more statements than one report takes."""
    keys = [digest_of(entry.key) for entry in reports]
    existing = tx.connection.execute(_BY_KEYS, {"keys": keys}).all()
    by_key = {key: store.get_case(tx.connection, case) for key, case in existing}
    new: dict[str, Report] = {}
    for key, report in zip(keys, reports, strict=True):
        if key not in by_key:
            new.setdefault(key, report)
    if new:
        opened = _open_cases(tx, list(new.values()), timing or CaseDeadlines(tx.connection))
        by_key |= zip(new, opened, strict=True)
        _add_reporters(
            tx, seal, [(by_key[key].id, entry) for key, entry in new.items()], decides=True
        )
    return [by_key[key] for key in keys]


def _open_cases(tx: Change, reports: list[Report], timing: CaseDeadlines) -> list[FeedbackCase]:
    """Insert a case and its first step for each report, and return the cases in that order."""
    drawn = new_codes(tx.connection, sum(not report.code for report in reports))
    codes, today = [report.code or drawn.pop() for report in reports], store.today_of(tx)
    arrival = {"received_at": tx.now, "received_on": today, "moved_on": today}
    rows = [
        _case_values(report, code) | arrival for report, code in zip(reports, codes, strict=True)
    ]
    due = cache(partial(timing.due, today))
    for row in rows:
        row["first_due"] = row["due"] = due(row["kind"], urgent=row["urgent"]).day
    opened = {row["code"]: FeedbackCase.from_mapping(row) for row in tx.insert_all(cases, rows)}
    payload = empty_text_values(steps) | {"step": Step.RECEIVED, "actor": tx.by.actor, "at": tx.now}
    tx.insert_all(steps, [payload | {"feedback": case.id} for case in opened.values()])
    return [opened[code] for code in codes]


def _case_values(report: Report, code: str) -> dict[str, object]:
    lat, lon = report.at or (None, None)
    row = new_case(code) | {"lat": lat, "lon": lon}
    row |= {
        name: getattr(report, name) for name in ("kind", "channel", "commune", "place", "village")
    }
    row["urgent"] = is_emergency(report.said)  # a proposal, until the report is screened
    return row | derived_values(cases, row)


def join(tx: Change, seal: Key, case_id: int, report: Report) -> FeedbackCase:
    """Add another person's report of the same problem to an open case, and return the case."""
    if existing := identity.find_reporter_by_key(tx.connection, report.key):
        return store.get_case(tx.connection, existing.feedback)
    case = store.get_case(tx.connection, case_id)
    check_state(case, *OPEN)
    _add_reporters(tx, seal, [(case_id, report)], decides=False)
    store.amend(tx, case_id, people=case.people + 1)
    alarms.heed(tx, case_id, report.said)
    return store.get_case(tx.connection, case_id)


def new_case(code: str) -> dict[str, object]:
    flags = dict.fromkeys(("public", "public_place", "urgent", "extended", "proven"), False)
    initial = {"code": code, "state": State.RECEIVED, "last_step": Step.RECEIVED, "people": 1}
    return empty_text_values(cases) | flags | initial


def new_code(connection: Connection, counters: Table | None = None) -> str:
    return new_codes(connection, 1, counters)[0]


def new_codes(connection: Connection, count: int, counters: Table | None = None) -> list[str]:
    """Return unused look-up codes. They are random, so that none reveals the next.

    Codes that begin with 9 are reserved for counters. To draw those, pass the table of the codes
    that counters hold.
    """
    first, span, tables = (1, 8, [cases]) if counters is None else (9, 1, [cases, counters])
    free, tries = set[str](), 0
    while missing := count - len(free):
        least = 10**5 if tries < SHORT_TRIES else 10**6
        numbers = (first * least + secrets.randbelow(span * least) for _ in range(missing))
        drawn = {with_check_digit(str(number)) for number in numbers}
        for table in tables:
            drawn -= set(connection.scalars(select(table.c.code).where(table.c.code.in_(drawn))))
        free, tries = free | drawn, tries + 1
    return list(free)


def add_photos(
    tx: Change,
    case_id: int,
    digests: tuple[str, ...],
    *,
    answer: int | None = None,
    metres: int | None = None,
    covered: str | None = None,
) -> None:
    """Attach stored files to a case as photos. Without an `answer`, they are a reporter's."""
    insert = photos.insert().values(
        feedback=case_id, at=tx.now, answer=answer, metres=metres, covered=covered
    )
    for digest in digests:
        tx.connection.execute(insert.values(file=digest))


def clean_input(words: str) -> str:
    """Remove NUL characters, which PostgreSQL refuses."""
    return words.replace("\0", "")


def _add_reporters(
    tx: Change, seal: Key, reports: list[tuple[int, Report]], *, decides: bool
) -> None:
    """Store the reporter and the photos of each report, which is paired with its case's id."""
    reporter_rows, photo_rows = [], []
    for case_id, report in reports:
        common: Values = {"feedback": case_id, "at": tx.now}
        reporter_rows.append(_reporter_values(seal, report) | common | {"decides": decides})
        photo_rows += [common | {"file": file} for file in report.photos[:MOST_PHOTOS]]
    tx.connection.execute(reporters.insert(), reporter_rows)
    if photo_rows:
        tx.connection.execute(photos.insert(), photo_rows)


def _reporter_values(seal: Key, report: Report) -> dict[str, object]:
    row = empty_text_values(reporters) | {"consents": report.consents, "language": report.language}
    row |= {"key": digest_of(report.key), "contact": identity.seal_contact(seal, report.contact)}
    return row | {
        "sender": report.sender,
        "said": clean_input(report.said),
        "landmark": clean_input(report.landmark),
    }
