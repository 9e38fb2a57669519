"""Words the Office's forwarding letter and the Standing Committee's ruling."""

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.rules import laws
from hub.web.requests import PageRequest
from office.kit.rights import actor_of, may
from office.kit.tabular.cells import format_value
from office.kit.text import gist
from office.oversight.written_questions.hooks import question_of
from office.oversight.written_questions.operations import answer_due
from office.oversight.written_questions.queries import READ, keeps, load
from office.oversight.written_questions.recipients import Recipient, Recipients
from office.oversight.written_questions.rules import LETTER, RULING, Question, Ruling, Stage
from office.papers.outgoing.operations import State
from office.papers.paperwork.drafts import PaperDraft, say
from office.papers.paperwork.store import last_editions


def _load(request: PageRequest, subject: str) -> Question | None:
    if not may(actor_of(request), READ, None):
        return None
    stored = question_of(request.db, subject)
    return stored and load(request.db, request, stored.key)


def _recipient(request: PageRequest, question: Question, subject: str) -> Recipient:
    """Return the recipient whom a paper names. For an issued paper, it is the one of its day."""
    edition = last_editions(request.db, [subject]).get(subject)
    issued_on = edition.day if edition and edition.state == State.ISSUED else None
    return Recipients(request.db, issued_on or request.today).of(question)


def _copy_for(recipient: Recipient) -> tuple[str, ...]:
    """Return the recipient's line among those who get a copy, if it is a delegate."""
    return (say("written_questions.to_asker", asker=recipient.name),) if recipient.person else ()


def _values(request: PageRequest, question: Question, recipient: Recipient) -> dict[str, object]:
    reader = say("written_questions.reader_asker")
    if recipient.asker_left:
        key = "reader_delegate" if recipient.person else "reader_standing"
        reader = say(f"written_questions.{key}", name=recipient.name)
    days = answer_due(request.db, localtime(request.now).date()).rule.days
    return {
        "number": laws.SUPERVISION_GUIDE.number,
        "asker": question.asker,
        "respondent": question.respondent,
        "topic": question.topic or gist(question.text),
        "day": format_value(question.day),
        "days": days,
        "reader": reader,
    }


def _parent(request: PageRequest, question: Question) -> tuple[str, str]:
    title = text(request.user.language, "written_questions.one", code=question.code)
    return title, question.path


def letter_draft(request: PageRequest, key: str) -> PaperDraft | None:
    question = _load(request, f"{LETTER}:{key}")
    if question is None:
        return None
    recipient = _recipient(request, question, question.letter_subject)
    values = _values(request, question, recipient)
    facts = say("written_questions.letter_facts", **values, text=question.text)
    if recipient.asker_left:
        last_day = format_value(recipient.asker_left)
        facts += "\n" + say("written_questions.letter_left", **values, last_day=last_day)
    return PaperDraft(
        type="letter",
        title=say("written_questions.letter_title", **values),
        issuer="office",
        facts=facts,
        text=say("written_questions.letter_text", **values),
        recipients=(
            question.respondent,
            say("written_questions.to_standing"),
            *_copy_for(recipient),
        ),
        parent=_parent(request, question),
        may_edit=keeps(request),
        lacks="written_questions.lacks_question" if question.stage == Stage.WITHDRAWN else "",
    )


def ruling_draft(request: PageRequest, key: str) -> PaperDraft | None:
    subject = f"{RULING}:{key}"
    question = _load(request, subject)
    if question is None:
        return None
    answer = next((given for given in question.answers if given.ruling_subject == subject), None)
    if answer is None or not answer.ruling:
        return None
    recipient = _recipient(request, question, subject)
    values = _values(request, question, recipient)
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
    return PaperDraft(
        type="notice",
        title=say("written_questions.ruling_title", **values),
        facts=facts,
        text=say("written_questions.ruling_closing"),
        recipients=(question.respondent, *_copy_for(recipient)),
        parent=_parent(request, question),
        may_edit=keeps(request),
    )
