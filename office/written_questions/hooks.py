"""Reacts to issued and annulled papers, reports on tasks, merged bodies and state secrets.

A letter forwards a written question to the office holder, whose agency (body) gets a task to answer
it. If the delegate objects to the answer, the Standing Committee makes a ruling. A subject is the
key of the row that a paper is about, such as `question-letter:12`. A merged body's heir is the unit
that it went into.
"""

from collections.abc import Collection

from sqlalchemy import Connection, select

from office.kit.changes import Change
from office.kit.registry import erase_subjects
from office.kit.rights.tables import Unit
from office.kit.subjects import Subject
from office.kit.unit_merge import reassign_rows
from office.outgoing.tables import OutgoingPaper
from office.paperwork.drafts import say
from office.paperwork.secrecy import withhold_paper
from office.registers.secrecy import erase_entry
from office.tasks import requests
from office.tasks.giving.secrecy import forget, subjects_with_prefix
from office.tasks.rules import Status
from office.tasks.store import get_task as read_task
from office.tasks.tables import reports
from office.written_questions import operations
from office.written_questions.queries import find
from office.written_questions.rules import (
    LETTER,
    RULING,
    STAGE_AFTER,
    Question,
    Ruling,
    Stage,
    addressee,
)
from office.written_questions.tables import answers, questions


def question_of(connection: Connection, subject: str) -> Question | None:
    """Return the stored question that a paper is about."""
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
    if question.stage in STAGE_AFTER.values():
        reason = say("written_questions.why_annulled", notation=paper.notation)
        requests.withdraw_requests(tx, [question.request_key], reason)
        before = Stage.OBJECTED if question.answers else Stage.SUBMITTED
        tx.update(questions, question.id, stage=before)


def changed(tx: Change) -> None:
    """Pass to the delegate each accepted report that completes a question's task.

    A corrected report replaces the earlier one until the delegate has replied.
    """
    for key, report in requests.accepted_reports(tx, "question:"):
        task = read_task(tx.connection, report.task)
        is_answer = report.claim == Status.DONE and report.body == task.body
        if not (is_answer and task.status == Status.DONE):
            continue
        id, position = Subject.parse(key).part_key
        [question] = find(tx.connection, questions.c.id == id)
        if question.stage == Stage.OWED and key == question.request_key:
            operations.add_answer(tx, question, report=report.id)
        elif question.stage == Stage.ANSWERED and int(position) + 1 == len(question.answers):
            earlier = question.answers[-1]
            if (earlier.report or report.id) < report.id:
                tx.delete(answers, earlier.id)
                operations.add_answer(tx, question, report=report.id)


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
        for answer in question.answers:
            erase_entry(tx, answers, answer.id, notation="", text="", objection="", ruling_text="")
            if answer.report:
                erase_entry(tx, reports, answer.report, text="")
            withhold_paper(tx, answer.ruling_subject)
        erase_subjects(tx, [answer.ruling_subject for answer in question.answers])
        tx.update(questions, question.id, stage=Stage.ERASED)
