"""Builds an account while a journal is verified, and leaves out what its readers may not know.

Of a secret item (a state secret), an account tells only its position on the agenda and its times.
`visible_events` are the numbers of the journal events that may be disclosed.
"""

from collections.abc import Container, Iterable, Iterator
from typing import Any

from msgspec.structs import replace

from hub.meeting.agenda.confirmations import without_resolution
from hub.meeting.base import HALL
from hub.meeting.kinds import ResultStatus, SeriesKind, Stage, VoteStage
from hub.meeting.personnel.sheet_results import Standing
from hub.meeting.questioning.written_answers import words_of
from hub.meeting.sitting.namesakes import apart, with_apart
from hub.meeting.sitting.rooms import PresidingHandedOver
from hub.meeting.sitting.session import SittingOpened
from hub.meeting.sitting.summaries import SummarySent
from hub.meeting.state.call_state import GuestStage
from hub.meeting.state.loss_state import Loss
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import QuestionStage
from hub.meeting.votes.adopted_amendments import adopted_amendments
from hub.meeting.votes.dependencies import lost_ground
from hub.meeting.votes.descriptions import describe
from hub.meeting.votes.drafts import deciding, drafts
from hub.meeting.votes.effective_results import Results, replaced_by_title, results_of
from hub.meeting.votes.vote_end import VoteInterrupted
from hub.meeting.votes.vote_results import ResultDeclared
from hub.meeting.votes.vote_subjects import amendment_outcome, of_amendment, vote_about
from hub.meeting.votes.votes import sheet_of
from hub.record.act_export import visible_acts
from hub.record.chronicle import Chronicle
from hub.record.export import export
from hub.record.may_leave import only_listed
from hub.record.proof import VerifiedSession
from hub.record.public import Reader
from hub.record.replay import Step
from hub.record.shapes import Export
from office.decisions.record.account import (
    Account,
    AmendmentRecord,
    Decision,
    Happening,
    IssueRecord,
    Nominee,
    Part,
    SummaryRecord,
)
from office.decisions.record.count_records import counted_in, sheets_in
from office.decisions.record.mandates import RollKeeper
from office.decisions.record.personal_reasons import Reasons, note_reasons

BALLOTS = frozenset(
    {"BallotCast", "SecretBallotGiven", "ReadyTold", "CredentialEnrolled", "BallotSpoiled"}
)
# Events about the sitting itself or a server failure are visible, whatever item is under way.
OF_THE_SITTING = frozenset(
    {"SittingOpened", "SittingClosed", "SessionClosed", "PrivacyDecided"}
    | {"SittingSuspended", "SittingResumed", "EventsLost", "LossAccepted"}
)
OF_ITEMS = frozenset({"ItemStarted", "ItemFinished", "ItemDropped"})


class AccountBuilder:
    def __init__(self) -> None:
        self.chronicle = Chronicle()
        self._rolls = RollKeeper()
        self._seen: list[tuple[int, Happening]] = []
        self._summaries: dict[tuple[str, str], SummaryRecord] = {}
        self._chairs: dict[str, str] = {}
        self._handovers: dict[int, str] = {}
        self._personal_reasons: Reasons = {}
        self._outages: dict[int, int] = {}
        self._declared_in: dict[str, Meeting] = {}

    def see(self, step: Step) -> None:
        self.chronicle.see(step)
        self._rolls.see(step)
        event, number = step.event, step.stamp.number
        note_reasons(self._personal_reasons, event, step.after)
        if type(event).__name__ not in BALLOTS:
            self._seen.append((step.stamp.at, happening_of(step)))
        if isinstance(event, SittingOpened):
            self._chairs[event.sitting] = step.after.rooms[HALL].presiding or ""
        elif isinstance(event, PresidingHandedOver) and event.room == HALL and self._chairs:
            self._handovers[number] = event.to
        elif isinstance(event, ResultDeclared):
            self._declared_in[event.vote] = step.after
        elif isinstance(event, VoteInterrupted):
            self._outages[number] = event.since
        elif isinstance(event, SummarySent):
            room = step.after.rooms[event.room].name
            self._summaries[event.room, event.item] = SummaryRecord(
                number=number, room=room, item=event.item, opinions=event.opinions,
                points=event.points,
            )  # fmt: skip

    def account(
        self, session: int, proven: VerifiedSession, part: Part, secret: Iterable[str]
    ) -> Account:
        """Build one part of the account, without the `secret` items and their children."""
        meeting, secret_items = proven.meeting, with_children(proven.meeting, frozenset(secret))
        reader = Reader(meeting, self.chronicle, public=part is Part.OPEN)
        exported = self._export(proven, reader)
        happenings = tuple(self._happenings(reader, secret_items, exported))
        visible_events = frozenset(
            happening.number for happening in happenings if happening.item not in secret_items
        )
        visible_export = _without_secrets(
            exported, visible_events, happenings, secret_items, self._events_on(secret_items)
        )
        results, voted_items = (
            results_of(meeting),
            _voted_items(meeting, visible_export, secret_items),
        )
        votes = {vote.id for vote in visible_export.votes}
        conflicts = (
            (replacement.earlier, replacement.later)
            for replacement in results.replacements
            if replacement.conflict
        )
        acts = {
            action.stamp.number: action for own in self.chronicle.items.values() for action in own
        }
        reopened = {
            happening.number
            for happening in happenings
            if happening.name == "ItemReopened" and happening.item
        }
        return Account(
            session=session,
            part=part,
            export=visible_export,
            host=meeting.host,
            rolls=self._rolls.rolls,
            suspended=self._rolls.suspended,
            happenings=happenings,
            decisions=tuple(
                self._with_lost_ground(meeting, decision)
                for decision in _decisions(visible_export, voted_items, results)
            ),
            voted_items=voted_items,
            descriptions={
                key: describe(reader.known, vote)
                for key, vote in reader.known.votes.items()
                if key in votes
            },
            conflicts=tuple(dict.fromkeys(filter(votes.issuperset, conflicts))),
            replaced_by_title=tuple(filter(votes.issuperset, replaced_by_title(meeting))),
            restored=_restored(visible_export, results),
            turnovers={
                key: vote.turnover
                for key, vote in meeting.votes.items()
                if key in votes and vote.turnover and vote.turnover.number in visible_events
            },
            reopenings={value: reader.reason(acts[value]) for value in reopened if value in acts},
            undone=frozenset(
                {happening.number for happening in happenings if happening.name in OF_ITEMS}
                - set(acts)
            ),
            amendments=tuple(_amendments(reader.known, visible_events)),
            issues=tuple(_issues(meeting, visible_export)),
            summaries=tuple(
                summary for summary in self._summaries.values() if summary.number in visible_events
            ),
            chairs=self._chairs,
            handovers=self._handovers,
            personal_reasons=self._personal_reasons,
            outages={
                number: reader.moment(since)
                for number, since in self._outages.items()
                if number in visible_events
            },
            losses={
                recorded.number: _without_secret_titles(recorded.loss, secret_items)
                for recorded in meeting.losses
            },
            unboxed=frozenset(key for key, vote in meeting.votes.items() if vote.box_discarded),
            nominees=_nominees(meeting, reader.known, votes, visible_events),
            elected=elected_posts(meeting, votes),
            unconfirmed=_unconfirmed(meeting, votes),
            amended=_amended(meeting, votes, visible_events),
            sheets=sheets_in(reader.known, visible_export),
            chair=meeting.rooms[HALL].presiding or "",
            places={item: place for place, item in enumerate(meeting.agenda, 1)},
            secret=secret_items,
            notes=tuple(
                note
                for note in reader.known.notes.values()
                if note.item not in secret_items and not reader.closed.covers(note)
            ),
            link_guests=tuple(
                guest.name
                for guest in meeting.call.guests.values()
                if guest.stage in (GuestStage.ADMITTED, GuestStage.REMOVED)
            ),
            plan=meeting.plan,
            apart=apart(meeting),
            sexes={id: person.sex for id, person in meeting.people.items() if person.sex},
            constituencies={
                id: person.constituency
                for id, person in meeting.people.items()
                if person.constituency
            },
            counted=counted_in(meeting, visible_export),
            closed=reader.closed,
            has_closed_part=any(sitting.private for sitting in meeting.sittings.values()),
        )

    def _with_lost_ground(self, meeting: Meeting, decision: Decision) -> Decision:
        """Add to a decision the annulled or replaced result that it rests on, if any."""
        then = self._declared_in.get(decision.vote)
        if then is None or set(results_of(meeting).status.values()) == {ResultStatus.STANDS}:
            return decision
        ground = lost_ground(then, meeting, decision.vote, decision.item)
        return replace(decision, lost_ground=ground.id) if ground else decision

    def _export(self, proven: VerifiedSession, reader: Reader) -> Export:
        """Export the whole session, or only its open part if the reader is the public."""
        whole = export(proven, self.chronicle, public=False)
        if not reader.public:
            return whole
        desk = Reader(proven.meeting, self.chronicle, public=False)
        sealings = visible_acts((action.listed for action in self.chronicle.sealings), desk)
        public = replace(export(proven, self.chronicle, public=True), sealings=sealings)
        return only_listed(_open_export(whole, public, reader))

    def _events_on(self, items: frozenset[str]) -> frozenset[int]:
        return frozenset(happening.number for _, happening in self._seen if happening.item in items)

    def _happenings(
        self, reader: Reader, secret: frozenset[str], exported: Export
    ) -> Iterator[Happening]:
        """Yield the events that the reader may know of, without any item that they may not know.

        Of a secret item, only its start and its end are yielded.
        """
        # A speech that began in private enters the record when the sitting reopens.
        speeches = {int(speech.id): speech.started_at for speech in exported.speeches}
        for at, happening in self._seen:
            timed = replace(happening, at=speeches.get(happening.number) or reader.moment(at))
            known = reader.may_know(at) or happening.number in speeches
            named = happening.item in reader.known.items and reader.sees_item(happening.item)
            if happening.name in OF_THE_SITTING:
                yield timed if named and happening.item not in secret else replace(timed, item="")
            elif known and (happening.item not in secret or happening.name in OF_ITEMS):
                yield timed if named else replace(timed, item="")


def happening_of(step: Step) -> Happening:
    """Return an event with its sitting, item, vote and room. Its time is filled in later."""
    event, after = step.event, step.after
    vote = after.votes.get(getattr(event, "vote", None) or step.stamp.id)
    room = after.rooms.get(getattr(event, "room", None) or HALL)
    named_item = getattr(event, "item", None)
    named_item = named_item if isinstance(named_item, str) else None
    item = named_item or (vote and vote.item) or (room and room.item)
    sitting = getattr(event, "sitting", None)
    sitting = sitting if isinstance(sitting, str) else after.sitting
    name = type(event).__name__
    return Happening(
        step.stamp.number,
        "",
        name,
        sitting or "",
        item or "",
        vote.id if vote else "",
        room.id if room else HALL,
    )


def _without_secret_titles(loss: Loss, secret: frozenset[str]) -> Loss:
    """Return a loss of data without the titles of its votes on secret items."""
    votes = (replace(lost, title="") if lost.item in secret else lost for lost in loss.votes)
    return replace(loss, votes=tuple(votes))


def with_children(meeting: Meeting, items: frozenset[str]) -> frozenset[str]:
    """Return these items together with all items below them in the agenda."""
    more = items | {item.id for item in meeting.items.values() if item.parent in items}
    return items if more == items else with_children(meeting, more)


def _open_export(whole: Export, public: Export, reader: Reader) -> Export:
    """Return the public export, completed with the names, times and words that minutes need."""
    attendance = {sitting.id: sitting.attendance for sitting in whole.sittings}
    votes, meeting = {vote.id: vote for vote in whole.votes}, reader.known
    heard = {question.id: question for question in public.questions}
    questions = meeting.questioning.questions
    withdrawn = {
        question.id
        for question in whole.questions
        if question.stage is QuestionStage.WITHDRAWN and question.id not in heard
    }
    return replace(
        public,
        people=whole.people,
        sittings=tuple(
            replace(sitting, attendance=attendance[sitting.id]) for sitting in public.sittings
        ),
        votes=tuple(
            replace(votes[vote.id], item=vote.item, reason=vote.reason) for vote in public.votes
        ),
        requests=tuple(
            request
            for request in whole.requests
            if request.id in meeting.requests
            and request.id not in withdrawn
            and meeting.requests[request.id].question not in withdrawn
        ),
        questions=tuple(
            replace(
                heard.get(question.id, question), text=words_of(meeting, questions[question.id])
            )
            for question in whole.questions
            if question.id in heard
            or (not question.asked and question.id in questions and question.id not in withdrawn)
        ),
    )


def _without_secrets(
    result: Export,
    visible_events: frozenset[int],
    happenings: Iterable[Happening],
    secret: frozenset[str],
    secret_events: frozenset[int],
) -> Export:
    """Return an export without what belongs to a secret item.

    Totals such as speaking times would betray such an item, so they are left out too.
    """

    def kept[RecordT](records: Iterable[RecordT]) -> tuple[RecordT, ...]:
        """Return the records that neither belong to a secret item nor began during one."""
        found: Iterable[Any] = records
        return tuple(
            entry
            for entry in found
            if int(entry.id) not in secret_events and entry.item not in secret
        )

    held = {happening.vote for happening in happenings if happening.name == "VoteOpened"}
    blank = {"title": "", "presenter": "", "resolution": "", "reason": "", "history": ()}
    return replace(
        result,
        agenda=tuple(
            replace(item, **blank) if item.id in secret else item for item in result.agenda
        ),
        votes=tuple(vote for vote in result.votes if vote.id in held),
        sealings=tuple(sealing for sealing in result.sealings if sealing.number in visible_events),
        speeches=kept(result.speeches),
        requests=kept(request for request in result.requests if int(request.id) in visible_events),
        questions=kept(result.questions),
        promises=kept(result.promises),
        issue_groups=tuple(group for group in result.issue_groups if group.item not in secret),
        elections=tuple(e for e in result.elections if any(r.vote in held for r in e.rounds)),
        **dict.fromkeys(("speaking", "groups_speaking", "notices", "changes"), ()),
    )


def _voted_items(
    meeting: Meeting, result: Export, secret: frozenset[str]
) -> dict[str, tuple[str, ...]]:
    """Return the items whose drafts each declared vote was on, without secret ones."""
    items = {item.id for item in result.agenda} - secret
    votes = (meeting.votes[vote.id] for vote in result.votes if vote.result)
    return {
        vote.id: tuple(draft for draft in drafts(meeting, vote) if draft in items) for vote in votes
    }


def _decisions(
    result: Export, voted_items: dict[str, tuple[str, ...]], results: Results
) -> Iterator[Decision]:
    """Yield the valid result for each item whose draft was voted on."""
    for vote in result.votes:
        for item in voted_items.get(vote.id, ()):
            if vote.result and results.drafts.get(item) == vote.id:
                yield Decision(item, vote.id, vote.result.passed)


def _restored(result: Export, results: Results) -> dict[str, tuple[str, ...]]:
    """Return, for each annulled vote, the earlier results that are valid again."""
    restored, earlier = {}, set[str]()
    for vote in result.votes:
        if vote.stage is VoteStage.ANNULLED:
            restored[vote.id] = tuple(
                value for value in results.standing_for(vote.id) if value in earlier
            )
        earlier.add(vote.id)
    return restored


def _issues(meeting: Meeting, result: Export) -> Iterator[IssueRecord]:
    visible_votes = {entry.id for entry in result.votes}
    for series in meeting.procedure.series.values():
        for part in series.parts.values() if series.kind is SeriesKind.ISSUES else ():
            vote = vote_about(meeting, deciding(series, part))
            if series.item and vote and vote.id in visible_votes and vote.result:
                yield IssueRecord(series.item, vote.id, part.title, vote.result.passed)


def elected_posts(meeting: Meeting, votes: Container[str]) -> dict[str, tuple[str, ...]]:
    """Return the posts to which these ballots elected each person, if the result is valid."""
    posts: dict[str, tuple[str, ...]] = {}
    for vote in meeting.votes.values():
        stands = vote.id in votes and results_of(meeting).counts(vote.id)
        if not (vote.election and vote.sheet_result and stands):
            continue
        for line, outcome in zip(sheet_of(vote).lines, vote.sheet_result.outcomes, strict=True):
            if line.person and outcome == Standing.ELECTED:
                post = meeting.elections[vote.election].post(line.part)
                posts[line.person] = (*posts.get(line.person, ()), post.name)
    return posts


def _unconfirmed(meeting: Meeting, votes: set[str]) -> dict[str, tuple[str, ...]]:
    """Return, by ballot, the elected posts whose confirming resolution is missing.

    Return nothing until the session is closed. Only the votes in `votes` are considered.
    """
    posts: dict[str, tuple[str, ...]] = {}
    if meeting.session.stage is Stage.CLOSED:
        for confirmation, post, ballot in without_resolution(meeting):
            if votes >= {ballot.id, confirmation.vote or ballot.id}:
                posts[ballot.id] = (*posts.get(ballot.id, ()), post.name)
    return posts


def _nominees(
    whole: Meeting, known: Meeting, votes: set[str], visible_events: frozenset[int]
) -> dict[str, tuple[Nominee, ...]]:
    """Return the candidates of each adopted list, by the vote that adopted it.

    A list is left out if one of its names may not be disclosed: the rest would pass for all of it.
    """
    lists: dict[str, tuple[Nominee, ...]] = {}
    for election in known.elections.values():
        candidates = whole.elections[election.id].candidates
        standing = {key for key, candidate in candidates.items() if not candidate.withdrawn}
        complete = standing <= election.candidates.keys()
        if election.closed_by is None or election.closed_by not in votes or not complete:
            continue
        lists[election.closed_by] = lists.get(election.closed_by, ()) + tuple(
            Nominee(
                id=candidate.id,
                name=candidate.name,
                posts=candidate.posts,
                post=post.name,
                how=candidate.how if int(candidate.id) in visible_events else None,
                by=(candidate.by or post.proposer) if int(candidate.id) in visible_events else "",
            )
            for post in election.posts
            for candidate in election.candidates.values()
            if candidate.post == post.id and candidate.id in standing
        )
    return lists


def _amended(
    meeting: Meeting, votes: set[str], visible_events: frozenset[int]
) -> dict[str, tuple[str, ...]]:
    """Return the adopted amendments in the text of each vote.

    An amendment is left out unless both its words and its adoption may be disclosed.
    """
    return {
        key: tuple(
            amendment
            for amendment, adopting in adopted_amendments(meeting, vote).items()
            if adopting.id in votes and int(amendment) in visible_events
        )
        for key, vote in meeting.votes.items()
        if key in votes
    }


def _amendments(meeting: Meeting, visible_events: frozenset[int]) -> Iterator[AmendmentRecord]:
    for amendment in meeting.procedure.amendments.values():
        if int(amendment.id) in visible_events:
            vote = vote_about(meeting, of_amendment(amendment))
            person = meeting.people.get(amendment.person or "")
            yield AmendmentRecord(
                id=amendment.id,
                item=amendment.item,
                place=amendment.place,
                text=amendment.text,
                proposer=with_apart(meeting, person.id, person.name) if person else amendment.body,
                outcome=amendment_outcome(meeting, amendment),
                vote=vote.id if vote else "",
            )
