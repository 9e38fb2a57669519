"""Copies what is public out of a session's record, field by field.

The record is read without its closed parts, but still holds what only minutes may tell: written
questions, the staff, the groups' discussions and annulled votes. What is not named here is not
published.

`frozen` has a vote's numbers of delegates as they were fixed for it. A `sheet` is the ballot of an
election or confidence vote.
"""

from collections import Counter
from collections.abc import Iterator
from datetime import datetime

from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.kinds import AttendanceKind, ResultStatus
from hub.meeting.sitting.attendance import HERE
from hub.meeting.verifiable.hashes import grouped
from hub.meeting.votes.descriptions import Description
from hub.record.question_shapes import QuestionRecord
from hub.record.shapes import ItemRecord, SittingRecord, SpeechRecord
from hub.record.vote_shapes import FrozenRecord, VoteRecord
from office.decisions.record.account import Account, to_local_time
from office.decisions.record.item_states import item_state
from office.kit.derived_columns import name_key, text_key
from office.public.publishing.sessions import public
from office.public.publishing.sessions.public import CHOICES, delegate_key
from office.public.publishing.sessions.shapes import Replaced
from office.text.privacy.private_details import mask_private

STANDING = ResultStatus.STANDS, ResultStatus.PARTLY_REPLACED
CAME = HERE | {AttendanceKind.LEFT_EARLY}


class SessionSerializer:
    """Builds the public form of one session.

    `names` lets votes show who chose what, where their own rule allows it too.
    """

    def __init__(self, account: Account, *, names: bool) -> None:
        self.account, self.export, self.names = account, account.export, names
        hall = {room.id for room in self.export.rooms if HALL in (room.id, room.joins)}
        self.speeches = [
            speech for speech in self.export.speeches if speech.room in hall and speech.ended_at
        ]
        declared = (vote for vote in self.export.votes if vote.status in STANDING)
        self.votes = {vote.id: vote for vote in declared if vote.room in hall}
        self.items = {item.id: item for item in self.export.agenda if item.id not in account.secret}
        self.groups = {group.id: group.name for group in self.export.groups}
        people = sorted(self.export.people, key=lambda person: name_key(person.name))
        self.keys = {
            person.id: delegate_key(person.id)
            for person in people
            if person.id in account.delegates
        }

    def session(self) -> public.Session:
        session = self.export.session
        questions = tuple(
            self._question(q) for q in self.export.questions if self._speech_ids(*q.asked)
        )
        votes = (self._vote(vote, vote.frozen) for vote in self.votes.values() if vote.frozen)
        return public.Session(
            id=self.account.session,
            name=session.name,
            council=session.council,
            term=session.term,
            number=session.number,
            kind=session.kind,
            venue=session.venue,
            starts=session.starts,
            ends=session.ends,
            stage=session.stage,
            mark=self.export.mark,
            sittings=tuple(map(_sitting, self.export.sittings)),
            agenda=tuple(map(self._item, self.items.values())),
            speeches=tuple(map(self._speech, self.speeches)),
            votes=tuple(sorted(votes, key=lambda vote: vote.at)),
            topics=tuple(self._topics()),
            questions=questions,
            promises=tuple(self._promises({question.id for question in questions})),
            delegates=tuple(
                sorted(self._delegates(), key=lambda delegate: text_key(delegate.group))
            ),
        )

    def _item(self, item: ItemRecord) -> public.Item:
        """Return an item's public form, with the last public vote that decided it."""
        votes = [
            decision.vote
            for decision in self.account.decisions
            if decision.item == item.id and decision.vote in self.votes
        ]
        return public.Item(
            session=self.account.session,
            id=item.id,
            place=self.account.places[item.id],
            title=item.title,
            kind=item.kind,
            sitting=item.sitting,
            stage=item.stage,
            state=item_state(self.export, item).value,
            presenter=self.account.name_of(item.presenter),
            parent=self._public_item(item.parent),
            minutes=item.minutes,
            started_at=_moment(item.started_at),
            vote=votes[-1] if votes else "",
        )

    def _speech(self, speech: SpeechRecord) -> public.Speech:
        return public.Speech(
            session=self.account.session,
            id=speech.id,
            item=self._public_item(speech.item),
            kind=speech.kind,
            sitting=self.account.by_number[int(speech.id)].sitting,
            speaker=self.account.name_of(speech.person),
            title=self._title(speech.person),
            group=self._group(speech.person),
            delegate=self.keys.get(speech.person, ""),
            at=to_local_time(speech.started_at),
            seconds=round((speech.spoken_ms or 0) / 1000),
        )

    def _vote(self, vote: VoteRecord, frozen: FrozenRecord) -> public.Vote:
        happenings = (
            happening for happening in self.account.happenings if happening.vote == vote.id
        )
        result, proven = vote.result, vote.result or vote.sheet
        replaced = tuple(
            _replaced(entry) for entry in self.export.votes if entry.id in vote.replaces
        )
        return public.Vote(
            session=self.account.session,
            id=vote.id,
            item=self._public_item(vote.item),
            title=vote.title,
            sitting=next(entry.sitting for entry in happenings if entry.name == "VoteOpened"),
            form=vote.form,
            at=to_local_time(vote.declared_at or vote.prepared_at),
            rule=vote.rule.name,
            rule_id=vote.rule.id,
            citation=vote.rule.citation,
            total=frozen.total,
            present=frozen.present,
            needed=(result or frozen).needed,
            base=(result or frozen).base,
            digest=proven.digest if proven else "",
            passed=result.passed if result else None,
            percent_total=result.percent_total if result else 0,
            percent_present=result.percent_present if result else 0,
            counts=_counts(vote, frozen),
            names=self._names(vote, frozen),
            candidates=tuple(_candidates(vote)),
            papers=_papers(vote),
            percent_of=vote.sheet.percent_of if vote.sheet else None,
            box_code=grouped(vote.box.code or "") if vote.box else "",
            unissued=vote.unissued,
            unreached={why.value: count for why, count in vote.unreached.items()},
            unreached_names=self._unreached_names(vote),
            replaces=replaced,
            repeat_reason=mask_private(vote.repeat_reason) if replaced else "",
            partly_replaced=vote.status is ResultStatus.PARTLY_REPLACED,
            description=self._description(vote),
        )

    def _description(self, vote: VoteRecord) -> Description | None:
        """Return what a vote was about, without the items that are not public, or None."""
        if not (description := self.account.descriptions.get(vote.id)):
            return None
        return replace(description, items=tuple(filter(self._public_item, description.items)))

    def _names(self, vote: VoteRecord, frozen: FrozenRecord) -> dict[str, str] | None:
        """Return each delegate's choice by key, or None if the choices are not public."""
        if not self.names or vote.choices is None:
            return None
        chose = dict.fromkeys(frozen.roll or (), "not_voted")
        chose |= {choice.person: choice.choice.value for choice in vote.choices}
        # Once mandates have changed or been suspended, there is no guess at who was away.
        if len(self.keys) == frozen.total and not self.account.had_suspensions:
            chose = dict.fromkeys(self.keys, "absent") | chose
        return {key: chose[person] for person, key in self.keys.items() if person in chose}

    def _unreached_names(self, vote: VoteRecord) -> dict[str, str]:
        """Return by key why a delegate could not be reached, if the choices are public."""
        people = vote.unreached_people if self.names and vote.choices is not None else {}
        return {key: people[who].value for who, key in self.keys.items() if who in people}

    def _topics(self) -> Iterator[public.Topic]:
        """Yield the groups of issues for questioning, with the offices that answer."""
        offices = {
            question.to: question.office
            if question.body in question.office
            else f"{question.office} {question.body}"
            for question in self.export.questions
        }
        for group in self.export.issue_groups:
            who = tuple(filter(None, (offices.get(p) or self._title(p) for p in group.respondents)))
            yield public.Topic(
                id=group.id, title=group.title, item=self._public_item(group.item), respondents=who
            )

    def _question(self, question: QuestionRecord) -> public.Question:
        return public.Question(
            session=self.account.session,
            id=question.id,
            item=self._public_item(question.item),
            subject=question.topic,
            topic=next(
                (group.id for group in self.export.issue_groups if group.id == question.group), ""
            ),
            asker=self.account.name_of(question.person),
            group=self._group(question.person),
            delegate=self.keys.get(question.person, ""),
            office=question.office,
            body=question.body,
            asked=self._speech_ids(*question.asked),
            answered=self._speech_ids(*question.answered),
            answered_in_private=question.answered_aloud and not question.answered,
            partly_private=self._runs_into_private(question),
            in_writing=question.in_writing is not None,
            due=question.due,
            received=question.received,
        )

    def _runs_into_private(self, question: QuestionRecord) -> bool:
        """Say whether the doors were closed at any time between a question and its item's end."""
        asked = min(
            speech.started_at for speech in self.speeches if speech.request in question.asked
        )
        happenings = (entry for entry in self.account.happenings if entry.item == question.item)
        ended = next(
            (
                event.at
                for event in happenings
                if event.name == "ItemFinished" and event.at >= asked
            ),
            None,
        )
        return any(
            (stretch.until is None or asked < stretch.until)
            and (ended is None or stretch.since < ended)
            for sitting in self.export.sittings
            for stretch in sitting.private
        )

    def _promises(self, questions: set[str]) -> Iterator[public.SpokenPromise]:
        """Yield the promises that were made in a public speech."""
        for promise in self.export.promises:
            if speeches := self._speech_ids(promise.answer):
                yield public.SpokenPromise(
                    id=promise.id,
                    question=promise.question if promise.question in questions else "",
                    speech=speeches[-1],
                    body=promise.body,
                    text=promise.text,
                    due=promise.due,
                    at=to_local_time(promise.said_at),
                )

    def _delegates(self) -> Iterator[public.Delegate]:
        """Yield each delegate with their attendance at the sittings held in public."""
        sittings = [
            sitting
            for sitting in self.export.sittings
            if sitting.opened_at and not _is_closed(sitting)
        ]
        rolls = self.account.rolls
        came = Counter(
            attendance.person
            for sitting in sittings
            for attendance in sitting.attendance
            if attendance.kind in CAME and attendance.person in rolls[sitting.id].delegates
        )
        listed = Counter(person for sitting in sittings for person in rolls[sitting.id].delegates)
        for person, key in self.keys.items():
            member = self.account.people[person]
            constituency = self.account.constituencies.get(person)
            yield public.Delegate(
                key=key,
                name=member.name,
                title=member.title,
                group=self._group(person),
                attended=came[person],
                sittings=listed[person],
                in_office=member.mandate or person in self.account.suspended,
                constituency=(constituency,) if constituency else (),
            )

    def _speech_ids(self, *requests: str) -> tuple[str, ...]:
        """Return the ids of the public speeches that were made on some requests to speak."""
        return tuple(speech.id for speech in self.speeches if speech.request in requests)

    def _public_item(self, item: str | None) -> str:
        """Return an item's id if the item is public, else ""."""
        return item if item in self.items else ""

    def _title(self, person: str) -> str:
        result = self.account.people.get(person)
        return result.title if result else ""

    def _group(self, person: str) -> str:
        result = self.account.people.get(person)
        return self.groups.get(result.group or "", "") if result else ""


def _sitting(sitting: SittingRecord) -> public.Sitting:
    closed = _is_closed(sitting)
    return public.Sitting(
        id=sitting.id,
        title="" if closed else sitting.title,
        starts=sitting.starts,
        ends=sitting.ends,
        stage=sitting.stage,
        closed=closed,
        opened_at=_moment(sitting.opened_at),
        closed_at=_moment(sitting.closed_at),
        present=0 if closed else sitting.present,
        total=0 if closed else sitting.total,
    )


def _is_closed(sitting: SittingRecord) -> bool:
    """Return whether a sitting was closed to the public from its opening."""
    return sitting.closed and all(stretch.since == sitting.opened_at for stretch in sitting.private)


def _replaced(vote: VoteRecord) -> Replaced:
    """Return the short form of an earlier result that a later vote has replaced."""
    return Replaced(
        at=to_local_time(vote.declared_at or vote.prepared_at),
        passed=vote.result.passed if vote.result else None,
        in_favour=vote.tally.in_favour if vote.tally else 0,
        base=vote.result.base if vote.result else 0,
    )


def _counts(vote: VoteRecord, frozen: FrozenRecord) -> dict[str, int]:
    """Return a vote's count for each choice; nothing for a ballot on persons."""
    if vote.sheet or not (tally := vote.tally):
        return {}
    not_voted = tally.not_voted - vote.unissued
    counts = (tally.in_favour, tally.against, tally.abstain, not_voted, frozen.absent)
    if_any = {"unissued": vote.unissued, "invalid": tally.invalid}
    return dict(zip(CHOICES, counts, strict=True)) | {key: n for key, n in if_any.items() if n}


def _papers(vote: VoteRecord) -> dict[str, int]:
    """Return how many ballot papers were issued, returned, valid and invalid."""
    if not (sheet := vote.sheet):
        return {}
    payload = {
        "issued": sheet.issued,
        "returned": sheet.returned,
        "valid": sheet.valid,
        "invalid": sheet.invalid,
    }
    return {name: count for name, count in payload.items() if count is not None}


def _candidates(vote: VoteRecord) -> Iterator[public.Candidate]:
    """Yield each person on a ballot on persons, with counts and outcome. Other votes have none."""
    for sheet_line in vote.sheet.lines if vote.sheet else ():
        counts = {mark.value: count for mark, count in (sheet_line.counts or {}).items()}
        yield public.Candidate(
            name=sheet_line.name,
            posts=sheet_line.posts,
            counts=counts,
            outcome=sheet_line.outcome or "",
        )


def _moment(at: str | None) -> datetime | None:
    return to_local_time(at) if at else None
