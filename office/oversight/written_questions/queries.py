"""Reads written questions. One of a meeting takes its words from that meeting's journal.

An answer that was requested through a task is stored as that task's report.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from functools import cache, partial
from typing import Any

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Row, func, select

from db.engine import chunked
from hub.meeting.outside import without_any_closed_period
from hub.meeting.questioning.written_answers import words_of
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.casework.tasks.doing.evidence import evidence_of
from office.casework.tasks.giving.bodies import Bodies
from office.casework.tasks.requests import Request, load_requests
from office.casework.tasks.rules import ReportState, Status
from office.casework.tasks.tables import reports, tasks
from office.council.deadlines.calculator import load_deadlines
from office.council.roster.queries import acting_delegates
from office.kit.files.evidence import Evidence
from office.kit.files.tables import AttachedFile
from office.kit.formats import parse_id
from office.kit.rights import Policy, actor_of, may
from office.kit.rights.groups import LEADERS, OFFICE
from office.oversight.written_questions.recipients import Recipients
from office.oversight.written_questions.rules import (
    Answer,
    Question,
    Stage,
    addressee,
    with_standing_answers,
)
from office.oversight.written_questions.tables import answers, questions
from office.sessions.documents.tables import paper_items
from office.sessions.members.rules import roster_of
from office.sessions.session.access import FORM_TIMEOUT

READ = Policy(all=OFFICE | LEADERS)
KEEP = Policy(all=OFFICE)
FILES = Evidence(answers)
_UNANSWERED = (Status.NOT_IMPLEMENTED, Status.WITHDRAWN)
_WITH_FAILED_TASK = (
    select(answers.c.question)
    .join(reports, reports.c.id == answers.c.report)
    .join(tasks, tasks.c.id == reports.c.task)
    .where(tasks.c.status.in_(_UNANSWERED), answers.c.task.is_(None))
)
# All questions that are `Stage.UNANSWERED` are among these.
MAY_BE_UNANSWERED = (questions.c.stage == Stage.OWED) | questions.c.id.in_(_WITH_FAILED_TASK)
_ANSWERS = (
    select(
        answers,
        reports.c.notation.label("report_notation"),
        reports.c.text.label("report_text"),
        tasks.c.status.label("task_status"),
        tasks.c.remark.label("task_remark"),
    )
    .outerjoin(reports, reports.c.id == answers.c.report)
    .outerjoin(tasks, tasks.c.id == func.coalesce(answers.c.task, reports.c.task))
    .order_by(answers.c.id)
)


def visible(request: PageRequest) -> ColumnElement[bool]:
    """Match the questions that are no state secret, and not of a meeting hidden from the user."""
    hidden = request.user.hidden_meetings()
    known = questions.c.session.is_(None) | questions.c.session.not_in(hidden)
    return known & (questions.c.stage != Stage.ERASED)


def keeps(request: PageRequest) -> bool:
    """Return whether the user belongs to the Office, which keeps written questions."""
    return may(actor_of(request), KEEP, None)


def find(connection: Connection, *conditions: ColumnElement[bool]) -> list[Question]:
    """Return stored questions, the newest first.

    A question's stage follows its task, and so may differ from the column that `conditions` test.
    """
    query = select(questions).where(*conditions).order_by(questions.c.id.desc())
    return with_answers(connection, [question_from_row(row) for row in connection.execute(query)])


def asked_by(request: PageRequest) -> list[Question]:
    """Return a delegate's own questions, and those that they have taken over."""
    person = request.session.person
    theirs = (questions.c.person == person) | (questions.c.recipient == person)
    found = find(request.db, visible(request), theirs)
    if all(question.person == person for question in found):
        return found
    recipients = Recipients(request.db, request.today)
    return [asked for asked in found if person in (asked.person, recipients.of(asked).person)]


def question_from_row(row: Row[Any]) -> Question:
    """Convert a row of `questions`. The question has no answers until `with_answers` adds them."""
    return Question(**row._asdict())


def with_answers(connection: Connection, stored: Sequence[Question]) -> list[Question]:
    """Return the questions with their answers, each at the stage that its task has reached."""
    found = defaultdict(list)
    for ids in chunked([question.id for question in stored]):
        for row in connection.execute(_ANSWERS.where(answers.c.question.in_(ids))):
            found[row.question].append(_answer_from_row(row))
    listed = [with_standing_answers(question, found[question.id]) for question in stored]
    keys = {question.id: question.last_request_key for question in listed}
    requests = load_requests(connection, list(filter(None, keys.values())))
    latest = max((request.task.given_on for request in requests.values()), default=date.min)
    bodies = cache(partial(Bodies, connection, latest))  # read only if two names differ
    return [
        _following(question, request, bodies)
        if (request := requests.get(keys[question.id]))
        else question
        for question in listed
    ]


def stored_answers(connection: Connection, question: int) -> list[Answer]:
    rows = connection.execute(_ANSWERS.where(answers.c.question == question))
    return [_answer_from_row(row) for row in rows]


def _answer_from_row(row: Row[Any]) -> Answer:
    """Convert a row of `_ANSWERS`. One that comes from a task has its words from there."""
    answer = Answer(**{column.name: getattr(row, column.name) for column in answers.c})
    if answer.report:
        answer = replace(answer, notation=row.report_notation, text=row.report_text)
    elif answer.task:
        answer = replace(answer, text=row.task_remark)
    holds = row.task_status in (_UNANSWERED if answer.task else (None, Status.DONE))
    return answer if holds else replace(answer, text="", taken_back=True)


def _following(question: Question, request: Request, bodies: Callable[[], Bodies]) -> Question:
    """Return a question with its task's lead as addressee, and unanswered if that task failed."""
    task = request.task
    if task.body != question.body:
        name_of = bodies().name_of
        if name_of(task.body) != name_of(question.body):
            body, respondent = addressee(task.body, "")
            question = replace(question, body=body, respondent=respondent)
    if question.stage != Stage.OWED or task.status not in _UNANSWERED:
        return question
    refusal = Answer(task=task.id, text=task.remark, day=task.given_on, object_by=date.max)
    report = request.report
    if report and (report.state, report.text) == (ReportState.ACCEPTED, task.remark):
        refusal = replace(refusal, report=report.id, notation=report.notation, day=report.day)
    return replace(question, stage=Stage.UNANSWERED, refusal=refusal)


def files_of(connection: Connection, answer: Answer) -> list[AttachedFile]:
    """Return an answer's attachments, which belong to its report if it has one."""
    if answer.taken_back:
        return []
    if answer.report:
        return evidence_of(connection, [answer.report])
    return FILES.of(connection, [answer.id])


def load(connection: Connection, request: PageRequest, key: str) -> Question | None:
    """Return a question by `Question.key`. The caller checks whose it is."""
    number, _, journal_id = key.partition("-")
    if not journal_id:
        conditions = questions.c.id == parse_id(number), questions.c.session.is_(None)
        return next(iter(find(connection, *conditions)), None)
    session = parse_id(number)
    if not request.site.sessions.schedule().outlines.get(session):
        return None
    if session in request.user.hidden_meetings():
        return None
    meeting = request.site.sessions.meeting(session, FORM_TIMEOUT)
    owed = of_meeting(connection, session, meeting)
    return next((question for question in owed if question.journal_id == journal_id), None)


def of_meeting(connection: Connection, session: int, meeting: Meeting) -> Iterator[Question]:
    """Yield the questions that a meeting has left to be answered in writing, except secret ones."""
    meeting = without_any_closed_period(meeting)
    secret = set(connection.scalars(select(paper_items.c.item).filter_by(session=session)))
    stored = {row.journal_id: row for row in find(connection, questions.c.session == session)}
    deadlines = load_deadlines(connection)
    for asked in meeting.questioning.questions.values():
        group = meeting.questioning.groups.get(asked.group or "")
        item = asked.item or (group and group.item) or ""
        if asked.answer is None or asked.withdrawn or secret & {item, group and group.item}:
            continue
        holder = meeting.questioning.office_holders[asked.to]
        question = stored.get(asked.id) or Question(
            person=asked.person,
            asker=meeting.people[asked.person].name,
            respondent=holder.in_one or f"{holder.office} {holder.body}",
            body=holder.body,
            day=date.fromisoformat(asked.day or asked.answer.questioned),
            stage=Stage.OWED,
            session=session,
            journal_id=asked.id,
            item=item,
        )
        if asked.answer.received and not question.answers:
            day = date.fromisoformat(asked.answer.received)
            object_by = deadlines.due("answer_contest", day).day
            answer = Answer(notation=asked.answer.document, day=day, object_by=object_by)
            question = replace(question, stage=Stage.ANSWERED, answers=(answer,))
        if question.stage != Stage.ERASED:
            topic = asked.topic or (group.title if group else "")
            yield replace(question, topic=topic, text=words_of(meeting, asked))


def delegates(connection: Connection, request: PageRequest) -> dict[str, tuple[str, str]]:
    """Return each delegate's name and label. Without a roster, the council's session lists them."""
    listed = {entry.id: entry for entry in roster_of(request.site.council_session())}
    serving = acting_delegates(connection, request.today) or listed
    return {
        person: (entry.name, listed[person].listed if person in listed else entry.name)
        for person, entry in serving.items()
    }
