"""Counts each session's open record in a job, so that no page has to open a journal."""

from __future__ import annotations

import re
from collections import Counter
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db import journal
from db.engine import reading_engine, write
from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Refused
from hub.meeting.kinds import Form, ItemKind, RequestKind, Stage, VoteStage
from hub.meeting.state.question_state import QuestionStage
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.tables.words import plain
from office.ledger.following import secrets_of
from office.record.account import in_the_hall
from office.record.reading import strictly_open_account
from office.record.resolutions.decided import decided_in
from office.tasks.kpi.tables import sessions

if TYPE_CHECKING:
    from sqlalchemy import Connection, Engine, Row

    from hub.record.shapes import Export
    from hub.settings import Settings
    from hub.web.visit import Site
    from office.record.account import Account

Share = tuple[int, int]
DEBATES = (ItemKind.GROUP_DISCUSSION, ItemKind.PLENARY_DISCUSSION, ItemKind.QUESTIONING)
NO_DEBATE = (RequestKind.POINT_OF_ORDER, RequestKind.EXPLANATION)
MINUTE_MS = 60_000
_REGULAR = re.compile(r"thuong le|regular|(giua|cuoi) nam")
_ENDS = ("SittingClosed", "SessionClosed")


def count(job: Job) -> None:
    office, settings = job.office, job.settings
    live = reading_engine(settings.data_dir, settings.database_url)
    try:
        with live.connect() as journals, office.connect() as connection:
            seen = {row.id: row for row in connection.execute(select(sessions))}
            secrets = {it: secrets_of(connection, it) for it in journal.meetings(journals)}
            stale = [it for it in secrets if _has_news(journals, it, seen.get(it), secrets[it])]
            heads = {it: journal.head(journals, it).number for it in stale}
    finally:
        live.dispose()
    for done, (session, head) in enumerate(heads.items()):
        job.progress(done, len(heads))
        if values := _read(office, settings, session):
            with write(office) as connection:
                connection.execute(sessions.delete().filter_by(id=session))
                marks = {"id": session, "number": head, "secrets": secrets[session]}
                connection.execute(sessions.insert().values(marks | values))


def _has_news(journals: Connection, session: int, seen: Row[Any] | None, secrets: str) -> bool:
    """A replay takes seconds, so a running session is counted only when a sitting has ended."""
    if seen and seen.secrets != secrets:
        return True
    event = journal.event.c
    new = select(event.number).where(event.meeting == session)
    new = new.where(event.number > (seen.number if seen else 0))
    wanted = new if seen and seen.closed else new.where(event.name.in_(_ENDS))
    return journals.scalar(wanted.limit(1)) is not None


def _read(office: Engine, settings: Settings, session: int) -> dict[str, Any] | None:
    try:
        account = strictly_open_account(settings, office, session)
    except Refused as refused:
        unfit = {"name": "", "day": None, "closed": False, "counts": None}
        return None if refused.reason == "record.in_a_moment" else unfit
    export = account.export
    rehearsed = export.mark in {text(it, "cli.export_mark_rehearsal") for it in LANGUAGES}
    began = min((one.opened_at for one in export.sittings if one.opened_at), default="")
    return {
        "name": export.session.name,
        "day": in_the_hall(began).date() if began and not rehearsed else None,
        "closed": export.session.stage is Stage.CLOSED,
        "counts": counts_of(account),
    }


def counts_of(account: Account) -> dict[str, Share]:
    export = account.export
    held = [one for one in export.sittings if one.opened_at]
    delegates = {one.id for one in export.people if one.mandate}
    asked = [one for one in export.questions if one.asked]
    answered = [one for one in asked if one.answered or one.stage is QuestionStage.RECEIVED]
    forms = {one.form for one in export.votes if one.stage is VoteStage.DECLARED}
    drafts = decided_in(account)
    return {
        "discussion": _discussion(account),
        "evoting": _whether(export, bool(forms & {Form.NAMED, Form.SECRET}), owed=bool(forms)),
        "questioning": _questioning(export, asked=bool(asked)),
        "attendance": (sum(one.present for one in held), sum(one.total for one in held)),
        "spoke": (len(delegates & {one.person for one in export.speeches}), len(delegates)),
        "answered": (len(answered), len(asked)),
        "adopted": (sum(one.passed for one in drafts), len(drafts)),
    }


def _discussion(account: Account) -> Share:
    """Return minutes: all of an item that is a debate, and of another the speeches in debate."""
    spoken = Counter[str | None]()
    for speech in (one for one in account.export.speeches if one.kind not in NO_DEBATE):
        spoken[speech.item] += speech.spoken_ms or 0
    used = [(it, it.used_ms or 0) for it in account.export.agenda if it.id not in account.secret]
    debated = sum(ms if it.kind in DEBATES else min(ms, spoken[it.id]) for it, ms in used)
    return round(debated / MINUTE_MS), round(sum(ms for _, ms in used) / MINUTE_MS)


def _questioning(export: Export, *, asked: bool) -> Share:
    if not _REGULAR.search(plain(export.session.kind or export.session.name)):
        return 0, 0
    taken = any(it.kind is ItemKind.QUESTIONING and it.started_at for it in export.agenda)
    return _whether(export, asked or taken, owed=True)


def _whether(export: Export, done: bool, *, owed: bool) -> Share:
    """A session that is still running has not failed to do anything."""
    return int(done), int(done or (owed and export.session.stage is Stage.CLOSED))


def count_demo(site: Site) -> None:
    with write(site.office) as connection:
        enqueue(connection, COUNT)


COUNT = JobKind("kpi.counting", count)
WATCH = JobKind("kpi.watching", count, every=timedelta(minutes=10))
