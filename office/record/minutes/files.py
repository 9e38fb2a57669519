"""The minutes for those who take them elsewhere: the command line and the archive."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.clock import machine_time
from office.kit.files.content import read_kept
from office.official.files import MAKERS
from office.record.minutes import paper
from office.record.minutes.records import course_of, customs_of, minutes_of
from office.record.minutes.rules import lines_of
from office.record.minutes.word import hand_out
from office.record.reading import account_in

if TYPE_CHECKING:
    from sqlalchemy import Engine

    from hub.settings import Settings
    from office.record.account import Account
    from office.record.drafting import Line

NAME = "bien-ban"


def final_lines(settings: Settings, office: Engine, session: int, account: Account) -> list[Line]:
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
    if not papers or any(one.withheld for one in papers):
        return _draft(settings, office, account or account_in(settings, office, session))
    return {
        f"{name_of(one.subject)}.{kind}": read_kept(settings, getattr(one, kind))
        for one in papers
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
    made = paper.marked(minutes, paper.official_of(minutes, minutes.valid, recipients, now))
    made = paper.with_annexes(hand_out(office, account, made, now), account, language)
    return {f"{NAME}-du-thao.{kind}": make(made) for kind, make in MAKERS.items()}
