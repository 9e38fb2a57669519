"""What an erasure request is about: a submission, or one person's share of a report."""

from __future__ import annotations

import re
from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import select

from hub.clock import localtime
from hub.meeting.base import UserError
from office.feedback import identity
from office.feedback import store as cases
from office.feedback.links import holder
from office.feedback.personal_data import erase_reporter
from office.feedback.rules import OPEN, code_in
from office.feedback.tables import reporters
from office.kit.registry import secrecy_slices
from office.submissions import store
from office.submissions.codes import submission_in
from office.submissions.retention import erase_content
from office.submissions.tracks import tracks

if TYPE_CHECKING:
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
    kind, _, id = name.partition(":")
    if kind == REPORTER:
        query = select(reporters).filter_by(id=int(id))
        reporter = connection.execute(query).mappings().first()
        return _of_reporter(connection, reporter) if reporter else None
    row = store.get(connection, int(id))
    if row is None or row.track not in tracks():
        return None
    title = f"{tracks()[row.track].words}_title"
    return Subject(kind, row.id, title, localtime(row.at).date(), row.closed_at is None)


def find(connection: Connection, settings: Settings, typed: str, *, in_person: bool) -> Subject:
    """Return what a receipt's code or a report's link opens.

    A report's code is public, so it is enough only if a clerk has checked who asks.
    """
    linked = _REPORT_LINK.search(typed)
    code = code_in(linked[1] if linked else typed)
    case = cases.by_code(connection, code) if code else None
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
    return _of_reporter(connection, reporter)


def erase(tx: Change, settings: Settings, subject: Subject) -> list[str]:
    """Erase it, and return the catalogue keys that explain what must stay."""
    if subject.kind == REPORTER:
        kept = erase_reporter(tx, subject.id)
        for hook in filter(None, (entry.reporter_erased for entry in secrecy_slices())):
            kept += hook(tx, settings, subject.id)
    else:
        row = store.get(tx.connection, subject.id)
        assert row is not None
        kept = list(tracks()[row.track].erase(tx, settings, subject.id))
        erase_content(tx.connection, [subject.id], tx.now)
    return list(dict.fromkeys([*kept, "submissions.kept_dates"]))


def _of_reporter(connection: Connection, reporter: RowMapping) -> Subject:
    is_open = cases.read(connection, reporter["feedback"])["state"] in OPEN
    sent_on = localtime(reporter["at"]).date()
    return Subject(REPORTER, reporter["id"], "submissions.report_title", sent_on, is_open)
