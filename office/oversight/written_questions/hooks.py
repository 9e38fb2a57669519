"""Reacts to issued and annulled papers, reports on tasks, merged bodies and state secrets."""

from collections.abc import Collection, Iterator
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, Row, select

from db.engine import chunked
from office.casework.tasks import requests
from office.casework.tasks.giving.secrecy import forget, subjects_with_prefix
from office.casework.tasks.rules import Status
from office.casework.tasks.store import get_task as read_task
from office.casework.tasks.tables import reports, tasks
from office.kit.changes import Change
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import delete_notices
from office.kit.registry import erase_subjects
from office.kit.rights.tables import Unit
from office.kit.subjects import Subject
from office.kit.unit_merge import reassign_rows
from office.oversight.written_questions import operations
from office.oversight.written_questions.queries import find, stored_answers
from office.oversight.written_questions.rules import (
    ANSWERED_STAGES,
    LETTER,
    RULING,
    STAGE_AFTER,
    Question,
    Ruling,
    Stage,
    addressee,
)
from office.oversight.written_questions.tables import answers, questions
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.drafts import say
from office.papers.paperwork.secrecy import withhold_paper
from office.papers.registers.secrecy import erase_entry

_KEY = "question:"  # begins the key of a question's task


def question_of(connection: Connection, subject: str) -> Question | None:
    parsed = Subject.parse(subject)
    if parsed.kind == LETTER:
        found = find(connection, questions.c.id == parsed.id, questions.c.session.is_(None))
    elif parsed.kind == RULING:
        ruled = select(answers.c.question).filter_by(id=parsed.id)
        found = find(connection, questions.c.id.in_(ruled))
    else:
        found = []
    return found[0] if found else None


def _is_latest(question: Question, subject: str) -> bool:
    """Return whether a paper belongs to the question's present step.

    An earlier paper may be issued again, which must not restart the procedure.
    """
    last = question.answers[-1].ruling_subject if question.answers else question.letter_subject
    return subject == last


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Move a question on when its letter or ruling is issued, and ask for any answer owed."""
    question = question_of(tx.connection, paper.subject)
    if question is None or not _is_latest(question, paper.subject):
        return
    if question.stage == Stage.SUBMITTED:
        stage = Stage.OWED
    elif question.stage == Stage.OBJECTED:
        stage = STAGE_AFTER[Ruling(question.answers[-1].ruling)]
        operations.notify_delegate(tx, question, "written_questions.notice_ruled")
    else:
        return
    tx.update(questions, question.id, stage=stage)
    if stage is Stage.OWED:
        operations.ask_for_answer(tx, question, paper)


def annulled(tx: Change, paper: OutgoingPaper) -> None:
    """Move a question back when its letter or ruling is annulled, and withdraw its task."""
    question = question_of(tx.connection, paper.subject)
    if question is None or not _is_latest(question, paper.subject):
        return
    if question.stage in (*STAGE_AFTER.values(), Stage.UNANSWERED):
        operations.catch_up(tx, question)
        reason = say("written_questions.why_annulled", notation=paper.notation)
        requests.withdraw_requests(tx, [question.request_key], reason)
        before = Stage.OBJECTED if question.answers else Stage.SUBMITTED
        tx.update(questions, question.id, stage=before)
        delete_notices(tx.connection, question.own_path, [operations.NOTICES[Stage.UNANSWERED]])


def changed(tx: Change) -> None:
    """Pass accepted answers to the delegates, and correct what they were told of a task's end."""
    for key, report in requests.accepted_reports(tx, _KEY):
        task = read_task(tx.connection, report.task)
        if (report.claim, report.body, task.status) == (Status.DONE, task.body, Status.DONE):
            id, position = Subject.parse(key).part_key
            [question] = find(tx.connection, questions.c.id == id)
            _take_answer(tx, question, int(position), report)
    for id in _questions_of_changed_tasks(tx):
        for question in find(tx.connection, questions.c.id == id):
            _correct_notices(tx, question)


def _take_answer(tx: Change, question: Question, position: int, report: Row[Any]) -> None:
    """Make a report the question's answer at a position, in place of any earlier one.

    A correction of a finished task's report counts only until the delegate has replied.
    """
    earlier = next(iter(question.answers[position:]), None)
    ends_task = report.task in tx.touched.get(tasks.name, {})
    if earlier is None:
        is_new = question.stage == Stage.OWED and position == len(question.answers)
    elif earlier.ruling:
        is_new = False
        if ends_task:  # the ruling stands, beside the answer that is now the right one
            tx.update(answers, earlier.id, report=report.id, task=None)
    elif ends_task:
        is_new = earlier.report != report.id and question.stage in ANSWERED_STAGES
    else:
        is_new = question.stage == Stage.ANSWERED and (earlier.report or report.id) < report.id
    if is_new:
        question = replace(question, answers=question.answers[:position])
        operations.catch_up(tx, question)
        operations.add_answer(tx, question, report=report.id)


def _questions_of_changed_tasks(tx: Change) -> Iterator[int]:
    theirs = tasks.c.subject.startswith(requests.PREFIX + _KEY)
    for ids in chunked(list(tx.touched.get(tasks.name, {}))):
        query = select(tasks.c.subject).where(tasks.c.id.in_(ids), theirs)
        for subject in tx.connection.scalars(query).all():
            id, _ = Subject.parse(subject.removeprefix(requests.PREFIX)).part_key
            yield id


def _correct_notices(tx: Change, question: Question) -> None:
    """Leave the delegate the one notice that fits what has become of the question's task."""
    if question.stage not in (Stage.OWED, *operations.NOTICES):
        return
    fitting = operations.NOTICES.get(Stage(question.stage))
    untrue = [key for key in operations.NOTICES.values() if key != fitting]
    delete_notices(tx.connection, question.own_path, untrue)
    told = select(notice.c.id).filter_by(link=question.own_path, key=fitting).limit(1)
    if fitting and tx.connection.scalar(told) is None:
        operations.notify_delegate(tx, question, fitting)


def merged(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """Readdress a merged body's open questions to the head of its heir.

    Their tasks are handed over by the tasks' own slice.
    """
    is_open = questions.c.stage.in_((Stage.SUBMITTED, Stage.OWED, Stage.ANSWERED, Stage.OBJECTED))
    values = dict(zip(("body", "respondent"), addressee(heir.name, ""), strict=True))
    count = reassign_rows(tx, questions, values, questions.c.body == old.name, is_open)
    return {"written_questions.moved": count} if count else {}


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the answers, objections and rulings of a secret item's questions."""
    secret = questions.c.session == session, questions.c.item.in_(items)
    for question in find(tx.connection, *secret, questions.c.stage != Stage.ERASED):
        asked = subjects_with_prefix(tx.connection, f"{requests.PREFIX}question:{question.id}:")
        forget(tx, asked)
        stored = stored_answers(tx.connection, question.id)  # with those that were taken back
        for answer in stored:
            erase_entry(tx, answers, answer.id, notation="", text="", objection="", ruling_text="")
            if answer.report:
                erase_entry(tx, reports, answer.report, text="")
            withhold_paper(tx, answer.ruling_subject)
        erase_subjects(tx, [answer.ruling_subject for answer in stored])
        tx.update(questions, question.id, stage=Stage.ERASED)
