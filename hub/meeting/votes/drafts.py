"""Which drafts a vote decides as a whole: its item's, or those of its list."""

from hub.meeting.agenda.purposes import (
    ON_A_RESULT,
    RELIEF,
    adopts_one_text,
    has_a_text,
    is_on_a_text,
    says,
)
from hub.meeting.kinds import SeriesKind, SubjectKind
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.procedure_state import Draft, Series
from hub.meeting.state.vote_state import BESIDE_THE_DRAFT, Subject, Vote

OF_A_SERIES = frozenset({SubjectKind.ISSUE, SubjectKind.WHOLE, SubjectKind.CONSENT})


def deciding(series: Series, part: Draft) -> Subject:
    """Return what decides a part: its own vote, or the one on the whole consent list."""
    if series.kind is SeriesKind.CONSENT and part.out_by is None:
        return Subject(kind=SubjectKind.CONSENT, of=series.id)
    return Subject(kind=SubjectKind.ISSUE, of=series.id, part=part.id)


def is_planned_confirmation(vote: Vote, item: Item) -> bool:
    """Say whether a vote confirms an election under the programme's item for just that."""
    return vote.is_about(SubjectKind.CONFIRMATION) and says(ON_A_RESULT, item.title)


def drafts(meeting: Meeting, vote: Vote) -> tuple[str, ...]:
    """Return the items whose drafts a vote decides as a whole."""
    about, item = vote.about, meeting.items.get(vote.item or "")
    if item and vote.election and has_a_text(item):
        return ()
    if item and not about and (vote.sheet or says(RELIEF, vote.title)) and is_on_a_text(item):
        return ()
    if item and vote.is_about(*BESIDE_THE_DRAFT):
        return (
            () if adopts_one_text(item) and not is_planned_confirmation(vote, item) else (item.id,)
        )
    if about is None or about.kind in (SubjectKind.DRAFT, SubjectKind.WHOLE):
        return (vote.item,) if vote.item else ()
    series = meeting.procedure.series.get(about.of) if about.kind in OF_A_SERIES else None
    if series is None or series.kind is SeriesKind.ISSUES:
        return ()
    decided = (part for part in series.parts.values() if deciding(series, part) == about)
    return tuple(part.item for part in decided if part.item)
