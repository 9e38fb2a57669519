"""Counts the KPI measures of each session in a job, so that no page has to replay a journal."""

import re
from collections import Counter
from datetime import timedelta
from typing import Any

from sqlalchemy import Connection, Engine, select

from db import journal
from db.engine import write
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.meeting.kinds import Form, ItemKind, RequestKind, Stage, VoteStage
from hub.meeting.sitting.terms import name_with_term
from hub.meeting.state.question_state import QuestionStage
from hub.record.shapes import Export
from hub.record.sketch import council_journals
from hub.settings import Settings
from office.casework.tasks.kpi.tables import CountedSession, sessions
from office.decisions.record.account import Account, to_local_time
from office.decisions.record.loader import strictly_open_account
from office.decisions.record.resolutions.decided import draft_decisions
from office.kit.database.live import read_live
from office.kit.database.records import fetch_all
from office.kit.jobs import Job, JobKind
from office.kit.tabular.words import normalize_text
from office.sessions.documents.access import secret_items_marker

Share = tuple[int, int]
DEBATES = (ItemKind.GROUP_DISCUSSION, ItemKind.PLENARY_DISCUSSION, ItemKind.QUESTIONING)
NO_DEBATE = (RequestKind.POINT_OF_ORDER, RequestKind.EXPLANATION)
MINUTE_MS = 60_000
_REGULAR = re.compile(r"thuong le|regular|(giua|cuoi) nam")
_ENDS = ("SittingClosed", "SessionClosed")


def count(job: Job) -> None:
    """Count each session again whose journal or state secrets have changed since the last count."""
    office, settings = job.office, job.settings
    with read_live(settings) as journals, office.connect() as connection:
        seen = {row.id: row for row in fetch_all(connection, CountedSession, select(sessions))}
        secrets = {
            meeting: secret_items_marker(connection, meeting)
            for meeting in council_journals(journals)
        }
        stale = [
            value
            for value in secrets
            if _has_news(journals, value, seen.get(value), secrets[value])
        ]
        heads = {value: journal.head(journals, value).number for value in stale}
    for done, (session, head) in enumerate(heads.items()):
        job.progress(done, len(heads))
        if values := _read(office, settings, session):
            with write(office) as connection:
                connection.execute(sessions.delete().filter_by(id=session))
                marks = {"id": session, "number": head, "secrets": secrets[session]}
                connection.execute(sessions.insert().values(marks | values))


def _has_news(
    journals: Connection, session: int, seen: CountedSession | None, secrets: str
) -> bool:
    """Return whether a session must be counted again.

    A replay takes seconds, so a running session is counted only when a sitting has ended.
    """
    if seen and seen.secrets != secrets:
        return True
    event = journal.event.c
    new = select(event.number).where(event.meeting == session)
    new = new.where(event.number > (seen.number if seen else 0))
    wanted = new if seen and seen.closed else new.where(event.name.in_(_ENDS))
    return journals.scalar(wanted.limit(1)) is not None


def _read(office: Engine, settings: Settings, session: int) -> dict[str, Any] | None:
    """Return a session's columns, or None if its record is not ready yet.

    A session whose record cannot be proven gets no counts.
    """
    try:
        account = strictly_open_account(settings, office, session)
    except UserError as refused:
        unfit = {"name": "", "day": None, "closed": False, "counts": None}
        return None if refused.reason == "record.in_a_moment" else unfit
    export = account.export
    rehearsed = export.mark in {
        text(language, "cli.export_mark_rehearsal") for language in LANGUAGES
    }
    began = min((sitting.opened_at for sitting in export.sittings if sitting.opened_at), default="")
    return {
        "name": name_with_term(export.session.name, export.session.term),
        "day": to_local_time(began).date() if began and not rehearsed else None,
        "closed": export.session.stage is Stage.CLOSED,
        "counts": counts_of(account),
    }


def counts_of(account: Account) -> dict[str, Share]:
    export = account.export
    sittings = [sitting for sitting in export.sittings if sitting.opened_at]
    delegates = account.delegates
    questions = [question for question in export.questions if question.asked]
    answered = [
        question
        for question in questions
        if question.answered or question.stage is QuestionStage.RECEIVED
    ]
    forms = {vote.form for vote in export.votes if vote.stage is VoteStage.DECLARED}
    drafts = draft_decisions(account)
    return {
        "discussion": _discussion(account),
        "evoting": _yes_or_no(export, bool(forms & {Form.NAMED, Form.SECRET}), owed=bool(forms)),
        "questioning": _questioning(export, asked=bool(questions)),
        "attendance": (
            sum(sitting.present for sitting in sittings),
            sum(sitting.total for sitting in sittings),
        ),
        "spoke": (len(delegates & {speech.person for speech in export.speeches}), len(delegates)),
        "answered": (len(answered), len(questions)),
        "adopted": (sum(draft.passed for draft in drafts), len(drafts)),
    }


def _discussion(account: Account) -> Share:
    """Return the minutes of debate and all minutes.

    An item that is a debate counts whole. Of another item, only the speeches in debate count.
    """
    spoken = Counter[str | None]()
    for speech in (entry for entry in account.export.speeches if entry.kind not in NO_DEBATE):
        spoken[speech.item] += speech.spoken_ms or 0
    used = [
        (item, item.used_ms or 0) for item in account.export.agenda if item.id not in account.secret
    ]
    debated = sum(ms if item.kind in DEBATES else min(ms, spoken[item.id]) for item, ms in used)
    return round(debated / MINUTE_MS), round(sum(ms for _, ms in used) / MINUTE_MS)


def _questioning(export: Export, *, asked: bool) -> Share:
    """Return the share for whether a regular session held questioning; `(0, 0)` for others."""
    if not _REGULAR.search(normalize_text(export.session.kind or export.session.name)):
        return 0, 0
    taken = any(item.kind is ItemKind.QUESTIONING and item.started_at for item in export.agenda)
    return _yes_or_no(export, asked or taken, owed=True)


def _yes_or_no(export: Export, done: bool, *, owed: bool) -> Share:
    """Return the share for something that a session does or fails to do.

    It has failed only if the thing was `owed` and the session is closed.
    """
    return int(done), int(done or (owed and export.session.stage is Stage.CLOSED))


COUNT = JobKind("kpi.counting", count)
WATCH = JobKind("kpi.watching", count, every=timedelta(minutes=10))
