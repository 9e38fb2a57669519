"""Tells the record's keepers of results that an earlier release replaced because of a title.

The minutes list them. A notice leads there, and stays on Today until it is opened.
"""

from collections.abc import Collection, Iterator
from datetime import timedelta

from hub.catalogue import text
from hub.meeting.agenda.purposes import PROGRAMME, says
from hub.meeting.kinds import SubjectKind
from hub.meeting.people import Role
from hub.meeting.public_record import public_record
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import replaced_by_title
from hub.meeting.votes.vote_start import VotePrepared
from hub.web.requests import PageRequest
from office.decisions.record.minutes.access import CLOSED, OPEN, SECRETARY
from office.kit.jobs import Job, JobKind
from office.kit.notices import NOTICES_PATH
from office.kit.notices.inbox import list_notices
from office.kit.roles import RECORD_KEEPERS
from office.kit.today import Todo
from office.sessions.session.old_results import notify_once

NOTICE = "minutes.title_replaced"


def todos(request: PageRequest) -> Iterator[Todo]:
    notices = list_notices(request.db, request.session.person)
    for notice in notices:
        if notice.key == NOTICE and notice.read_at is None:
            yield Todo(
                title=text(request.user.language, NOTICE, **notice.facts),
                path=f"{NOTICES_PATH}/{notice.id}",
                act=text(request.user.language, "minutes.open"),
            )


def notify_keepers(job: Job) -> None:
    """Notify the record's keepers, once for each session that has such a result."""
    notify_once(job, NOTICE, _is_suspect, _pages)


def _is_suspect(votes: list[VotePrepared]) -> bool:
    """Say whether a vote without a subject follows one that it could have been taken to repeat."""
    items: set[str | None] = set()
    has_list = has_programme = False
    for vote in (entry for entry in votes if not entry.sheet):
        kind = vote.about.kind if vote.about else None
        is_programme = kind is SubjectKind.AGENDA or says(PROGRAMME, vote.title)
        if kind is None and (vote.item in items or has_list or (is_programme and has_programme)):
            return True
        if kind not in (SubjectKind.AMENDMENT, SubjectKind.PROCEDURE):
            items.add(vote.item)
        has_list |= kind is SubjectKind.CONSENT
        has_programme |= is_programme
    return False


def _pages(session: int, meeting: Meeting) -> dict[str, Collection[Role]]:
    """Return the minutes that list such results. Those of closed sittings are the secretary's."""
    public = public_record(meeting).votes
    pages: dict[str, Collection[Role]] = {}
    for pair in replaced_by_title(meeting):
        is_public = all(vote in public for vote in pair)
        path, roles = (OPEN, RECORD_KEEPERS) if is_public else (CLOSED, SECRETARY)
        pages[path.format(session=session)] = roles
    return pages


CHECK = JobKind("minutes.checking_titles", notify_keepers, every=timedelta(days=1))
