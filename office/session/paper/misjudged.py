"""Tell the office of stored confidence results that the law in force would judge differently.

A vote is misjudged if its result was declared under a repealed rule, which set the limits as shares
of all delegates, and the present law gives somebody another outcome.
"""

from collections.abc import Iterator
from datetime import timedelta
from functools import partial

from sqlalchemy import Connection, select

from db import journal
from db.engine import write
from hub.batch import EMPTY_CHECKPOINT, replay_rows
from hub.catalogue import text
from hub.meeting.personnel.consequences import is_on_all_delegates
from hub.meeting.personnel.sheet_results import misjudged
from hub.meeting.registry import decode_event
from hub.meeting.sitting.closed import was_private
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.vote_start import VotePrepared
from hub.web.requests import PageRequest
from office.kit.database.live import read_live
from office.kit.hooks import ChecklistItem, Phase
from office.kit.jobs import Job, JobKind
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import SESSION
from office.session.access import SessionContext

NOTICE = "paper.misjudged"


def misjudged_votes(meeting: Meeting) -> list[Vote]:
    """Return the standing confidence votes whose outcome the law in force would change."""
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
    with job.office.connect() as connection:
        notified = set(connection.scalars(select(notice.c.link).filter_by(key=NOTICE)))
    with read_live(job.settings) as connection:
        meetings = {
            link: replay_rows(number, EMPTY_CHECKPOINT, journal.read(connection, number))[0]
            for number in _sessions_with_repealed_rule(connection)
            if (link := SESSION.format(session=number)) not in notified
        }
    with write(job.office) as connection:
        for link, checkpoint in meetings.items():
            _notify(connection, checkpoint.meeting, link, job.now)


def _sessions_with_repealed_rule(connection: Connection) -> set[int]:
    """Return the sessions with a confidence vote whose limits were counted on all delegates."""
    event = journal.event
    rows = connection.execute(select(event.c.meeting, event.c.body).filter_by(name="VotePrepared"))
    return {
        row.meeting
        for row in rows
        if isinstance(vote := decode_event(row.body), VotePrepared)
        and is_on_all_delegates(vote.limits)
    }


def _notify(connection: Connection, meeting: Meeting, link: str, now: int) -> None:
    """Notify those who keep a meeting's record, if it has a misjudged vote."""
    if not misjudged_votes(meeting):
        return
    for person in meeting.people.values():
        if RECORD_KEEPERS.intersection(person.roles):
            notify(connection, person.id, NOTICE, now, link=link, session=meeting.session.name)


CHECK = JobKind("paper.checking_confidence", notify_keepers, every=timedelta(days=1))
