"""Votes that belong together, and amendments, as screens show them."""

from hub.meeting.kinds import Outcome, SeriesKind, SubjectKind, VoteStage
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.procedure_state import Amendment, Draft, Series
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes import procedure_shapes as shapes
from hub.meeting.votes.drafts import deciding
from hub.meeting.votes.vote_subjects import deciding_vote, of_amendment, outcome_of, vote_about
from hub.meeting.votes.votes import without_ballots


def proceedings_part(meeting: Meeting) -> shapes.ProceedingsPart | None:
    """Return what belongs together, and what has become of it."""
    procedure = meeting.procedure
    series = {
        entry.id: _series(meeting, entry)
        for entry in procedure.series.values()
        if not entry.dropped
    }
    amendments = {key: _amendment(meeting, procedure.amendments[key]) for key in procedure.order}
    if not series and not amendments:
        return None
    return shapes.ProceedingsPart(
        series=series,
        series_order=tuple(series),
        amendments=amendments,
        amendments_order=tuple(amendments),
    )


def proceedings_reads(meeting: Meeting) -> tuple[object, ...]:
    """Return the pieces of state that say what has become of anything that is voted on."""
    votes = without_ballots(meeting.votes)
    before = (room.vote for room in meeting.rooms.values())
    return (meeting.procedure, meeting.items, meeting.elections, votes, *before)


def _series(meeting: Meeting, series: Series) -> shapes.SeriesShape:
    consent = series.kind is SeriesKind.CONSENT
    kind = SubjectKind.CONSENT if consent else SubjectKind.WHOLE
    about = Subject(kind=kind, of=series.id)
    vote = deciding_vote(meeting, about, None if consent else series.item)
    return shapes.SeriesShape(
        id=series.id,
        kind=series.kind,
        title=series.title,
        outcome=outcome_of(vote),
        parts={key: _part(meeting, series, part) for key, part in series.parts.items()},
        order=tuple(series.parts),
        open=(consent and (vote is None or vote.stage is VoteStage.PREPARED)) or None,
        item=series.item,
        vote=vote.id if vote else None,
    )


def _part(meeting: Meeting, series: Series, part: Draft) -> shapes.DraftShape:
    vote = deciding_vote(meeting, deciding(series, part), part.item)
    return shapes.DraftShape(
        id=part.id,
        title=part.title,
        outcome=outcome_of(vote),
        item=part.item,
        vote=vote.id if vote else None,
        out_by=part.out_by,
    )


def _amendment(meeting: Meeting, amendment: Amendment) -> shapes.AmendmentShape:
    vote = vote_about(meeting, of_amendment(amendment))
    gone = bool(amendment.withdrawn)
    return shapes.AmendmentShape(
        id=amendment.id,
        item=amendment.item,
        text=amendment.text,
        place=amendment.place,
        outcome=Outcome.WITHDRAWN if gone else outcome_of(vote),
        person=amendment.person,
        body=amendment.body or None,
        vote=vote.id if vote else None,
        reason=amendment.withdrawn or None,
    )
