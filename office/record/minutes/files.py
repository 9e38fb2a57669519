"""The minutes for those who take them elsewhere: the command line and the archive."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.clock import machine_time
from office.kit.files.content import read_stored_file
from office.official.files import MAKERS
from office.record.loader import account_in
from office.record.minutes import paper
from office.record.minutes.handouts import record_export
from office.record.minutes.queries import course_of, customs_of, minutes_of
from office.record.minutes.rules import lines_of

if TYPE_CHECKING:
    from sqlalchemy import Engine

    from hub.settings import Settings
    from office.record.account import Account
    from office.record.drafting import DraftLine

NAME = "bien-ban"


def final_lines(
    settings: Settings, office: Engine, session: int, account: Account
) -> list[DraftLine]:
    """Return the lines with the changes made by hand, and with the corrections that are issued."""
    with office.connect() as connection:
        return lines_of(minutes_of(connection, account, settings.language).valid)


def minutes_files(
    settings: Settings, office: Engine, session: int, account: Account | None = None
) -> dict[str, bytes]:
    """Return the submitted minutes and their issued corrections, or else a marked draft.

    Not for a hub's own process. `account` saves reading the open part again.
    """
    with office.connect() as connection:
        course = course_of(connection, session)
    papers = course.issued or course.standing
    if not papers or any(row.withheld for row in papers):
        return _draft(settings, office, account or account_in(settings, office, session))
    return {
        f"{name_of(row.subject)}.{kind}": read_stored_file(settings, getattr(row, kind))
        for row in papers
        for kind in MAKERS
    }


def name_of(subject: str) -> str:
    _, _, correction = subject.partition(":correction:")
    return f"{NAME}-dinh-chinh-{correction}" if correction else NAME


def _draft(settings: Settings, office: Engine, account: Account) -> dict[str, bytes]:
    language, now = settings.language, machine_time()
    with office.connect() as connection:
        minutes = minutes_of(connection, account, language)
        recipients = customs_of(connection, language).recipients
    official = paper.add_page_mark(
        minutes, paper.official_of(minutes, minutes.valid, recipients, now)
    )
    official = paper.with_annexes(record_export(office, account, official, now), account, language)
    return {f"{NAME}-du-thao.{kind}": make(official) for kind, make in MAKERS.items()}
