"""What a request about personal data concerns: a submission, or one person's share of a report."""

from __future__ import annotations

import re
from collections import defaultdict
from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Row, select

from hub.clock import localtime
from hub.errors import UserError
from office.feedback import identity
from office.feedback.links import holder
from office.feedback.personal_data import erase_reporter
from office.feedback.rules import OPEN, code_in
from office.feedback.store import by_code
from office.feedback.tables import cases, reporters
from office.kit.registry import secrecy_slices
from office.submissions import store
from office.submissions.codes import submission_in
from office.submissions.retention import erase_content
from office.submissions.tables import submissions
from office.submissions.tracks import tracks

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import Connection, RowMapping

    from hub.settings import Settings
    from office.kit.changes import Change

SUBMISSION, REPORTER = "submission", "reporter"
_REPORT_LINK = re.compile(r"/feedback/([0-9]+)")


class Subject(Struct, frozen=True):
    """It holds nothing that a citizen typed, since that may be a denunciation."""

    kind: str
    id: int
    title: str  # a catalogue key
    sent_on: date
    is_open: bool

    @property
    def name(self) -> str:
        return name_of(self.kind, self.id)


def name_of(kind: str, id: int) -> str:
    return f"{kind}:{id}"


def load(connection: Connection, name: str) -> Subject | None:
    """Return None for an undone import's report, or for a track whose slice was withdrawn."""
    return load_all(connection, [name]).get(name)


def load_all(connection: Connection, names: Iterable[str]) -> dict[str, Subject]:
    """Return by name the subjects that still exist."""
    ids = defaultdict(list)
    for kind, _, id in (name.partition(":") for name in names):
        ids[kind].append(int(id))
    found = []
    if REPORTER in ids:
        query = select(reporters, cases.c.state).join_from(reporters, cases)
        rows = connection.execute(query.where(reporters.c.id.in_(ids[REPORTER]))).mappings()
        found += [_of_reporter(row, row["state"]) for row in rows]
    if SUBMISSION in ids:
        sent = connection.execute(select(submissions).where(submissions.c.id.in_(ids[SUBMISSION])))
        found += [_of_submission(row) for row in sent if row.track in tracks()]
    return {subject.name: subject for subject in found}


def find(connection: Connection, settings: Settings, typed: str, *, in_person: bool) -> Subject:
    """Return what a receipt's code or a report's link opens.

    A report's code is public, so it is enough only if a clerk has checked who asks.
    """
    linked = _REPORT_LINK.search(typed)
    code = code_in(linked[1] if linked else typed)
    case = by_code(connection, code) if code else None
    if case is None:
        subject = load(connection, name_of(SUBMISSION, submission_in(connection, settings, typed)))
        if subject is None:
            raise UserError("submissions.unknown_code")
        return subject
    reporter = holder(connection, identity.key_of(settings), case["id"], typed)
    if reporter is None and in_person:
        first = select(reporters).filter_by(feedback=case["id"], decides=True)
        reporter = connection.execute(first.order_by(reporters.c.id)).mappings().first()
    if reporter is None:
        raise UserError("submissions.needs_link")
    return _of_reporter(reporter, case["state"])


def erase(tx: Change, settings: Settings, subject: Subject) -> list[str]:
    """Erase it, and return the catalogue keys that say what was erased and what stays."""
    hooks = filter(None, (entry.erasing_sender for entry in secrecy_slices()))
    mentions = [key for masking in hooks for key in masking(tx, settings, subject.kind, subject.id)]
    if subject.kind == REPORTER:
        kept = erase_reporter(tx, subject.id)
        for hook in filter(None, (entry.reporter_erased for entry in secrecy_slices())):
            kept += hook(tx, settings, subject.id)
    else:
        row = store.get(tx.connection, subject.id)
        assert row is not None
        kept = list(tracks()[row.track].erase(tx, settings, subject.id))
        kept += erase_content(tx.connection, [subject.id], tx.now)
    return list(dict.fromkeys([*kept, *mentions, "submissions.kept_dates"]))


def _of_submission(row: Row[Any]) -> Subject:
    title = f"{tracks()[row.track].words}_title"
    return Subject(SUBMISSION, row.id, title, localtime(row.at).date(), row.closed_at is None)


def _of_reporter(reporter: RowMapping, state: str) -> Subject:
    sent_on = localtime(reporter["at"]).date()
    return Subject(REPORTER, reporter["id"], "submissions.report_title", sent_on, state in OPEN)
