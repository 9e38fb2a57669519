"""Votes and what they are about, as those know them whom closed times have shut out."""

from msgspec.structs import replace

from hub.meeting.agenda.agenda_changes import COMPARED
from hub.meeting.kinds import VoteStage
from hub.meeting.personnel.election_results import elected
from hub.meeting.sitting.disclosure import matters_of
from hub.meeting.sitting.privacy_filter import PrivacyFilter, among, those_among
from hub.meeting.state.election_state import Approval, Election
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.procedure_state import Draft, Procedure, Series, Version
from hub.meeting.state.vote_state import Vote

WORDING = tuple(name for name in COMPARED if name != "sitting")


def known_decisions(sieve: PrivacyFilter, meeting: Meeting) -> Meeting:
    """Return the known meeting with its votes, and with what they are about."""
    procedure = _procedure(sieve)
    planned = sieve.sift("election", lambda meeting: meeting.elections, ("candidates",))
    elections = {key: _with_candidates(sieve, election) for key, election in planned.items()}
    meeting = replace(meeting, votes=_votes(sieve))  # last: it asks what the others have withheld
    adopted = (
        version for version in sieve.meeting.procedure.versions if version.vote in meeting.votes
    )
    versions = tuple(_version(sieve, meeting, version) for version in adopted)
    return replace(
        meeting,
        procedure=replace(procedure, versions=versions),
        elections={
            key: _with_results(sieve, meeting, election) for key, election in elections.items()
        },
    )


def _votes(sieve: PrivacyFilter) -> dict[str, Vote]:
    """Return the votes held in public; a prepared one waits to be opened if it would tell more."""
    known: dict[str, Vote] = {}
    replaced = _replaced(sieve.meeting)
    for key, vote in sieve.sift("vote", lambda meeting: meeting.votes).items():
        if any(veil.held(key) for veil in sieve.veils):
            continue
        if vote.opened_at is None and _would_tell(sieve, vote, replaced.get(key), known):
            continue
        # A result that is declared in public is told as it was counted, wherever that was.
        known[key] = vote if vote.declared_at is None else sieve.meeting.votes[key]
    return {
        key: replace(
            entry, repeats=among(entry.repeats, known), repeated_by=among(entry.repeated_by, known)
        )
        for key, entry in known.items()
    }


def _replaced(meeting: Meeting) -> dict[str, str]:
    """Return for each edited vote the one it replaces: the desk discards it and prepares anew."""
    last: dict[str, Vote] = {}
    replaced: dict[str, str] = {}
    for vote in meeting.votes.values():
        old, last[vote.room] = last.get(vote.room), vote
        if old and old.opened_at is None and (old.title == vote.title or old.item == vote.item):
            replaced[vote.id] = old.id
    return replaced


def _would_tell(
    sieve: PrivacyFilter, vote: Vote, replaces: str | None, known: dict[str, Vote]
) -> bool:
    if any(earlier and earlier not in known for earlier in (vote.repeats, replaces)):
        return True
    return not sieve.withheld.isdisjoint(matters_of(sieve.meeting, vote))


def _procedure(sieve: PrivacyFilter) -> Procedure:
    whole = sieve.meeting.procedure
    series = sieve.sift("series", lambda meeting: meeting.procedure.series, ("parts",))
    amendments = sieve.sift("amendment", lambda meeting: meeting.procedure.amendments)
    summaries = sieve.sift("summary", lambda meeting: meeting.procedure.summaries)
    return Procedure(
        series={
            key: replace(entry, parts=_parts(sieve, entry))
            for key, entry in series.items()
            if not _names_withheld_item(sieve, entry)
        },
        amendments=amendments,
        order=those_among(whole.order, amendments),
        proposals=sieve.sift("agenda", lambda meeting: meeting.procedure.proposals, ("reason",)),
        discussed=whole.discussed,
        summaries=summaries,
    )


def _parts(sieve: PrivacyFilter, series: Series) -> dict[str, Draft]:
    def shelf(meeting: Meeting) -> dict[str, Draft]:
        then = meeting.procedure.series.get(series.id)
        return then.parts if then else {}

    parts = sieve.sift(f"part of {series.id}", shelf)
    return {key: draft for key, draft in parts.items() if not _names_withheld_item(sieve, draft)}


def _names_withheld_item(sieve: PrivacyFilter, draft: Draft | Series) -> bool:
    """Say whether a draft has taken over a title that was given to its item in private."""
    key = draft.item or ""
    return ("item", key) in sieve.withheld and any(
        _title(veil.before, key) != draft.title == _title(veil.after, key) for veil in sieve.veils
    )


def _title(meeting: Meeting, item: str) -> str | None:
    return meeting.items[item].title if item in meeting.items else None


def _version(sieve: PrivacyFilter, meeting: Meeting, version: Version) -> Version:
    """Return an adopted programme that tells no difference in what was worded in private."""
    worded = {
        key
        for veil in sieve.veils
        if len(veil.after.procedure.versions) < version.number
        for key, item in veil.after.items.items()
        if _reworded(veil.before.items.get(key), item)
    }
    return replace(
        version,
        voted=tuple(difference for difference in version.voted if difference.item not in worded),
        unvoted=tuple(
            difference for difference in version.unvoted if difference.item not in worded
        ),
        items=version.items | {key: meeting.items[key] for key in worded},
    )


def _reworded(was: Item | None, now: Item) -> bool:
    return was is not now and any(
        getattr(was, value, None) != getattr(now, value) for value in WORDING
    )


def _with_candidates(sieve: PrivacyFilter, election: Election) -> Election:
    named = sieve.sift("candidate", lambda meeting: _as_in(meeting, election).candidates)
    return replace(election, candidates=named)


def _as_in(meeting: Meeting, election: Election) -> Election:
    """Return an election as it stood in another state; empty where it was not planned yet."""
    return meeting.elections.get(election.id) or replace(election, candidates={}, approvals={})


def _with_results(sieve: PrivacyFilter, meeting: Meeting, election: Election) -> Election:
    """Return an election with what its public ballots have come to, and nothing else."""
    key, ballots = election.id, those_among(election.ballots, meeting.votes)
    counted = replace(meeting, elections={key: replace(election, elected=(), last={})})
    for vote in (meeting.votes[ballot] for ballot in ballots):
        if vote.sheet_result and vote.stage is VoteStage.DECLARED:
            counted = elected(counted, vote, vote.sheet_result.outcomes)
    election = counted.elections[key]
    return replace(
        election,
        ballots=ballots,
        closed_by=among(election.closed_by, meeting.votes),
        approvals=_approvals(sieve, election),
    )


def _approvals(sieve: PrivacyFilter, election: Election) -> dict[str, Approval]:
    approved = sieve.sift("approval", lambda meeting: _as_in(meeting, election).approvals)
    return {who: approval for who, approval in approved.items() if who in election.elected}
