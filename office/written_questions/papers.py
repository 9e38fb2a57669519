"""Words the Office's forwarding letter and the Standing Committee's ruling."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.rules import laws
from office.kit.rights import actor_of, may
from office.kit.tables.cells import format_value
from office.kit.text import gist
from office.paperwork.drafts import Draft, say
from office.written_questions.hooks import question_of
from office.written_questions.operations import answer_due
from office.written_questions.queries import READ, keeps, load
from office.written_questions.rules import LETTER, RULING, Question, Ruling, Stage

if TYPE_CHECKING:
    from hub.web.requests import PageRequest


def _load(request: PageRequest, subject: str) -> Question | None:
    if not may(actor_of(request), READ, None):
        return None
    with request.site.office.connect() as connection:
        stored = question_of(connection, subject)
        return stored and load(connection, request, stored.key)


def _values(request: PageRequest, question: Question) -> dict[str, object]:
    with request.site.office.connect() as connection:
        days = answer_due(connection, localtime(request.now).date()).rule.days
    return {
        "number": laws.SUPERVISION_GUIDE.number,
        "asker": question.asker,
        "respondent": question.respondent,
        "topic": question.topic or gist(question.text),
        "day": format_value(question.day),
        "days": days,
    }


def _parent(request: PageRequest, question: Question) -> tuple[str, str]:
    title = text(request.user.language, "written_questions.one", code=question.code)
    return title, question.path


def letter(request: PageRequest, key: str) -> Draft | None:
    question = _load(request, f"{LETTER}:{key}")
    if question is None:
        return None
    values = _values(request, question)
    return Draft(
        type="letter",
        title=say("written_questions.letter_title", **values),
        issuer="office",
        facts=say("written_questions.letter_facts", **values, text=question.text),
        text=say("written_questions.letter_text", **values),
        recipients=(
            question.respondent,
            say("written_questions.to_standing"),
            say("written_questions.to_asker", **values),
        ),
        parent=_parent(request, question),
        may_edit=keeps(request),
        lacks="written_questions.lacks_question" if question.stage == Stage.WITHDRAWN else "",
    )


def ruling(request: PageRequest, key: str) -> Draft | None:
    subject = f"{RULING}:{key}"
    question = _load(request, subject)
    if question is None:
        return None
    answer = next((one for one in question.answers if one.ruling_subject == subject), None)
    if answer is None or not answer.ruling:
        return None
    values = _values(request, question)
    facts = say(
        "written_questions.ruling_facts",
        **values,
        ruled_on=format_value(answer.ruled_on),
        replied_on=format_value(answer.replied_on),
        answer=answer.notation or format_value(answer.day),
        objection=answer.objection,
        decision=say(f"written_questions.decided_{Ruling(answer.ruling)}", **values),
        reasons=answer.ruling_text,
    )
    return Draft(
        type="notice",
        title=say("written_questions.ruling_title", **values),
        facts=facts,
        text=say("written_questions.ruling_closing"),
        recipients=(question.respondent, say("written_questions.to_asker", **values)),
        parent=_parent(request, question),
        may_edit=keeps(request),
    )
