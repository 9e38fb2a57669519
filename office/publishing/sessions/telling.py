"""Copies what is public out of a strictly open account, field by field.

The account also holds what only minutes may tell: reasons for absence, written questions, the
staff, the groups' discussions and annulled votes. What is not named here stays inside.
"""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from hub.meeting.base import HALL
from hub.meeting.kinds import AttendanceKind, VoteStage
from hub.meeting.sitting.attendance import HERE
from hub.meeting.verifiable.hashes import grouped
from office.kit.derived_columns import name_key, text_key
from office.publishing.sessions import public
from office.publishing.sessions.public import CHOICES, delegate_key
from office.record.account import in_the_hall

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from hub.record.question_shapes import QuestionRecord
    from hub.record.shapes import ItemRecord, SittingRecord, SpeechRecord
    from hub.record.vote_shapes import FrozenRecord, VoteRecord
    from office.record.account import Account

CAME = HERE | {AttendanceKind.LEFT_EARLY}


class Telling:
    """`names` lets votes show who chose what, where their own rule allows it too."""

    def __init__(self, account: Account, *, names: bool) -> None:
        self.account, self.export, self.names = account, account.export, names
        hall = {one.id for one in self.export.rooms if HALL in (one.id, one.joins)}
        self.speeches = [one for one in self.export.speeches if one.room in hall and one.ended_at]
        declared = (one for one in self.export.votes if one.stage is VoteStage.DECLARED)
        self.votes = {one.id: one for one in declared if one.room in hall}
        self.items = {one.id: one for one in self.export.agenda if one.id not in account.secret}
        self.groups = {one.id: one.name for one in self.export.groups}
        # Somebody may have voted and then lost their mandate.
        voters = {who for it in self.votes.values() if it.frozen for who in it.frozen.roll or ()}
        people = sorted(self.export.people, key=lambda one: name_key(one.name))
        self.keys = {it.id: delegate_key(it.id) for it in people if it.mandate or it.id in voters}

    def session(self) -> public.Session:
        """Return all that the journal gives; the office's own papers are added to it."""
        it = self.export.session
        questions = tuple(self._question(q) for q in self.export.questions if self._said(*q.asked))
        votes = (self._vote(one, one.frozen) for one in self.votes.values() if one.frozen)
        return public.Session(
            id=self.account.session, name=it.name, council=it.council, term=it.term,
            number=it.number, kind=it.kind, venue=it.venue, starts=it.starts, ends=it.ends,
            stage=it.stage, mark=self.export.mark,
            sittings=tuple(map(_sitting, self.export.sittings)),
            agenda=tuple(map(self._item, self.items.values())),
            speeches=tuple(map(self._speech, self.speeches)),
            votes=tuple(sorted(votes, key=lambda one: one.at)),
            topics=tuple(self._topics()),
            questions=questions,
            promises=tuple(self._promises({one.id for one in questions})),
            delegates=tuple(sorted(self._delegates(), key=lambda one: text_key(one.group))),
        )  # fmt: skip

    def _item(self, it: ItemRecord) -> public.Item:
        votes = [d.vote for d in self.account.decisions if d.item == it.id and d.vote in self.votes]
        return public.Item(
            session=self.account.session, id=it.id, place=self.account.places[it.id],
            title=it.title, kind=it.kind, sitting=it.sitting, stage=it.stage,
            presenter=self.account.name_of(it.presenter), parent=self._named(it.parent),
            minutes=it.minutes, started_at=_moment(it.started_at), vote=votes[-1] if votes else "",
        )  # fmt: skip

    def _speech(self, it: SpeechRecord) -> public.Speech:
        return public.Speech(
            session=self.account.session, id=it.id, item=self._named(it.item), kind=it.kind,
            sitting=self.account.by_number[int(it.id)].sitting,
            speaker=self.account.name_of(it.person), title=self._title(it.person),
            group=self._group(it.person), delegate=self.keys.get(it.person, ""),
            at=in_the_hall(it.started_at), seconds=round((it.spoken_ms or 0) / 1000),
        )  # fmt: skip

    def _vote(self, it: VoteRecord, frozen: FrozenRecord) -> public.Vote:
        own = (one for one in self.account.happenings if one.vote == it.id)
        result, proven = it.result, it.result or it.sheet
        return public.Vote(
            session=self.account.session, id=it.id, item=self._named(it.item), title=it.title,
            sitting=next(one.sitting for one in own if one.name == "VoteOpened"),
            form=it.form, at=in_the_hall(it.declared_at or it.prepared_at),
            rule=it.rule.name, rule_id=it.rule.id, citation=it.rule.citation,
            total=frozen.total, present=frozen.present,
            needed=(result or frozen).needed, base=(result or frozen).base,
            digest=proven.digest if proven else "",
            passed=result.passed if result else None,
            percent_total=result.percent_total if result else 0,
            percent_present=result.percent_present if result else 0,
            counts=_counts(it, frozen), names=self._names(it, frozen),
            candidates=tuple(_candidates(it)), papers=_papers(it),
            percent_of=it.sheet.percent_of if it.sheet else None,
            box_code=grouped(it.box.code or "") if it.box else "", unissued=it.unissued,
        )  # fmt: skip

    def _names(self, vote: VoteRecord, frozen: FrozenRecord) -> dict[str, str] | None:
        if not self.names or vote.choices is None:
            return None
        chose = dict.fromkeys(frozen.roll or (), "not_voted")
        chose |= {one.person: one.choice.value for one in vote.choices}
        if len(self.keys) == frozen.total:  # else mandates have changed: no guess at who was away
            chose = dict.fromkeys(self.keys, "absent") | chose
        return {key: chose[person] for person, key in self.keys.items() if person in chose}

    def _topics(self) -> Iterator[public.Topic]:
        offices = {
            one.to: one.office if one.body in one.office else f"{one.office} {one.body}"
            for one in self.export.questions
        }
        for it in self.export.issue_groups:
            who = tuple(filter(None, (offices.get(p) or self._title(p) for p in it.respondents)))
            yield public.Topic(id=it.id, title=it.title, item=self._named(it.item), respondents=who)

    def _question(self, it: QuestionRecord) -> public.Question:
        return public.Question(
            session=self.account.session, id=it.id, item=self._named(it.item), subject=it.topic,
            topic=next((one.id for one in self.export.issue_groups if one.id == it.group), ""),
            asker=self.account.name_of(it.person), group=self._group(it.person),
            delegate=self.keys.get(it.person, ""), office=it.office, body=it.body,
            asked=self._said(*it.asked), answered=self._said(*it.answered),
            in_writing=it.in_writing is not None, due=it.due, received=it.received,
        )  # fmt: skip

    def _promises(self, questions: set[str]) -> Iterator[public.Promise]:
        for it in self.export.promises:
            if speeches := self._said(it.answer):
                yield public.Promise(
                    id=it.id, question=it.question if it.question in questions else "",
                    speech=speeches[-1], body=it.body, text=it.text, due=it.due,
                    at=in_the_hall(it.said_at),
                )  # fmt: skip

    def _delegates(self) -> Iterator[public.Delegate]:
        held = [one for one in self.export.sittings if one.opened_at and not _is_closed(one)]
        came = Counter(it.person for one in held for it in one.attendance if it.kind in CAME)
        listed = Counter(it.person for one in held for it in one.attendance)
        for person, key in self.keys.items():
            it = self.account.people[person]
            yield public.Delegate(
                key=key, name=it.name, title=it.title, group=self._group(person),
                attended=came[person], sittings=len(held) if it.mandate else listed[person],
                in_office=it.mandate,
            )  # fmt: skip

    def _said(self, *requests: str) -> tuple[str, ...]:
        return tuple(one.id for one in self.speeches if one.request in requests)

    def _named(self, item: str | None) -> str:
        return item if item in self.items else ""

    def _title(self, person: str) -> str:
        found = self.account.people.get(person)
        return found.title if found else ""

    def _group(self, person: str) -> str:
        found = self.account.people.get(person)
        return self.groups.get(found.group or "", "") if found else ""


def _sitting(it: SittingRecord) -> public.Sitting:
    closed = _is_closed(it)
    return public.Sitting(
        id=it.id, title="" if closed else it.title, starts=it.starts, ends=it.ends, stage=it.stage,
        closed=closed, opened_at=_moment(it.opened_at), closed_at=_moment(it.closed_at),
        present=0 if closed else it.present, total=0 if closed else it.total,
    )  # fmt: skip


def _is_closed(sitting: SittingRecord) -> bool:
    """Say whether no part of it is open to the public."""
    return sitting.closed and all(one.since == sitting.opened_at for one in sitting.private)


def _counts(vote: VoteRecord, frozen: FrozenRecord) -> dict[str, int]:
    if vote.sheet or not (it := vote.tally):
        return {}
    counts = (it.in_favour, it.against, it.abstain, vote.silent, frozen.absent)
    if_any = {"unissued": vote.unissued, "invalid": it.invalid}
    return dict(zip(CHOICES, counts, strict=True)) | {key: n for key, n in if_any.items() if n}


def _papers(vote: VoteRecord) -> dict[str, int]:
    if not (it := vote.sheet):
        return {}
    told = {"issued": it.issued, "returned": it.returned, "valid": it.valid, "invalid": it.invalid}
    return {name: count for name, count in told.items() if count is not None}


def _candidates(vote: VoteRecord) -> Iterator[public.Candidate]:
    for it in vote.sheet.lines if vote.sheet else ():
        counts = {mark.value: count for mark, count in (it.counts or {}).items()}
        yield public.Candidate(
            name=it.name, posts=it.posts, counts=counts, outcome=it.outcome or ""
        )


def _moment(at: str | None) -> datetime | None:
    return in_the_hall(at) if at else None
