"""Questioning as an export tells of it: to those who follow it up, and to the public."""

from datetime import date
from typing import TypedDict

from msgspec import structs

from hub.catalogue import text
from hub.meeting.kinds import RequestKind, RequestStage
from hub.meeting.questioning.question_stages import ASKS, stage_of, turns_by_question
from hub.meeting.questioning.written_answers import words_of
from hub.meeting.state.meeting import Meeting, Request
from hub.meeting.state.question_state import GroupStage, Promise, Question, QuestionStage, Wording
from hub.record.may_leave import only_listed
from hub.record.public import Reader
from hub.record.question_shapes import (
    IssueGroupRecord,
    PromiseRecord,
    QuestionRecord,
    Questions,
    VerdictRecord,
    WordingRecord,
)

HEARD = frozenset({RequestStage.SPOKEN, RequestStage.SPEAKING})
DAYS = ("questioned", "due", "received", "document")
SCHEMA = "nghitruong-questions/1"


class QuestionLists(TypedDict):
    """The three lists, by the names a session's export has for them."""

    issue_groups: tuple[IssueGroupRecord, ...]
    questions: tuple[QuestionRecord, ...]
    promises: tuple[PromiseRecord, ...]


def of_session(meeting: Meeting, reader: Reader) -> QuestionLists:
    """Return the groups of issues, the questions and the promises this reader may know."""
    lists = QuestionLists(
        issue_groups=groups(reader.known, reader),
        questions=questions(meeting, reader),
        promises=promises(reader.known, reader),
    )
    return only_listed(lists) if reader.public else lists


def followed_up(meeting: Meeting, reader: Reader, language: str, today: date) -> Questions:
    """Return all that is followed up after the session as of a day, as a file of its own."""
    result, day = of_session(meeting, reader), today.isoformat()
    return Questions(
        schema=SCHEMA,
        mark=text(language, f"cli.export_mark_{meeting.mark}") if meeting.mark else "",
        session=meeting.session.name,
        council=meeting.session.council,
        as_of=day,
        overdue=tuple(
            question.id
            for question in result["questions"]
            if question.due and not question.received and question.due < day
        ),
        late=tuple(
            promise.id
            for promise in result["promises"]
            if promise.due and not promise.withdrawn and promise.due < day
        ),
        groups=result["issue_groups"],
        questions=result["questions"],
        promises=result["promises"],
        verdicts={},
    )


def with_verdicts(export: Questions, verdicts: dict[str, VerdictRecord]) -> Questions:
    """Add the verdicts on the export's standing promises. One that was kept is no longer late."""
    own = {
        promise.id: verdicts[promise.id]
        for promise in export.promises
        if promise.id in verdicts and not promise.withdrawn
    }
    late = tuple(id for id in export.late if id not in own or not own[id].kept_on)
    return structs.replace(export, late=late, verdicts=own)


def groups(meeting: Meeting, reader: Reader) -> tuple[IssueGroupRecord, ...]:
    """Return the groups of issues; the public learns of those the council has decided on."""
    return tuple(
        IssueGroupRecord(
            id=group.id,
            title=group.title,
            respondents=group.respondents,
            item=group.item,
            stage=group.stage,
            vote=group.vote,
            decision=group.decision,
        )
        for group in meeting.questioning.groups.values()
        if not reader.public or (group.stage is GroupStage.ADOPTED and reader.sees_item(group.item))
    )


def questions(meeting: Meeting, reader: Reader) -> tuple[QuestionRecord, ...]:
    """Return the questions; the public learns of those heard in public, and how they ended."""
    known = reader.known
    turns, known_turns = turns_by_question(meeting), turns_by_question(known)
    records = []
    for key, question in known.questioning.questions.items():
        heard = [turn for turn in known_turns.get(key, []) if turn.stage in HEARD]
        if not reader.public or (heard and reader.sees_item(question.item)):
            stage = stage_of(meeting, meeting.questioning.questions[key], turns)
            records.append(_question(known, question, heard, reader, stage))
    return tuple(records)


def _question(
    meeting: Meeting, question: Question, heard: list[Request], reader: Reader, stage: QuestionStage
) -> QuestionRecord:
    holder = meeting.questioning.office_holders.get(question.to)
    answer = question.answer
    return QuestionRecord(
        id=question.id,
        person=question.person,
        to=question.to,
        office=holder.office if holder else "",
        body=holder.body if holder else "",
        group=question.group,
        item=question.item,
        topic=question.topic,
        text="" if reader.public else words_of(meeting, question),
        form=question.form,
        handed_in_at=reader.moment(question.asked_at),
        handed_in_on=(question.day or reader.day(question.asked_at).isoformat())
        if question.form
        else "",
        stage=stage,
        asked=tuple(turn.id for turn in heard if turn.kind in ASKS),
        answered=tuple(turn.id for turn in heard if turn.kind is RequestKind.ANSWER),
        in_writing=answer.why if answer else None,
        **{name: getattr(answer, name) if answer else "" for name in DAYS},
    )


def promises(meeting: Meeting, reader: Reader) -> tuple[PromiseRecord, ...]:
    """Return the promises; the public learns of those that stand and were made in public."""
    return tuple(
        _promise(promise, reader)
        for promise in meeting.questioning.promises.values()
        if not reader.public or not promise.withdrawn
    )


def _promise(promise: Promise, reader: Reader) -> PromiseRecord:
    return PromiseRecord(
        id=promise.id,
        number=int(promise.id),
        body=promise.wording.body,
        person=promise.person,
        text=promise.wording.text,
        due=promise.wording.due,
        question=promise.question,
        item=promise.item if reader.sees_item(promise.item) else None,
        room=promise.room,
        answer=promise.answer,
        answer_number=int(promise.answer),
        said_at=reader.moment(promise.said_at),
        wordings=()
        if reader.public
        else tuple(_wording(each, reader) for each in promise.wordings),
        withdrawn=promise.withdrawn,
    )


def _wording(wording: Wording, reader: Reader) -> WordingRecord:
    return WordingRecord(
        at=reader.moment(wording.at),
        by=wording.by,
        body=wording.body,
        text=wording.text,
        due=wording.due,
        reason=wording.reason,
    )
