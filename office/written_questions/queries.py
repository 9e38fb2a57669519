"""Reads written questions. One of a meeting takes its words from that meeting's journal.

A written question is one that a delegate puts to an office holder, who answers in writing. A
journal is a meeting's log of events. An answer that was requested through a task is stored as that
task's report.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Row, select

from db.engine import chunked
from hub.meeting.outside import without_any_closed_period
from hub.meeting.questioning.written_answers import words_of
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.deadlines.calculator import Deadlines
from office.documents.tables import paper_items
from office.kit.files.evidence import Evidence
from office.kit.files.tables import AttachedFile
from office.kit.formats import parse_id
from office.kit.rights import Policy, actor_of, may
from office.kit.rights.groups import LEADERS, OFFICE
from office.members.rules import roster_of
from office.roster.queries import acting_delegates
from office.session.access import FORM_TIMEOUT
from office.tasks.doing.evidence import evidence_of
from office.tasks.tables import reports
from office.written_questions.recipients import Recipients
from office.written_questions.rules import Answer, Question, Stage
from office.written_questions.tables import answers, questions

READ = Policy(all=OFFICE | LEADERS)
KEEP = Policy(all=OFFICE)
FILES = Evidence(answers)


def visible(request: PageRequest) -> ColumnElement[bool]:
    """Match the questions that are no state secret, and not of a meeting hidden from the user."""
    hidden = request.user.hidden_meetings()
    known = questions.c.session.is_(None) | questions.c.session.not_in(hidden)
    return known & (questions.c.stage != Stage.ERASED)


def keeps(request: PageRequest) -> bool:
    """Return whether the user belongs to the Office, which keeps written questions."""
    return may(actor_of(request), KEEP, None)


def find(connection: Connection, *conditions: ColumnElement[bool]) -> list[Question]:
    """Return stored questions, the newest first."""
    query = select(questions).where(*conditions).order_by(questions.c.id.desc())
    return with_answers(connection, [question_from_row(row) for row in connection.execute(query)])


def asked_by(connection: Connection, request: PageRequest) -> list[Question]:
    """Return a delegate's own questions, and those that they have taken over."""
    person = request.session.person
    theirs = (questions.c.person == person) | (questions.c.recipient == person)
    found = find(connection, visible(request), theirs)
    if all(question.person == person for question in found):
        return found
    recipients = Recipients(connection, request.today)
    return [asked for asked in found if person in (asked.person, recipients.of(asked).person)]


def question_from_row(row: Row[Any]) -> Question:
    """Convert a row of `questions`. The question has no answers until `with_answers` adds them."""
    return Question(**row._asdict())


def with_answers(connection: Connection, stored: Sequence[Question]) -> list[Question]:
    """Return the questions with their answers. An answer to a task has its report's words."""
    found = defaultdict(list)
    reported = reports.c.notation.label("report_notation"), reports.c.text.label("report_text")
    query = select(answers, *reported).outerjoin(reports).order_by(answers.c.id)
    for ids in chunked([question.id for question in stored]):
        for row in connection.execute(query.where(answers.c.question.in_(ids))):
            answer = Answer(**{name: getattr(row, name) for name in Answer.__struct_fields__})
            if answer.report:
                answer = replace(answer, notation=row.report_notation, text=row.report_text)
            found[answer.question].append(answer)
    return [replace(question, answers=tuple(found[question.id])) for question in stored]


def files_of(connection: Connection, answer: Answer) -> list[AttachedFile]:
    """Return an answer's attachments, which belong to its report if it has one."""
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
    deadlines = Deadlines(connection)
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
