"""Makes an account while a journal is proven, and leaves out what its readers may not know."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, TypeVar

from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.kinds import SeriesKind, VoteStage
from hub.meeting.sitting.namesakes import apart
from hub.meeting.sitting.rooms import PresidingHandedOver
from hub.meeting.sitting.session import SittingOpened
from hub.meeting.sitting.summaries import SummarySent
from hub.meeting.votes.drafts import deciding, drafts
from hub.meeting.votes.vote_subjects import amendment_outcome, of_amendment, vote_about
from hub.record.chronicle import Chronicle
from hub.record.export import export
from hub.record.public import Reader
from office.record.account import (
    Account,
    AmendmentRecord,
    Decision,
    Happening,
    IssueRecord,
    Part,
    SummaryRecord,
)
from office.record.counted import counted_in

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from hub.meeting.state.meeting import Meeting
    from hub.record.proof import Proven
    from hub.record.replay import Step
    from hub.record.shapes import Export

Record = TypeVar("Record")

BALLOTS = frozenset(
    {"BallotCast", "SecretBallotGiven", "ReadyTold", "CredentialEnrolled", "BallotSpoiled"}
)
# The doors and the sitting are seen to open and close, whatever is dealt with behind them.
OF_THE_SITTING = frozenset(
    {"SittingOpened", "SittingClosed", "SessionClosed", "PrivacyDecided"}
    | {"SittingSuspended", "SittingResumed"}
)
OF_ITEMS = frozenset({"ItemStarted", "ItemFinished", "ItemDropped"})


class Teller:
    """Sees every event of a journal, in order."""

    def __init__(self) -> None:
        self.chronicle = Chronicle()
        self._seen: list[tuple[int, Happening]] = []
        self._summaries: dict[tuple[str, str], SummaryRecord] = {}
        self._chairs: dict[str, str] = {}
        self._handovers: dict[int, str] = {}

    def see(self, step: Step) -> None:
        self.chronicle.see(step)
        event, number = step.event, step.stamp.number
        if type(event).__name__ not in BALLOTS:
            self._seen.append((step.stamp.at, happening_of(step)))
        if isinstance(event, SittingOpened):
            self._chairs[event.sitting] = step.after.rooms[HALL].presiding or ""
        elif isinstance(event, PresidingHandedOver) and event.room == HALL and self._chairs:
            self._handovers[number] = event.to
        elif isinstance(event, SummarySent):
            room = step.after.rooms[event.room].name
            self._summaries[event.room, event.item] = SummaryRecord(
                number=number, room=room, item=event.item, opinions=event.opinions,
                points=event.points,
            )  # fmt: skip

    def account(self, session: int, proven: Proven, part: Part, secret: Iterable[str]) -> Account:
        meeting, kept = proven.meeting, with_children(proven.meeting, frozenset(secret))
        reader = Reader(meeting, self.chronicle, public=part is Part.OPEN)
        happenings = tuple(self._happenings(reader, kept))
        told = frozenset(one.number for one in happenings if one.item not in kept)
        made = _only(self._export(proven, reader), told, happenings, kept)
        return Account(
            session=session,
            part=part,
            export=made,
            happenings=happenings,
            decisions=tuple(_decisions(meeting, made, kept)),
            amendments=tuple(_amendments(reader.known, told)),
            issues=tuple(_issues(meeting, made)),
            summaries=tuple(one for one in self._summaries.values() if one.number in told),
            chairs=self._chairs,
            handovers=self._handovers,
            chair=meeting.rooms[HALL].presiding or "",
            places={item: place for place, item in enumerate(meeting.agenda, 1)},
            secret=kept,
            plan=meeting.plan,
            apart=apart(meeting),
            counted=counted_in(meeting, made),
            has_closed_part=any(one.private for one in meeting.sittings.values()),
        )

    def _export(self, proven: Proven, reader: Reader) -> Export:
        whole = export(proven, self.chronicle, public=False)
        if not reader.public:
            return whole
        return _in_the_open(whole, export(proven, self.chronicle, public=True), reader)

    def _happenings(self, reader: Reader, secret: frozenset[str]) -> Iterator[Happening]:
        for at, one in self._seen:
            timed = replace(one, at=reader.moment(at))
            named = one.item in reader.known.items and reader.sees_item(one.item)
            if one.name in OF_THE_SITTING:
                yield timed if named and one.item not in secret else replace(timed, item="")
            elif reader.may_know(at) and (one.item not in secret or one.name in OF_ITEMS):
                yield timed if named else replace(timed, item="")


def happening_of(step: Step) -> Happening:
    """Return an event with the item that it belongs to; its time is known only at the end."""
    event, after = step.event, step.after
    vote = after.votes.get(getattr(event, "vote", None) or step.stamp.id)
    room = after.rooms.get(getattr(event, "room", None) or HALL)
    own = getattr(event, "item", None)
    item = (own if isinstance(own, str) else None) or (vote and vote.item) or (room and room.item)
    sitting = getattr(event, "sitting", None)
    sitting = sitting if isinstance(sitting, str) else after.sitting
    name = type(event).__name__
    return Happening(
        step.stamp.number, "", name, sitting or "", item or "", vote.id if vote else ""
    )


def with_children(meeting: Meeting, items: frozenset[str]) -> frozenset[str]:
    more = items | {one.id for one in meeting.items.values() if one.parent in items}
    return items if more == items else with_children(meeting, more)


def _in_the_open(whole: Export, public: Export, reader: Reader) -> Export:
    """Return what the public export tells of, with the names and reasons that minutes need."""
    attendance = {one.id: one.attendance for one in whole.sittings}
    votes, known = {one.id: one for one in whole.votes}, reader.known
    heard = {one.id for one in public.questions}
    return replace(
        public,
        people=whole.people,
        sealings=whole.sealings,
        sittings=tuple(replace(one, attendance=attendance[one.id]) for one in public.sittings),
        votes=tuple(replace(votes[one.id], item=one.item) for one in public.votes),
        requests=tuple(one for one in whole.requests if one.id in known.requests),
        questions=tuple(
            one
            for one in whole.questions
            if one.id in heard or (not one.asked and one.id in known.questioning.questions)
        ),
    )


def _only(
    made: Export, told: frozenset[int], happenings: Iterable[Happening], secret: frozenset[str]
) -> Export:
    """Keep what began with an event that is told. Sums would betray the rest, so they go."""

    def kept(records: Iterable[Record]) -> tuple[Record, ...]:
        found: Iterable[Any] = records
        return tuple(one for one in found if int(one.id) in told and one.item not in secret)

    held = {one.vote for one in happenings if one.name == "VoteOpened"}
    blank = {"title": "", "presenter": "", "resolution": "", "reason": "", "history": ()}
    return replace(
        made,
        agenda=tuple(replace(one, **blank) if one.id in secret else one for one in made.agenda),
        votes=tuple(one for one in made.votes if one.id in held),
        sealings=tuple(one for one in made.sealings if one.number in told),
        speeches=kept(made.speeches),
        requests=kept(made.requests),
        questions=kept(made.questions),
        promises=kept(made.promises),
        issue_groups=tuple(one for one in made.issue_groups if one.item not in secret),
        elections=tuple(e for e in made.elections if any(r.vote in held for r in e.rounds)),
        **dict.fromkeys(("speaking", "groups_speaking", "notices", "changes"), ()),
    )


def _decisions(meeting: Meeting, made: Export, secret: frozenset[str]) -> Iterator[Decision]:
    items = {one.id for one in made.agenda} - secret
    for vote in made.votes:
        if vote.stage is VoteStage.DECLARED and vote.result:
            decided = (item for item in drafts(meeting, meeting.votes[vote.id]) if item in items)
            yield from (Decision(item, vote.id, vote.result.passed) for item in decided)


def _issues(meeting: Meeting, made: Export) -> Iterator[IssueRecord]:
    told = {one.id for one in made.votes}
    for series in meeting.procedure.series.values():
        for part in series.parts.values() if series.kind is SeriesKind.ISSUES else ():
            vote = vote_about(meeting, deciding(series, part))
            if series.item and vote and vote.id in told and vote.result:
                yield IssueRecord(series.item, vote.id, part.title, vote.result.passed)


def _amendments(known: Meeting, told: frozenset[int]) -> Iterator[AmendmentRecord]:
    for one in known.procedure.amendments.values():
        if int(one.id) in told:
            vote = vote_about(known, of_amendment(one))
            yield AmendmentRecord(
                id=one.id,
                item=one.item,
                place=one.place,
                text=one.text,
                proposer=known.people[one.person].name if one.person else one.body,
                outcome=amendment_outcome(known, one),
                vote=vote.id if vote else "",
            )
