"""Tell the office of stored confidence results that the law in force would judge differently.

A vote is misjudged if its result was declared under a repealed rule, which set the limits as shares
of all delegates, and the present law gives somebody another outcome.
"""

from collections.abc import Iterator
from datetime import timedelta
from functools import partial

from hub.catalogue import text
from hub.meeting.people import Role
from hub.meeting.personnel.consequences import is_on_all_delegates
from hub.meeting.personnel.sheet_results import misjudged
from hub.meeting.sitting.closed import was_private
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.vote_start import VotePrepared
from hub.web.requests import PageRequest
from office.kit.jobs import Job, JobKind
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import SESSION
from office.sessions.session.access import SessionContext
from office.sessions.session.old_results import notify_once
from office.sessions.session.start.hooks import ChecklistItem, Phase

NOTICE = "paper.misjudged"


def misjudged_votes(meeting: Meeting) -> list[Vote]:
    votes = meeting.votes.values()
    return [vote for vote in votes if misjudged(vote) and results_of(meeting).counts(vote.id)]


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    """Yield a line for each misjudged vote. It names nobody if the vote was held in private."""
    t, meeting = partial(text, request.user.language), context.meeting
    for vote in misjudged_votes(meeting):
        people = [
            f"{line.name}: {t(f'ballots.outcome.{outcome}')}." for line, outcome in misjudged(vote)
        ]
        if any(was_private(meeting, at or 0) for at in (vote.opened_at, vote.declared_at)):
            people = [t("paper.misjudged_in_private")]
        yield ChecklistItem(
            phase=Phase.RECORD,
            title=t(NOTICE, session=meeting.session.name),
            detail=" ".join([t("paper.misjudged_detail"), *people]),
            act=t("paper.misjudged_act"),
            path=f"{SESSION.format(session=context.number)}/settings?votes=1#votes",
            done=False,
            optional=True,
        )


def notify_keepers(job: Job) -> None:
    """Notify the record's keepers, once for each session that has a misjudged vote."""
    notify_once(job, NOTICE, _has_repealed_rule, _pages)


def _has_repealed_rule(votes: list[VotePrepared]) -> bool:
    return any(is_on_all_delegates(vote.limits) for vote in votes)


def _pages(session: int, meeting: Meeting) -> dict[str, frozenset[Role]]:
    return {SESSION.format(session=session): RECORD_KEEPERS} if misjudged_votes(meeting) else {}


CHECK = JobKind("paper.checking_confidence", notify_keepers, every=timedelta(days=1))
