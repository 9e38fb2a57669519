"""The lines of the floor: speeches, written opinions, groups' summaries, questions and promises."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.state.question_state import OfficeHolder, QuestionStage
from office.kit.written import calendar, length
from office.record.drafting.lines import Line, listed, sentence, unstopped

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from hub.record.question_shapes import QuestionRecord
    from hub.record.shapes import SpeechRecord
    from office.record.account import Account
    from office.record.drafting.lines import Said, Wording

NOT_PUT = frozenset({QuestionStage.WITHDRAWN, QuestionStage.REJECTED})


def lines(account: Account, wording: Wording, said: Mapping[str, Said]) -> Iterator[Line]:
    for speech in account.export.speeches:
        line = _speech(account, wording, speech)
        yield line
        if (words := said.get(speech.id)) and words.text.strip():
            text = wording.block("said" if words.confirmed else "said_machine", words=words.text)
            yield replace(line, key=f"said:{speech.id}", text=text)
    for question in account.export.questions:
        if question.stage not in NOT_PUT:
            yield from _question(account, wording, question)
    yield from _opinions(account, wording)
    yield from _promises(account, wording)
    for one in account.summaries:
        points = listed(map(unstopped, one.points))
        text = wording.block("summary", room=one.room, count=one.opinions, points=points)
        yield Line(key=f"summary:{one.number}", text=text, events=(one.number,), item=one.item)


def who(account: Account, wording: Wording, person: str) -> str:
    """Return a delegate with their group, anybody else with their title."""
    found = account.people[person]
    if not found.mandate:
        return f"{found.name} ({found.title})" if found.title else found.name
    group = next((one.name for one in account.export.groups if one.id == found.group), "")
    name = wording.word("record.delegate", name=found.name)
    # "Tổ đại biểu số 1 - các phường …" is known by its first part.
    return f"{name} ({group.partition(' - ')[0]})" if group else name


def respondent(name: str, question: QuestionRecord) -> str:
    """Return who is questioned, with office and body: "Giám đốc" alone names nobody."""
    holder = OfficeHolder(person=question.to, office=question.office, body=question.body)
    post = (holder.in_one or f"{holder.office} {holder.body}").strip()
    return f"{name} ({post})" if post else name


def _speech(account: Account, wording: Wording, speech: SpeechRecord) -> Line:
    spoken = speech.spoken_ms
    room = next(one.name for one in account.export.rooms if one.id == speech.room)
    text = wording.block(
        "speech" if spoken is not None else "speaking",
        who=who(account, wording, speech.person),
        kind=wording.word(f"record.speaks_{speech.kind}"),
        where="" if speech.room == HALL else wording.word("record.in_room", room=room),
        hour=wording.hour(speech.started_at),
        length=length(wording.language, round((spoken or 0) / 1000)),
    )
    item, events = speech.item or "", (int(speech.id),)
    return Line(key=f"speech:{speech.id}", text=text, events=events, item=item, speech=speech.id)


def _question(account: Account, wording: Wording, question: QuestionRecord) -> Iterator[Line]:
    """A question stands below the speech in which it was asked, or where it was handed in."""
    asked = [int(one.id) for one in account.export.speeches if one.request in question.asked]
    events = (*asked[:1], int(question.id))
    to = respondent(account.name_of(question.to), question)
    named = {"who": who(account, wording, question.person), "to": to}
    words = question.text.strip() or question.topic.strip()
    block = "question_written" if not asked else "question" if words else "questioned"
    text = wording.block(block, words=sentence(words or "…"), **named)
    line = Line(key=f"question:{question.id}", text=text, events=events, item=question.item or "")
    if asked or question.form or question.due:
        yield line
    if question.due:
        block = "answer_received" if question.received else "answer_due"
        days = {"due": calendar(question.due), "received": calendar(question.received)}
        text = wording.block(block, to=to, document=question.document, **days)
        yield replace(line, key=f"answer:{question.id}", text=text)


def _opinions(account: Account, wording: Wording) -> Iterator[Line]:
    written = {one.at: one.number for one in account.happenings if one.name == "OpinionWritten"}
    questions = {one.id for one in account.export.questions}
    for one in account.export.requests:
        if one.opinion and one.opinion_at in written and one.id not in questions:
            named = who(account, wording, one.person)
            text = wording.block("opinion", who=named, words=sentence(one.opinion))
            events = (written[one.opinion_at],)
            yield Line(key=f"opinion:{one.id}", text=text, events=events, item=one.item or "")


def _promises(account: Account, wording: Wording) -> Iterator[Line]:
    for one in account.export.promises:
        if not one.withdrawn:
            block, words = "promise_by" if one.due else "promise", sentence(one.text)
            text = wording.block(block, body=one.body, words=words, due=calendar(one.due))
            yield Line(
                key=f"promise:{one.id}", text=text, events=(one.number,), item=one.item or ""
            )
