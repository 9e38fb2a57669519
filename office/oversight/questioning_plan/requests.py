"""The committees' opinions and the respondents' reports, as tasks that follow the session.

The committees comment on the topics, and the respondents report on them. A request is the task that
asks one body (its lead) for that; the task's subject holds its `RequestKey`.
"""

from collections.abc import Iterable
from datetime import timedelta
from typing import NamedTuple, Self

from msgspec.structs import replace
from sqlalchemy import Connection, select

from db import journal
from db.summaries import read_summaries
from hub.clock import localtime
from hub.errors import UserError
from hub.record.sketch import sketch_in
from office.casework.petitions.directory import Directory
from office.casework.tasks.doing.evidence import evidence_of
from office.casework.tasks.operations import NewTask
from office.casework.tasks.requests import (
    PREFIX,
    Request,
    accepted_reports,
    load_requests,
    request_origin,
    request_work,
    withdraw_requests,
)
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import tasks
from office.decisions.opinions.rules import Stage
from office.decisions.opinions.tables import forms
from office.decisions.record.resolutions.store import HUB
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.kit.jobs import Job, JobKind
from office.kit.rights.bodies import Body
from office.oversight.questioning_plan.papers import paper_subject
from office.oversight.questioning_plan.rules import Step
from office.oversight.questioning_plan.store import (
    get_plan,
    save_plan,
    standing_form,
    units_of_kind,
)
from office.oversight.questioning_plan.tables import plans
from office.oversight.questioning_plan.topics import Topics, say
from office.papers.outgoing.operations import State as PaperState
from office.papers.paperwork.store import last_editions
from office.sessions.documents.operations import Facts, add_document
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import documents, paper_items, renditions, versions

ASKING = (Step.CONSULT, Step.REPORTS)

REPORTS = f"topics:{Step.REPORTS}:"  # begins the key of each respondent's report


class RequestKey(NamedTuple):
    """Names the task by which one step of a session asks one body: `topics:reports:4:p12`."""

    session: int
    step: Step
    who: str  # the id of a committee's unit, or of a respondent

    @classmethod
    def parse(cls, text: str) -> Self:
        _, step, session, who = text.split(":", 3)
        return cls(int(session), Step(step), who)


def request_key(session: int, step: Step, who: str) -> str:
    return f"topics:{step}:{session}:{who}"


def requests_of(connection: Connection, session: int, step: Step) -> dict[str, Request]:
    start = request_key(session, step, "")
    of_step = select(tasks.c.subject).where(tasks.c.subject.startswith(PREFIX + start))
    keys = {subject.removeprefix(PREFIX) for subject in connection.scalars(of_step)}
    found = load_requests(connection, keys)
    return {key.removeprefix(start): request for key, request in found.items()}


def ask_committees(tx: Change, topics: Topics) -> None:
    committees = units_of_kind(tx.connection, "committee", localtime(tx.now).date())
    if not committees:
        raise UserError("questioning_plan.no_committees")
    _ask(tx, topics, Step.CONSULT, {str(id): Body(name, id) for id, name in committees.items()})


def ask_respondents(tx: Change, topics: Topics) -> None:
    directory, holders = Directory(tx.connection), topics.meeting.questioning.office_holders
    leads = {person: Body(**directory.body(holders[person].body)) for person in topics.respondents}
    _ask(tx, topics, Step.REPORTS, leads)


def _ask(tx: Change, topics: Topics, step: Step, leads: dict[str, Body]) -> None:
    """Create a step's task for each of these bodies that has no open one."""
    if not topics.groups:
        raise UserError("questioning_plan.no_topics")
    earlier = requests_of(tx.connection, topics.session, step)
    for who, lead in leads.items():
        if not (who in earlier and earlier[who].is_open):
            _request(tx, topics, step, who, lead, None)
    _store_dossiers(tx, topics)


def _request(
    tx: Change, topics: Topics, step: Step, who: str, lead: Body, earlier: Request | None
) -> None:
    """Create the task that asks one body, or update the `earlier` one."""
    paper = None
    if step is Step.CONSULT:
        groups, due = topics.groups, topics.day_before(Step.CHOOSE)
        title = say("task_opinion", session=topics.name)
    else:
        groups, due = topics.respondents[who], topics.require_due(step).day
        title = say("task_report", office=topics.office_of(who), session=topics.name)
        subject = paper_subject(step, topics.session)
        edition = last_editions(tx.connection, [subject]).get(subject)
        paper = edition.id if edition and edition.state == PaperState.ISSUED else None
    origin = request_origin(
        request_key(topics.session, step, who),
        say("task_source", session=topics.name),
        topics.path,
        "\n".join(map(topics.describe, groups)),
    )
    # A body that is asked late is not overdue from the start.
    due = max(due, earlier.task.given_on if earlier else localtime(tx.now).date())
    new = NewTask(title=title, lead=lead, due=due, due_basis=say(f"basis_{step}"))
    request_work(tx, replace(origin, session=topics.session), new, paper=paper)


def _store_dossiers(tx: Change, topics: Topics) -> None:
    """Store under which item each respondent's report is to be filed.

    It is stored ahead, because the session's journal is not at hand when a report is accepted.
    """
    first = next((item.id for item in topics.items), "")
    dossiers = {person: groups[0].item or first for person, groups in topics.respondents.items()}
    save_plan(tx, topics.session, dossiers=dossiers)


def update_requests(tx: Change, topics: Topics) -> None:
    """Bring the open tasks up to date. Each keeps its lead, which may have been merged."""
    for step in ASKING if topics.opening else ():
        for who, request in requests_of(tx.connection, topics.session, step).items():
            if step is Step.REPORTS and who not in topics.respondents:
                withdraw_requests(tx, [request_key(topics.session, step, who)], say("why_dropped"))
            elif request.is_open:
                _request(tx, topics, step, who, Body(request.task.body, request.task.unit), request)
    _store_dossiers(tx, topics)


def withdraw_unanswered(tx: Change, session: int, step: Step, reason: str) -> None:
    """Withdraw a step's tasks, except those whose report waits to be accepted."""
    owed = requests_of(tx.connection, session, step).items()
    keys = [
        request_key(session, step, who) for who, request in owed if not request.awaits_acceptance
    ]
    withdraw_requests(tx, keys, reason)


def _follow_sessions(job: Job) -> None:
    """Update or cancel the tasks of each planned session that has moved or was deleted.

    It polls, because a session's journal does not announce such changes.
    """
    with job.office.connect() as connection:
        sessions = set(connection.scalars(select(plans.c.id)))
    if not sessions:
        return
    with read_live(job.settings) as journals:
        meetings = {
            session: sketch_in(journal.read(journals, session))
            for session, summary in read_summaries(journals).items()
            if session in sessions and summary.stage_event == "SessionPlanned"
        }
    for session, meeting in meetings.items():
        with change(job.office, HUB, job.now) as tx:
            if meeting and meeting.deleted:
                _cancel(tx, session)
            elif meeting:
                update_requests(tx, Topics(tx.connection, session, meeting))


def _cancel(tx: Change, session: int) -> None:
    """Withdraw a deleted session's tasks and forms, and delete its plan."""
    for step in ASKING:
        owed = requests_of(tx.connection, session, step)
        withdraw_requests(tx, [request_key(session, step, who) for who in owed], say("why_deleted"))
    plan = get_plan(tx.connection, session)
    withdraw_forms(tx, (plan.proposal_form, plan.choice_form))
    tx.delete(plans, session)


def withdraw_forms(tx: Change, ids: Iterable[int | None]) -> None:
    for id in ids:
        form = standing_form(tx.connection, id, localtime(tx.now).date())
        if form and form.stage(tx.now) is Stage.OPEN:
            tx.update(forms, form.id, withdrawn_at=tx.now)


def file_reports(tx: Change) -> None:
    """File the attachments of each report that `tx` has accepted, as drafts in the dossier."""
    for key, report in accepted_reports(tx, REPORTS):
        session, _, person = RequestKey.parse(key)
        item = get_plan(tx.connection, session).dossiers.get(person)
        secret = select(paper_items.c.id).filter_by(session=session, item=item)
        if item is None or tx.connection.scalar(secret):
            continue
        filed = _file_states(tx.connection, session)
        files = evidence_of(tx.connection, [report.id])
        title = say("report_title", body=report.body)
        for file in (file for file in files if file.file not in filed):
            facts = Facts(
                session=session,
                item=item,
                title=f"{title} ({file.name})" if files[1:] else title,
                kind=Kind.REPORT,
                number=report.notation,
                day=report.day,
                body=report.body,
            )
            add_document(tx, facts, start_rendition(tx.connection, file.file, file.name, None))


def _file_states(connection: Connection, session: int) -> dict[str, str]:
    query = (
        select(renditions.c.source, versions.c.state)
        .select_from(versions.join(documents).join(renditions))
        .where(documents.c.session == session)
    )
    return {row.source: row.state for row in connection.execute(query.order_by(versions.c.id))}


def has_unissued(connection: Connection, session: int, requests: Iterable[Request]) -> bool:
    """Return whether the delegates cannot yet read a report that was filed."""
    standing = (request for request in requests if request.task.status != Status.UNSATISFACTORY)
    reports = [request.report.id for request in standing if request.report]
    if not reports:
        return False
    filed = _file_states(connection, session)
    states = {filed.get(file.file) for file in evidence_of(connection, reports)}
    return bool(states - {None, State.ISSUED, State.WITHDRAWN})


FOLLOW = JobKind(
    "questioning_plan.following", _follow_sessions, every=timedelta(minutes=1), module="tasks"
)
