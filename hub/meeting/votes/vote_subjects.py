"""What a vote is about, an issue, the whole, a list, an amendment; and what became of it."""

from collections.abc import Iterable
from itertools import chain

from hub.errors import UserError
from hub.meeting.agenda.agenda_changes import differences, events_of
from hub.meeting.conditions import MAX_TITLE_LENGTH
from hub.meeting.kinds import ItemStage, Outcome, SeriesKind, SubjectKind, VoteStage
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.procedure_state import Amendment, Draft, Proposal, Series
from hub.meeting.state.vote_state import A_MOTION, STANDALONE, THE_DRAFT, Subject, Vote
from hub.meeting.votes.drafts import OF_A_SERIES, deciding
from hub.meeting.votes.effective_results import draft_decided, results_of
from hub.meeting.votes.votes import OVER, UNDECIDED, declared_votes, put_by

SETTLED = frozenset({Outcome.ADOPTED, Outcome.REJECTED, Outcome.WITHDRAWN})


# What there is to vote on.


def known_series(meeting: Meeting, series: str) -> Series:
    """Return a series that was not given up, or raise UserError."""
    result = meeting.procedure.series.get(series)
    if result is None or result.dropped:
        raise UserError("unknown_series")
    return result


def known_part(series: Series, part: str) -> Draft:
    """Return an issue of a series, or a draft of a consent list, or raise UserError."""
    draft = series.parts.get(part)
    if draft is None:
        raise UserError("unknown_part")
    return draft


def known_amendment(meeting: Meeting, amendment: str) -> Amendment:
    """Return an amendment that stands, or raise UserError."""
    result = meeting.procedure.amendments.get(amendment)
    if result is None:
        raise UserError("unknown_amendment")
    if result.withdrawn:
        raise UserError("amendment_withdrawn")
    return result


def known_proposal(meeting: Meeting, proposal: str) -> Proposal:
    """Return changes of the programme that are before the council, or raise UserError."""
    result = meeting.procedure.proposals.get(proposal)
    if result is None:
        raise UserError("unknown_agenda_change")
    if result.withdrawn:
        raise UserError("agenda_change_withdrawn")
    return result


def series_on(meeting: Meeting, item: str | None) -> Series | None:
    """Return the issues an item's draft is voted on by, if there are any."""
    for series in meeting.procedure.series.values():
        if series.kind is SeriesKind.ISSUES and series.item == item and not series.dropped:
            return series
    return None


# What became of it.


def vote_about(meeting: Meeting, about: Subject) -> Vote | None:
    """Return the vote being taken on a subject, else its last result, else one prepared."""
    votes = [vote for vote in reversed(meeting.votes.values()) if vote.about == about]
    taken = (vote for vote in votes if vote.stage in UNDECIDED)
    declared = (vote for vote in reversed(declared_votes(meeting)) if vote.about == about)
    prepared = (vote for vote in votes if vote.stage not in OVER and not put_by(meeting, vote))
    return next(chain(taken, declared, prepared), None)


def deciding_vote(meeting: Meeting, about: Subject, draft: str | None) -> Vote | None:
    """As `vote_about`, but an item's draft may have its standing result from outside its series."""
    vote = vote_about(meeting, about)
    if draft is None or (vote and vote.stage in UNDECIDED):
        return vote
    return meeting.votes.get(results_of(meeting).drafts.get(draft, ""), vote)


def outcome(meeting: Meeting, about: Subject) -> Outcome:
    """Return what has become of a subject."""
    return outcome_of(vote_about(meeting, about))


def outcome_of(vote: Vote | None) -> Outcome:
    """Return what a vote has come to; without one, its subject waits."""
    if vote is None:
        return Outcome.WAITING
    if vote.result is None:
        return Outcome.UNDER_WAY
    return Outcome.ADOPTED if vote.result.passed else Outcome.REJECTED


def of_amendment(amendment: Amendment) -> Subject:
    """Return what a vote on an amendment is about."""
    return Subject(kind=SubjectKind.AMENDMENT, of=amendment.id)


def of_candidates(election: str) -> Subject:
    """Return what the vote on an election's list is about."""
    return Subject(kind=SubjectKind.PROCEDURE, of=election, part="candidates")


def amendment_outcome(meeting: Meeting, amendment: Amendment) -> Outcome:
    """Return what has become of an amendment."""
    if amendment.withdrawn:
        return Outcome.WITHDRAWN
    return outcome(meeting, of_amendment(amendment))


def unsettled_amendments(meeting: Meeting, item: str | None) -> int:
    """Return how many amendments of an item's draft are still to be voted on or withdrawn."""
    return sum(
        amendment.item == item and amendment_outcome(meeting, amendment) not in SETTLED
        for amendment in meeting.procedure.amendments.values()
    )


def unfinished_issues(meeting: Meeting, series: Series) -> int:
    """Return how many issues of a series have no declared result."""
    parts = series.parts.values()
    return sum(outcome(meeting, deciding(series, part)) not in SETTLED for part in parts)


# Whether it can be voted on.


def subject_of(
    meeting: Meeting, about: Subject | None, item: str | None, repeats: str | None
) -> tuple[Subject | None, str | None]:
    """Return what a vote to be prepared is about and its item, or raise UserError if it can't be.

    A vote on a draft that goes issue by issue is the vote on the whole. One that repeats another
    is about the same thing, so the repeat of an old vote may have no subject either.
    """
    old = meeting.votes[repeats] if repeats else None
    if old is not None:
        moved = old.is_standalone and item not in (None, old.item)
        if moved or about not in (None, old.about or THE_DRAFT):
            raise UserError("vote_on_other_subject")
        about, item = old.about or about, item or old.item
    series = series_on(meeting, item) if about in (None, THE_DRAFT) and item else None
    if series is not None:
        about = Subject(kind=SubjectKind.WHOLE, of=series.id)
    item = _item_of(meeting, about, item)
    refuse_untimely(meeting, about, item, old)
    return about, item


def _item_of(meeting: Meeting, about: Subject | None, item: str | None) -> str | None:
    if about is None or about.kind in (SubjectKind.PROCEDURE, SubjectKind.AGENDA):
        return item
    if about.kind in STANDALONE:
        if not _is_complete(meeting, about, item):
            raise UserError("subject_incomplete")
        return item
    if about.kind is SubjectKind.AMENDMENT:
        return known_amendment(meeting, about.of).item
    series = known_series(meeting, about.of)
    own = known_part(series, about.part).item if about.part else None
    return own or series.item or item


def _is_complete(meeting: Meeting, about: Subject, item: str | None) -> bool:
    """Say whether a standalone subject names all that its kind needs, and nothing else."""
    if about.kind is SubjectKind.CONFIRMATION:
        return about.of in meeting.elections and not about.part
    if about.kind is SubjectKind.RELIEF:
        return 0 < len(about.part.strip()) <= MAX_TITLE_LENGTH and not about.of
    return about == A_MOTION or (about == THE_DRAFT and item is not None)


def refuse_untimely(
    meeting: Meeting, about: Subject | None, item: str | None, vote: Vote | None
) -> None:
    """Raise UserError where something else comes first, or the subject is decided already.

    `vote` is the vote itself once it is prepared, or the one that a new vote repeats.
    """
    if about is None or about == THE_DRAFT:
        _refuse_unamended(meeting, (item,))
    elif about.kind is SubjectKind.AMENDMENT:
        known_amendment(meeting, about.of)
        _refuse_decided(meeting, about, item, vote)
    elif about.kind is SubjectKind.AGENDA:
        _refuse_agenda(meeting, about)
        if about.of:
            _refuse_decided(meeting, about, None, vote)
    elif about.kind in OF_A_SERIES:
        _refuse_in_series(meeting, known_series(meeting, about.of), about)
        _refuse_decided(meeting, about, item, vote)


def _refuse_in_series(meeting: Meeting, series: Series, about: Subject) -> None:
    issues = series.kind is SeriesKind.ISSUES
    if about.kind is SubjectKind.ISSUE:
        part = known_part(series, about.part)
        if not issues and part.out_by is None:
            raise UserError("draft_in_list", title=part.title)
        refuse_dropped(meeting, (part.item,))
        _refuse_unamended(meeting, () if issues else (part.item,))
    elif issues is not (about.kind is SubjectKind.WHOLE) or about.part:
        raise UserError("wrong_subject")
    elif issues:
        if count := unfinished_issues(meeting, series):
            raise UserError("issues_unfinished", count=count)
        _refuse_unamended(meeting, (series.item,))
    else:
        listed = series.together()
        if not listed:
            raise UserError("consent_list_empty")
        refuse_dropped(meeting, listed)
        _refuse_unamended(meeting, listed)


def refuse_dropped(meeting: Meeting, items: Iterable[str | None]) -> None:
    """Raise UserError where one of these drafts was taken off the programme."""
    if any(meeting.items[key].stage is ItemStage.DROPPED for key in items if key in meeting.items):
        raise UserError("item_dropped")


def _refuse_agenda(meeting: Meeting, about: Subject) -> None:
    """Refuse a change that can't be made any more, and adopting anew what nobody has changed."""
    if about.of:
        proposal = known_proposal(meeting, about.of)
        events_of(meeting, proposal.changes, proposal.reason)
    elif meeting.procedure.versions:
        last = meeting.procedure.versions[-1]
        if not differences((last.items, last.agenda), (meeting.items, meeting.agenda)):
            raise UserError("agenda_adopted")


def _refuse_unamended(meeting: Meeting, items: Iterable[str | None]) -> None:
    count = sum(unsettled_amendments(meeting, item) for item in items if item)
    if count:
        raise UserError("amendments_unsettled", count=count)


def _refuse_decided(meeting: Meeting, about: Subject, item: str | None, vote: Vote | None) -> None:
    before = vote_about(meeting, about)
    again = vote and before and (vote is before or vote.repeats or vote.stage in OVER)
    if before is not None and not again and before.stage is not VoteStage.PREPARED:
        raise UserError("decided_already")
    partial = about.kind in (SubjectKind.ISSUE, SubjectKind.AMENDMENT)
    if partial and item is not None and draft_decided(meeting, item) and not again:
        raise UserError("draft_decided")
