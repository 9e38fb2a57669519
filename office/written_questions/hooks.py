"""Follows the papers, the tasks' reports, merged bodies and state secrets."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.formats import parse_id
from office.kit.registry import erase_subjects
from office.kit.unit_merge import reassign_rows
from office.paperwork.drafts import say
from office.paperwork.secrecy import withhold_paper
from office.registers.secrecy import erase_entry
from office.tasks import requests
from office.tasks.giving.secrecy import forget, subjects_with_prefix
from office.tasks.rules import Status
from office.tasks.store import read as read_task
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

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change


def question_of(connection: Connection, subject: str) -> Question | None:
    """Return the stored question that a paper is about."""
    kind, _, key = subject.partition(":")
    if kind == LETTER:
        found = find(connection, questions.c.id == parse_id(key), questions.c.session.is_(None))
    elif kind == RULING:
        ruled = select(answers.c.question).filter_by(id=parse_id(key))
        found = find(connection, questions.c.id.in_(ruled))
    else:
        found = []
    return found[0] if found else None


def _is_latest(question: Question, subject: str) -> bool:
    """An earlier paper may be issued again, which must not restart the procedure."""
    last = question.answers[-1].ruling_subject if question.answers else question.letter_subject
    return subject == last


def issued(tx: Change, paper: Row[Any]) -> None:
    question = question_of(tx.connection, paper.subject)
    if question is None or not _is_latest(question, paper.subject):
        return
    if question.stage == Stage.SUBMITTED:
        stage = Stage.OWED
    elif question.stage == Stage.OBJECTED:
        stage = STAGE_AFTER[Ruling(question.answers[-1].ruling)]
        operations.tell_delegate(tx, question, "written_questions.notice_ruled")
    else:
        return
    tx.update(questions, question.id, stage=stage)
    if stage is Stage.OWED:
        operations.ask_for_answer(tx, question, paper)


def annulled(tx: Change, paper: Row[Any]) -> None:
    question = question_of(tx.connection, paper.subject)
    if question is None or not _is_latest(question, paper.subject):
        return
    if question.stage in STAGE_AFTER.values():
        reason = say("written_questions.why_annulled", notation=paper.notation)
        requests.withdraw_requests(tx, [question.request_key], reason)
        before = Stage.OBJECTED if question.answers else Stage.SUBMITTED
        tx.update(questions, question.id, stage=before)


def changed(tx: Change) -> None:
    """Pass on the report that completes a task. A corrected one replaces it until the reply."""
    for key, report in requests.accepted_reports(tx, "question:"):
        task = read_task(tx.connection, report.task)
        is_answer = report.claim == Status.DONE and report.body == task["body"]
        if not (is_answer and task["status"] == Status.DONE):
            continue
        _, id, position = key.split(":")
        [question] = find(tx.connection, questions.c.id == int(id))
        if question.stage == Stage.OWED and key == question.request_key:
            operations.add_answer(tx, question, report=report.id)
        elif question.stage == Stage.ANSWERED and int(position) + 1 == len(question.answers):
            earlier = question.answers[-1]
            if (earlier.report or report.id) < report.id:
                tx.delete(answers, earlier.id)
                operations.add_answer(tx, question, report=report.id)


def merged(tx: Change, old: Row[Any], heir: Row[Any]) -> dict[str, int]:
    """The heir's head answers from now on. Open tasks are handed over by their own slice."""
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
