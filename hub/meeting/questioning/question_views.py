"""How questioning looks to screens: to everybody seated, to the desk, and to oneself."""

from hub.meeting.conditions import business_room
from hub.meeting.public_record import has_closed_wording
from hub.meeting.questioning.promises import is_on_wall, is_shown
from hub.meeting.questioning.question_shapes import (
    IssueGroupShape,
    MyQuestionShape,
    OfficeHolderShape,
    PromiseShape,
    QuestioningPart,
    QuestionShape,
    QuestionsPart,
    QuestionTextShape,
    RoundShape,
    ShownPromiseShape,
)
from hub.meeting.questioning.question_stages import (
    called_in,
    latest_round,
    stage_of,
    turns_by_question,
)
from hub.meeting.questioning.written_answers import words_of
from hub.meeting.state.meeting import Meeting, Request
from hub.meeting.state.question_state import GroupStage, IssueGroup, OfficeHolder, Promise, Question

type _Turns = dict[str, list[Request]]


def questioning_part(meeting: Meeting, room: str) -> QuestioningPart:
    """Return who can be questioned, on what, and how far the questions have come."""
    room = business_room(meeting, room)
    now, turns = meeting.questioning, turns_by_question(meeting)
    called = called_in(meeting, room)
    heard = {
        question.id: _question(meeting, question, turns)
        for question in now.questions.values()
        if question.request is not None or question.id in turns
    }
    groups = [group for group in now.groups.values() if group.stage is not GroupStage.DROPPED]
    return QuestioningPart(
        holders={holder.person: _holder(holder) for holder in now.office_holders.values()},
        groups={group.id: _group(group) for group in groups},
        groups_order=tuple(group.id for group in groups),
        questions=heard,
        order=tuple(heard),
        least=min(meeting.settings.round_least, meeting.settings.round_most),
        most=meeting.settings.round_most,
        group=called.group if called else None,
        respondent=called.person if called else None,
        round=_round(meeting, room),
        promises=_shown_promises(meeting, room) or None,
    )


def _shown_promises(meeting: Meeting, room: str) -> dict[str, ShownPromiseShape]:
    return {
        promise.id: ShownPromiseShape(
            id=promise.id,
            body=promise.wording.body,
            text=promise.wording.text,
            shown_at=promise.showing.at,
            on_wall=is_on_wall(meeting, promise),
            item=promise.item,
            due=promise.wording.due or None,
        )
        for promise in meeting.questioning.promises.values()
        if promise.showing and promise.room == room and is_shown(meeting, promise)
    }


def _holder(office_holder: OfficeHolder) -> OfficeHolderShape:
    return OfficeHolderShape(
        person=office_holder.person,
        office=office_holder.office,
        body=office_holder.body,
        in_one=office_holder.in_one,
    )


def _group(group: IssueGroup) -> IssueGroupShape:
    return IssueGroupShape(
        id=group.id,
        title=group.title,
        respondents=group.respondents,
        stage=group.stage,
        item=group.item,
        vote=group.vote,
        decision=group.decision or None,
    )


def _question(meeting: Meeting, question: Question, turns: _Turns) -> QuestionShape:
    return QuestionShape(
        id=question.id,
        person=question.person,
        to=question.to,
        topic=question.topic,
        stage=stage_of(meeting, question, turns),
        group=question.group,
        item=question.item,
        request=question.request,
        due=question.answer.due if question.answer else None,
    )


def _round(meeting: Meeting, room: str) -> RoundShape | None:
    now = latest_round(meeting, room)
    if now is None:
        return None
    rounds = meeting.questioning.rounds.values()
    before = [entry for entry in rounds if (entry.room, entry.item) == (now.room, now.item)]
    return RoundShape(id=now.id, number=len(before), questions=now.questions, finished=now.finished)


def questions_part(meeting: Meeting) -> QuestionsPart:
    """Return every question with its words, and every promise, for the desk."""
    turns, now = turns_by_question(meeting), meeting.questioning
    return QuestionsPart(
        questions={
            question.id: _in_full(meeting, question, turns) for question in now.questions.values()
        },
        order=tuple(now.questions),
        promises={promise.id: _promise(meeting, promise) for promise in now.promises.values()},
        promises_order=tuple(now.promises),
    )


def _in_full(meeting: Meeting, question: Question, turns: _Turns) -> QuestionTextShape:
    answer = question.answer
    return QuestionTextShape(
        id=question.id,
        person=question.person,
        to=question.to,
        topic=question.topic,
        text=words_of(meeting, question),
        form=question.form,
        asked_at=question.asked_at,
        stage=stage_of(meeting, question, turns),
        group=question.group,
        why=answer.why if answer else None,
        due=answer.due if answer else None,
        received=(answer.received or None) if answer else None,
        document=(answer.document or None) if answer else None,
    )


def _promise(meeting: Meeting, promise: Promise) -> PromiseShape:
    wording = promise.wording
    return PromiseShape(
        id=promise.id,
        answer=promise.answer,
        person=promise.person,
        body=wording.body,
        text=wording.text,
        said_at=promise.said_at,
        wordings=len(promise.wordings),
        item=promise.item,
        question=promise.question,
        due=wording.due or None,
        withdrawn=promise.withdrawn or None,
        private=has_closed_wording(meeting, promise) or None,
    )


def own_questions(meeting: Meeting, person: str) -> dict[str, MyQuestionShape] | None:
    """Return a person's own questions, and those put to them once sorted into a group."""
    mine = {
        question.id: _mine(question)
        for question in meeting.questioning.questions.values()
        if question.person == person or (question.to == person and question.group is not None)
    }
    return mine or None


def _mine(question: Question) -> MyQuestionShape:
    answer = question.answer
    return MyQuestionShape(
        id=question.id,
        person=question.person,
        to=question.to,
        topic=question.topic,
        text=question.text,
        form=question.form,
        asked_at=question.asked_at,
        group=question.group,
        withdrawn=question.withdrawn or None,
        due=answer.due if answer else None,
        received=(answer.received or None) if answer else None,
    )
