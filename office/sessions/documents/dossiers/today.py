"""Adds documents to the Today page ("Việc hôm nay"): those that wait, and those not yet read."""

from collections import Counter
from collections.abc import Iterator

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import HALL
from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from office.kit.today import Todo
from office.sessions.documents.access import APPROVERS, KEEPERS
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.audience import before_votes, reach_of
from office.sessions.documents.dossiers.folders import (
    Folder,
    count_by_status,
    day_of,
    documents_in,
    folders_of,
    in_session,
    numbers_of,
    partly_sent,
    voting_item,
)
from office.sessions.documents.dossiers.lists import BY_STANDING
from office.sessions.documents.rules import opening_day
from office.sessions.documents.tables import documents
from office.sessions.session.access import SessionContext, get_next_session, upcoming_sessions


def today(request: PageRequest) -> Iterator[Todo]:
    for context in filter(_is_concerned, upcoming_sessions(request)):
        yield from _todos(request, context)


def _todos(request: PageRequest, context: SessionContext) -> Iterator[Todo]:
    folders = folders_of(request.db, request, context)
    unopened = list(_unopened_todo(request, context, folders))
    counts = _counts(request, context) | _count_partial(folders)
    for view, count in counts.items():
        yield Todo(
            title=text(request.user.language, f"dossiers.todo_{view}", count=count),
            path=f"{paths.list_path(context.number)}?view={view}",
            act=text(request.user.language, "dossiers.see_documents"),
            due=opening_day(context.meeting.session),
            waiting=not _is_users_turn(context, view),
        )
    yield from unopened


def count(request: PageRequest) -> int:
    """Return how many documents of the next session wait for a step by the user."""
    if (context := get_next_session(request)) is None or not _is_concerned(context):
        return 0
    counts = _counts(request, context)
    # Every page asks, and few sessions have a document that is not for all.
    restricted = select(documents.c.id).filter_by(session=context.number, to_all=False)
    if request.db.scalar(restricted.limit(1)):
        counts |= _count_partial(folders_of(request.db, request, context))
    return sum(count for view, count in counts.items() if _is_users_turn(context, view))


def _is_concerned(context: SessionContext) -> bool:
    unfinished = context.meeting.session.stage is not Stage.CLOSED
    return unfinished and bool(context.roles & (KEEPERS | APPROVERS))


def _is_users_turn(context: SessionContext, view: str) -> bool:
    """Return whether the documents in a view wait for one of the user's roles."""
    return bool(context.roles & (APPROVERS if view == "submitted" else KEEPERS))


def _counts(request: PageRequest, context: SessionContext) -> dict[str, int]:
    """Count the waiting documents by view. A withdrawn one does not count as stray."""
    filed = {"", *numbers_of(context.meeting)}
    counts: Counter[str] = Counter()
    for (item, version_status), count in count_by_status(
        request.db, in_session(request, context)
    ).items():
        view = next(view for view, statuses in BY_STANDING.items() if version_status in statuses)
        counts[view if item in filed or view == "withdrawn" else "stray"] += count
    waiting = ("trouble", "submitted", "unsent", "stray")
    return {view: counts[view] for view in waiting if counts[view]}


def _count_partial(folders: list[Folder]) -> dict[str, int]:
    partial = partly_sent(documents_in(folders))
    return {"partial": len(partial)} if partial else {}


def _unopened_todo(
    request: PageRequest, context: SessionContext, folders: list[Folder]
) -> Iterator[Todo]:
    """Yield one todo if delegates have not opened the text of the next vote.

    It counts as waiting for them until the day before the vote.
    """
    to_vote_on, language = before_votes(context.meeting, folders), request.user.language
    reach = reach_of(request.db, context.meeting, to_vote_on) if to_vote_on else {}
    if not (to_vote_on := [version for version in to_vote_on if reach[version.id].unopened]):
        return
    first, now = to_vote_on[0], localtime(request.now).date()
    item = voting_item(context.meeting, first.item)
    day = day_of(context.meeting, item)
    more = (
        text(language, "dossiers.todo_unopened_more", count=len(to_vote_on) - 1)
        if to_vote_on[1:]
        else ""
    )
    yield Todo(
        title=text(language, "dossiers.todo_unopened", count=reach[first.id].unopened),
        detail=first.title + more,
        path=f"{paths.version_path(context.number, first.id)}/unopened",
        act=text(language, "dossiers.see_unopened"),
        due=day,
        urgent=item == context.meeting.rooms[HALL].item,
        waiting=bool(day and (day - now).days > 1) or not context.roles & KEEPERS,
    )
