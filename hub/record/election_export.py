"""Elections as an export tells of them: from who was proposed to who was elected and approved."""

from hub.meeting.kinds import VoteStage
from hub.meeting.personnel.election_results import ElectionApproved
from hub.meeting.personnel.elections import CandidateNominated, CandidatesClosed, ElectionPlanned
from hub.meeting.state.election_state import Candidate, Election
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.record.chronicle import Act, Chronicle
from hub.record.election_shapes import (
    ApprovalRecord,
    CandidateRecord,
    ElectionRecord,
    PostRecord,
    RoundRecord,
)
from hub.record.public import Reader


def elections(meeting: Meeting, chronicle: Chronicle, reader: Reader) -> tuple[ElectionRecord, ...]:
    """Return the elections; the public learns of those whose list the council has closed."""
    all_of = reader.known.elections.values()
    election_exporters = (
        ElectionExporter(meeting, election, chronicle.elections[election.id], reader)
        for election in all_of
    )
    return tuple(
        election_exporter.record()
        for election_exporter in election_exporters
        if election_exporter.may_be_told()
    )


class ElectionExporter:
    """One election for one reader: what of it may be known, and when it happened."""

    def __init__(
        self, meeting: Meeting, election: Election, acts: list[Act], reader: Reader
    ) -> None:
        self.election = election
        self.reader = reader
        self.acts = acts
        self.votes = [meeting.votes[vote] for vote in election.ballots]
        self.closing = meeting.votes.get(election.closed_by or "")
        is_closed = meeting.elections[election.id].closed_by is not None
        self.closed_at = self._at(CandidatesClosed) if is_closed else None

    def may_be_told(self) -> bool:
        """Say whether the reader may know of it: the public of lists that are closed."""
        if not self.reader.public:
            return True
        closed = self.closed_at
        known = self.reader.may_know(self._at(ElectionPlanned), closed)
        return closed is not None and known and self.reader.sees_item(self.election.item)

    def record(self) -> ElectionRecord:
        election = self.election
        rounds = tuple(_round(vote) for vote in self.votes if self.reader.sees_vote(vote))
        ends = [end for each in rounds for end in (each.outcomes or {}).items()]
        won = {name for name, end in ends if end == "elected"}
        closing = self.closing
        planned = self._at(ElectionPlanned)
        return ElectionRecord(
            id=election.id,
            title=election.title,
            item=election.item,
            style=election.style,
            planned_at=self.reader.moment(planned or 0),
            posts=tuple(
                PostRecord(**{name: getattr(post, name) for name in PostRecord.__struct_fields__})
                for post in election.posts
            ),
            candidates=tuple(self._candidate(each) for each in self._candidates()),
            closed_by=closing.id if closing and self.reader.sees_vote(closing) else None,
            closed_at=self.reader.moment_or_none(self.closed_at),
            rounds=rounds,
            elected=tuple(name for name in election.elected if name in won),
        )

    def _candidates(self) -> list[Candidate]:
        """Return who stood; of names that were taken back the public learns nothing."""
        known = self.election.candidates.values()
        return [
            candidate for candidate in known if not (self.reader.public and candidate.withdrawn)
        ]

    def _candidate(self, candidate: Candidate) -> CandidateRecord:
        """Return somebody who stood; birth dates and who proposed them are no public matter."""
        public = self.reader.public
        nominated = next(
            action.stamp.at
            for action in self.acts
            if isinstance(action.event, CandidateNominated) and action.stamp.id == candidate.id
        )
        return CandidateRecord(
            id=candidate.id,
            post=candidate.post,
            name=candidate.name,
            person=candidate.person,
            posts=candidate.posts,
            born="" if public else candidate.born,
            how=candidate.how,
            by="" if public else candidate.by,
            nominated_at=self.reader.moment(nominated),
            withdrawn=candidate.withdrawn,
            approval=self._approval(candidate),
        )

    def _approval(self, candidate: Candidate) -> ApprovalRecord | None:
        approval = self.election.approvals.get(candidate.id)
        if approval is None or not self.reader.may_know(self._at(ElectionApproved, candidate.id)):
            return None
        return ApprovalRecord(document=approval.document, date=approval.date)

    def _at(self, kind: type, candidate: str = "") -> int | None:
        """Return when the last event of a kind happened, perhaps the one about somebody."""
        result = (
            action.stamp.at
            for action in reversed(self.acts)
            if isinstance(action.event, kind)
            and (not candidate or getattr(action.event, "candidate", "") == candidate)
        )
        return next(result, None)


def _round(vote: Vote) -> RoundRecord:
    sheet, result = vote.sheet, vote.sheet_result
    lines = sheet.lines if sheet else ()
    declared = result if vote.stage is VoteStage.DECLARED else None
    ends = zip(lines, declared.outcomes, strict=True) if declared else None
    return RoundRecord(
        vote=vote.id,
        posts=tuple(part.id for part in sheet.parts) if sheet else (),
        outcomes=None if ends is None else {line.candidate or "": end for line, end in ends},
    )
