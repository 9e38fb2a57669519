"""Takes a written question from stage to stage. The caller checks the rights and the stage."""

from datetime import date
from typing import Any

from msgspec.structs import asdict, replace
from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from office.casework.tasks import reports
from office.casework.tasks.doing.evidence import EVIDENCE
from office.casework.tasks.giving.bodies import Bodies
from office.casework.tasks.operations import NewTask
from office.casework.tasks.requests import (
    Request,
    load_requests,
    request_origin,
    request_work,
    withdraw_requests,
)
from office.casework.tasks.rules import Status
from office.council.deadlines.calculator import Deadlines, load_deadlines
from office.council.deadlines.rules import Due, rule_on
from office.kit.changes import Change
from office.kit.files.evidence import StoredFiles
from office.kit.notices import notify
from office.kit.notices.withdrawal import delete_notices
from office.kit.rights.bodies import Body
from office.kit.tabular.cells import format_value
from office.oversight.written_questions.queries import FILES, find
from office.oversight.written_questions.recipients import Recipients
from office.oversight.written_questions.rules import Answer, Question, Stage
from office.oversight.written_questions.tables import answers, questions
from office.papers.outgoing.operations import active_edition
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.drafts import say
from office.papers.paperwork.store import withdraw_paper
from office.sessions.session.settings.store import COUNCIL, saved_rules

MAX_UNFORWARDED = 20  # of one delegate
# What the delegate is told on reaching a stage, and is untrue once the question has gone back.
NOTICES = {
    Stage.ANSWERED: "written_questions.notice_answered",
    Stage.UNANSWERED: "written_questions.notice_unanswered",
}
_WAITING = (Stage.SUBMITTED, Stage.OWED, Stage.UNANSWERED)


def submit(tx: Change, question: Question) -> int:
    """Store a new question and return its id. Refuse a duplicate, or too many unforwarded ones."""
    earlier = find(tx.connection, questions.c.person == question.person)
    waiting = [other for other in earlier if other.stage in _WAITING]
    if any((other.body, other.text) == (question.body, question.text) for other in waiting):
        raise UserError("question_sent_already")
    if sum(other.stage == Stage.SUBMITTED for other in waiting) >= MAX_UNFORWARDED:
        raise UserError("written_questions.too_many", limit=MAX_UNFORWARDED)
    return store(tx, question).id


def store(tx: Change, question: Question) -> Question:
    """Insert a question and its answers if they have no row yet, and return it with their ids.

    The words of a meeting's question stay in the journal and are not copied.
    """
    if not question.id:
        values = asdict(question) | ({"topic": "", "text": ""} if question.session else {})
        del values["id"], values["answers"], values["refusal"]
        question = replace(question, id=int(tx.insert(questions, **values)))
    stored = (
        answer if answer.id else _insert_answer(tx, question, answer) for answer in question.answers
    )
    return replace(question, answers=tuple(stored))


def _insert_answer(tx: Change, question: Question, answer: Answer) -> Answer:
    """Insert an answer, mark its question as answered, and return the answer with its id."""
    values = asdict(answer) | {"question": question.id}
    del values["id"], values["taken_back"]
    tx.update(questions, question.id, stage=Stage.ANSWERED)
    return replace(answer, id=int(tx.insert(answers, **values)))


def catch_up(tx: Change, question: Question) -> None:
    """Store what a question has taken from its task, before something is built on that.

    Its answers that were taken back are deleted, with any reply to them.
    """
    standing = [answer.id for answer in question.answers]
    others = (
        select(answers.c.id).filter_by(question=question.id).where(answers.c.id.not_in(standing))
    )
    for id in tx.connection.scalars(others).all():
        tx.delete(answers, id)
    stage = Stage.OWED if question.stage == Stage.UNANSWERED else question.stage
    tx.update(
        questions, question.id, stage=stage, body=question.body, respondent=question.respondent
    )


def keep_refusal(tx: Change, question: Question, refusal: Answer) -> Answer:
    """Store the refusal to which the delegate replies today. Its words stay with its task."""
    today = localtime(tx.now).date()
    day = refusal.day if refusal.report else today
    return _insert_answer(
        tx, question, replace(refusal, notation="", text="", day=day, object_by=today)
    )


def readdress(tx: Change, question: Question, body: str, respondent: str) -> None:
    """Ask somebody else for the answer that was refused, in a new task with a new deadline."""
    standing = question.answers if question.refusal else question.answers[:-1]
    question = replace(
        question, stage=Stage.OWED, answers=standing, body=body, respondent=respondent
    )
    catch_up(tx, question)
    ended = current_request(tx.connection, question)
    assert ended is not None  # its end is the refusal
    task = ended.task
    origin = request_origin(question.request_key, task.source_title, task.source_path, task.quote)
    request_work(tx, origin, _new_task(tx, question, task.title), paper=task.paper)


def recall_paper(tx: Change, subject: str) -> None:
    """Withdraw a paper from signing, because its facts are about to change.

    Raise UserError if it can no longer be withdrawn.
    """
    withdraw_paper(tx, subject, say("written_questions.why_recalled"))
    if active_edition(tx.connection, subject):
        raise UserError("written_questions.numbered")


def withdraw(tx: Change, question: Question, reason: str) -> None:
    """Withdraw a question, with its letter and its task."""
    remark = say("written_questions.why_withdrawn", reason=reason)
    withdraw_paper(tx, question.letter_subject, remark)
    withdraw_requests(tx, [question.request_key], remark)
    tx.update(questions, question.id, stage=Stage.WITHDRAWN, remark=reason)


def answer_due(connection: Connection, start: date) -> Due:
    """Return the deadline for an answer. The council's rules of session may set its days."""
    deadlines = load_deadlines(connection)
    rule = rule_on(deadlines.rules, "written_answer", start)
    if saved := saved_rules(connection, COUNCIL):
        rule = replace(rule, days=saved.settings.written_answer_days)
    return deadlines.by(rule, start)


def current_request(connection: Connection, question: Question) -> Request | None:
    return load_requests(connection, [question.request_key]).get(question.request_key)


def ask_for_answer(tx: Change, question: Question, paper: OutgoingPaper) -> None:
    """Give the task that an issued letter or ruling asks for, to be accepted by its drafter."""
    names = {"asker": question.asker}
    if question.answers:
        title = say("written_questions.task_clarify", **names)
        quote = question.answers[-1].ruling_text
    else:
        title = say("written_questions.task_answer", **names, topic=question.topic)
        quote = question.text
    source = say("written_questions.task_source", **names, notation=paper.notation)
    origin = request_origin(question.request_key, source, question.path, quote)
    request_work(tx, origin, _new_task(tx, question, title), owner=paper.owner, paper=paper.id)


def _new_task(tx: Change, question: Question, title: str) -> NewTask:
    today = localtime(tx.now).date()
    bodies = Bodies(tx.connection, today)
    return NewTask(
        title=title,
        lead=Body(**bodies.directory.body(bodies.name_of(question.body))),
        product=say("written_questions.task_product"),
        **_deadline(tx.connection, today),
    )


def count_from(tx: Change, question: Question, delivered: date) -> None:
    """Count the deadline from the day on which the respondent got the paper."""
    request = current_request(tx.connection, question)
    if request is None or not request.is_open:
        raise UserError("tasks.ended")
    row = request.task
    origin = request_origin(question.request_key, row.source_title, row.source_path, row.quote)
    lead = Body(row.body, row.unit)
    task = NewTask(title=row.title, lead=lead, **_deadline(tx.connection, delivered))
    request_work(tx, origin, task, paper=row.paper)


def _deadline(connection: Connection, start: date) -> dict[str, Any]:
    """Return a task's `due` and `due_basis`, counted from a day."""
    due = answer_due(connection, start)
    basis = say("written_questions.task_basis", days=due.rule.days, day=format_value(start))
    return {"due": due.day, "due_basis": basis}


def add_answer(
    tx: Change, question: Question, *, report: int | None = None, notation: str = "", text: str = ""
) -> Answer:
    """Pass an answer to the delegate, whose time to object starts today."""
    today = localtime(tx.now).date()
    object_by = Deadlines(tx.connection).due("answer_contest", today).day
    delete_notices(tx.connection, question.own_path, NOTICES.values())
    notify_delegate(tx, question, NOTICES[Stage.ANSWERED])
    answer = Answer(day=today, object_by=object_by, report=report, notation=notation, text=text)
    return _insert_answer(tx, question, answer)


def enter_answer(
    tx: Change, question: Question, day: date, files: StoredFiles, *, notation: str, text: str
) -> None:
    """Enter an answer that came on paper. Where a task asks for it, it is that task's report."""
    request = current_request(tx.connection, question)
    if request is None or not request.is_open:
        answer = add_answer(tx, question, notation=notation, text=text)
        FILES.amend(tx, answer.id, files, "")
        return
    lead = Body(request.task.body, request.task.unit)
    report = reports.draft(
        tx,
        request.task.id,
        lead,
        on_paper=True,
        claim=Status.DONE,
        day=day,
        notation=notation,
        text=text,
    )
    EVIDENCE.amend(tx, report, files, "")
    reports.send(tx, report)
    reports.judge(tx, report, accepted=True)  # `hooks.changed` passes it on


def notify_delegate(tx: Change, question: Question, key: str) -> None:
    if person := Recipients(tx.connection, localtime(tx.now).date()).of(question).person:
        notify(tx.connection, person, key, tx.now, link=question.own_path, code=question.code)


def change_recipient(tx: Change, question: Question, person: str) -> None:
    """Set who gets the answer once the asker has left. "" means the Standing Committee."""
    if person == question.recipient:
        return
    tx.update(questions, question.id, recipient=person)
    recipient = Recipients(tx.connection, localtime(tx.now).date()).of(question)
    if recipient.asker_left:
        withdraw_paper(tx, question.letter_subject, say("written_questions.why_recalled"))
        notify_delegate(tx, replace(question, recipient=person), "written_questions.notice_taken")
