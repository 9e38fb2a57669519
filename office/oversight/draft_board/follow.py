"""Keeps each draft's tasks and dossier in step with its session. Every step is safe to repeat."""

from datetime import timedelta

from sqlalchemy import Connection, select

from db.summaries import read_outline_rows
from hub.clock import localtime
from hub.meeting.kinds import Stage
from hub.meeting.sitting.outline import Outline, outline_of
from hub.record.sketch import sketch_in
from office.casework.tasks import reports
from office.casework.tasks.operations import reopen
from office.casework.tasks.requests import withdraw_requests
from office.casework.tasks.rules import Status
from office.council.deadlines.rules import Due
from office.decisions.record.life.rules import DraftState
from office.decisions.record.life.tables import drafts
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.tables import State, jobs
from office.kit.rights.bodies import Body
from office.oversight.draft_board import operations
from office.oversight.draft_board.filing import copy_dossier, file_accepted
from office.oversight.draft_board.queries import (
    IS_OPEN,
    BoardDraft,
    body_named,
    get_draft,
    load_drafts,
    load_dues,
)
from office.oversight.draft_board.rules import LIMITS, Duty
from office.oversight.draft_board.titles import title_by_headings
from office.papers.paperwork.drafts import say
from office.sessions.documents.pipeline.erasure import HUB


def follow_session(tx: Change, session: int, outline: Outline) -> None:
    dues = load_dues(tx.connection, outline)
    for draft in load_drafts(tx.connection, IS_OPEN & (drafts.c.session == session)):
        if outline.deleted:
            operations.move(tx, draft, None, "", say("draft_board.why_deleted"))
            continue
        if draft.row.item:
            _follow_draft(tx, draft, dues)
        if outline.session.stage is Stage.CLOSED:
            _end(tx, draft)


def _end(tx: Change, draft: BoardDraft) -> None:
    """Mark a draft as ended and withdraw its tasks, because its session has closed.

    One that never reached the agenda is only taken out of the session, to wait for the next.
    """
    reason = say("draft_board.why_closed")
    if draft.row.item:
        withdraw_requests(tx, [draft.key(duty) for duty in Duty], reason)
        tx.update(drafts, draft.row.id, state=DraftState.ENDED)
    else:
        operations.move(tx, draft, None, "", reason)


def _follow_draft(tx: Change, draft: BoardDraft, dues: dict[Duty, Due]) -> None:
    if draft.row.former_item:
        copy_dossier(tx, draft.row)
        draft = get_draft(tx.connection, draft.row.id)
    if file_accepted(tx, draft):
        draft = get_draft(tx.connection, draft.row.id)
    row = draft.row
    title_by_headings(tx, row)
    for duty, due in dues.items():
        _follow_deadline(tx, draft, duty, due)
    for duty in LIMITS:
        _follow_dossier(tx, draft, duty)
    filed = {owed.version.id for owed in draft.owed.values() if owed.version}
    if not filed.issubset(row.seen_versions):
        tx.update(drafts, row.id, seen_versions=sorted(filed.union(row.seen_versions)))
    if row.to_ask and dues:
        tx.update(drafts, row.id, to_ask=False)


def _follow_deadline(tx: Change, draft: BoardDraft, duty: Duty, due: Due) -> None:
    """Give a duty's task, or update its deadline.

    No task is due before the day on which it was given. An open task keeps its lead, which may have
    been changed on its own page.
    """
    row, owed = draft.row, draft.owed[duty]
    if owed.request and owed.is_open:
        task = owed.request.task
        lead, given_on = Body(task.body, task.unit), task.given_on
    elif row.to_ask and not owed.is_done:
        lead = body_named(tx.connection, row.submitter if duty is Duty.FILE else row.committee)
        given_on = localtime(tx.now).date()
    else:
        return
    operations.ask(tx, draft, duty, lead, max(due.day, given_on))


def _follow_dossier(tx: Change, draft: BoardDraft, duty: Duty) -> None:
    """Complete a task whose document reached the dossier another way.

    Reopen it if that document is gone again.
    """
    request, version = draft.owed[duty]
    if request is None:
        return
    task = request.task
    if request.is_open and version and version.id not in draft.row.seen_versions:
        report = reports.draft(
            tx,
            task.id,
            Body(task.body, task.unit),
            on_paper=True,
            owner=HUB.actor,
            claim=Status.DONE,
            text=say("draft_board.found_in_dossier"),
            notation=version.document_number,
            day=localtime(version.added_at).date(),
        )
        reports.send(tx, report, as_it_is=True)
        reports.judge(tx, report, accepted=True)
    elif request.is_done and not version and request.report and request.report.owner == HUB.actor:
        reopen(tx, task.id, say("draft_board.why_gone"))


def follow_soon(connection: Connection) -> None:
    """Queue the job that follows all open drafts, unless it waits already or there is none."""
    waiting = select(jobs.c.id).filter_by(kind=FOLLOW.name, state=State.WAITING)
    has_drafts = connection.scalar(select(drafts.c.id).where(IS_OPEN).limit(1))
    if has_drafts and not connection.scalar(waiting.limit(1)):
        enqueue(connection, FOLLOW)


def _follow(job: Job) -> None:
    query = select(drafts.c.session).where(IS_OPEN, drafts.c.session.is_not(None)).distinct()
    with job.office.connect() as connection:
        sessions = connection.scalars(query).all()
    if not sessions:
        return
    with read_live(job.settings) as journals:
        meetings = {
            session: sketch_in(read_outline_rows(journals, session)) for session in sessions
        }
    for session, meeting in meetings.items():
        if meeting is not None:
            with change(job.office, HUB, job.now) as tx:
                follow_session(tx, session, outline_of(meeting))


FOLLOW = JobKind("draft_board.following", _follow, quiet=True)
# No change of the office announces that a session has moved, closed or been deleted.
WATCH = JobKind("draft_board.watching", _follow, every=timedelta(minutes=1), module="tasks")
