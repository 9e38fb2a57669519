"""The paragraphs about speeches, written opinions, groups' summaries, questions and promises."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.kinds import RequestKind
from hub.meeting.state.question_state import OfficeHolder, QuestionStage
from hub.record.question_shapes import QuestionRecord
from hub.record.shapes import SpeechRecord
from office.decisions.record.account import Account
from office.decisions.record.drafting.wording import (
    DraftParagraph,
    SpeechText,
    Wording,
    as_clause,
    join_clauses,
    sentence,
)
from office.kit.formats import format_days_off, format_duration
from office.kit.text import capfirst

NOT_PUT = frozenset({QuestionStage.WITHDRAWN, QuestionStage.REJECTED})


def paragraphs(
    account: Account, wording: Wording, transcripts: Mapping[str, SpeechText]
) -> Iterator[DraftParagraph]:
    """Yield all paragraphs of the discussion, unordered. `transcripts` has the speeches' words."""
    for speech in account.export.speeches:
        paragraph = _speech(account, wording, speech)
        yield paragraph
        if answered := join_clauses(_answered(account, wording, speech)):
            text = wording.block("answers", questions=answered)
            yield replace(paragraph, key=f"answers:{speech.id}", text=text, speech="")
        if (words := transcripts.get(speech.id)) and words.text.strip():
            text = wording.block("said" if words.confirmed else "said_machine", words=words.text)
            yield replace(paragraph, key=f"said:{speech.id}", text=text)
    for question in account.export.questions:
        if question.stage not in NOT_PUT:
            yield from _question(account, wording, question)
    yield from _opinions(account, wording)
    yield from _promises(account, wording)
    for summary in account.summaries:
        points = join_clauses(map(as_clause, summary.points))
        text = wording.block("summary", room=summary.room, count=summary.opinions, points=points)
        yield DraftParagraph(
            key=f"summary:{summary.number}", text=text, events=(summary.number,), item=summary.item
        )


def describe_speaker(account: Account, wording: Wording, person: str) -> str:
    speaker = account.people[person]
    if person not in account.delegates:
        name = account.polite_name(person, wording.language)
        name = name[:1].upper() + name[1:]  # it starts a sentence
        titled = speaker.title and speaker.title != account.apart.get(person)
        return f"{name} ({speaker.title})" if titled else name
    group = next((entry.name for entry in account.export.groups if entry.id == speaker.group), "")
    name = wording.word("record.delegate", name=speaker.name)
    # "Tổ đại biểu số 1 - các phường …" is known by its first part.
    known_by = dict.fromkeys(filter(None, (group.partition(" - ")[0], account.apart.get(person))))
    return f"{name} ({', '.join(known_by)})" if known_by else name


def speaker_of(account: Account, wording: Wording, speech: SpeechRecord) -> str:
    """Return who gave a speech. One who answers or explains speaks in their office."""
    if speech.kind not in (RequestKind.ANSWER, RequestKind.EXPLANATION):
        return describe_speaker(account, wording, speech.person)
    name = capfirst(account.polite_name(speech.person, wording.language))
    asked = [question for question in account.export.questions if question.to == speech.person]
    answered = [question for question in asked if speech.request in question.answered]
    if questions := answered or asked:
        return respondent(name, questions[0])
    title = account.people[speech.person].title
    if title and title != account.apart.get(speech.person):
        return f"{name} ({title})"
    return describe_speaker(account, wording, speech.person)


def respondent(name: str, question: QuestionRecord) -> str:
    """Return the name of who is questioned, with their office and body.

    The office alone, such as "Giám đốc", names nobody.
    """
    holder = OfficeHolder(person=question.to, office=question.office, body=question.body)
    post = (holder.in_one or f"{holder.office} {holder.body}").strip()
    return f"{name} ({post})" if post else name


def _speech(account: Account, wording: Wording, speech: SpeechRecord) -> DraftParagraph:
    spoken = speech.spoken_ms
    room = next(entry.name for entry in account.export.rooms if entry.id == speech.room)
    text = wording.block(
        "speech" if spoken is not None else "speaking",
        who=speaker_of(account, wording, speech),
        kind=wording.word(f"record.speaks_{speech.kind}"),
        where="" if speech.room == HALL else wording.word("record.in_room", room=room),
        hour=wording.hour(speech.started_at),
        length=format_duration(wording.language, round((spoken or 0) / 1000)),
    )
    item, events = speech.item or "", (int(speech.id),)
    return DraftParagraph(
        key=f"speech:{speech.id}", text=text, events=events, item=item, speech=speech.id
    )


def _answered(account: Account, wording: Wording, answer: SpeechRecord) -> Iterator[str]:
    """Yield a phrase for each question that a speech answers.

    It gives the time and topic, since one delegate may have asked several.
    """
    for question in account.export.questions:
        if answer.request not in question.answered:
            continue
        asking = (speech for speech in account.export.speeches if speech.request in question.asked)
        if asked := next(asking, None):
            yield wording.word(
                "record.question_on" if question.topic.strip() else "record.question_of",
                name=account.distinct_name(question.person),
                hour=wording.hour(asked.started_at),
                topic=as_clause(question.topic),
            )


def _question(
    account: Account, wording: Wording, question: QuestionRecord
) -> Iterator[DraftParagraph]:
    """Yield the paragraphs for a question and for its written answer.

    They stand below the speech in which it was asked, or where it was handed in.
    """
    asked = [
        int(speech.id) for speech in account.export.speeches if speech.request in question.asked
    ]
    events = (*asked[:1], int(question.id))
    to = respondent(account.distinct_name(question.to), question)
    named = {"who": describe_speaker(account, wording, question.person), "to": to}
    words = question.text.strip() or question.topic.strip()
    block = "question_written" if not asked else "question" if words else "questioned"
    text = wording.block(block, words=sentence(words or "…"), **named)
    paragraph = DraftParagraph(
        key=f"question:{question.id}", text=text, events=events, item=question.item or ""
    )
    if asked or question.form or question.due:
        yield paragraph
    if question.due:
        block = "answer_received" if question.received else "answer_due"
        days = {
            "due": format_days_off(question.due),
            "received": format_days_off(question.received),
        }
        text = wording.block(block, to=to, document=question.document, **days)
        yield replace(paragraph, key=f"answer:{question.id}", text=text)


def _opinions(account: Account, wording: Wording) -> Iterator[DraftParagraph]:
    written = {
        happening.at: happening.number
        for happening in account.happenings
        if happening.name == "OpinionWritten"
    }
    questions = {question.id for question in account.export.questions}
    for request in account.export.requests:
        if request.opinion and request.opinion_at in written and request.id not in questions:
            named = describe_speaker(account, wording, request.person)
            text = wording.block("opinion", who=named, words=sentence(request.opinion))
            events = (written[request.opinion_at],)
            yield DraftParagraph(
                key=f"opinion:{request.id}", text=text, events=events, item=request.item or ""
            )


def _promises(account: Account, wording: Wording) -> Iterator[DraftParagraph]:
    """Yield a paragraph for each promise that was not withdrawn."""
    for promise in account.export.promises:
        if not promise.withdrawn:
            block, words = "promise_by" if promise.due else "promise", sentence(promise.text)
            text = wording.block(
                block, body=promise.body, words=words, due=format_days_off(promise.due)
            )
            yield DraftParagraph(
                key=f"promise:{promise.id}",
                text=text,
                events=(promise.number,),
                item=promise.item or "",
            )
