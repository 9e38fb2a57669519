"""To-dos for votes that are counted by hand, on the office's first page ("Việc hôm nay").

They are urgent, because the sitting waits until the count is entered and confirmed.
"""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.meeting.personnel.sheet_counts import TIMES
from hub.meeting.votes.count_figures import FIELDS
from hub.web.requests import PageRequest
from office.kit.roles import VOTE_COUNT_ROLES
from office.kit.today import Todo
from office.sessions.session.access import SessionContext, upcoming_sessions
from office.sessions.session.paper.counts import WAITING


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each unconfirmed count. Whoever entered it sees it as waiting."""
    for context in upcoming_sessions(request):
        if context.roles & VOTE_COUNT_ROLES:
            yield from _todos(request, context)


def _todos(request: PageRequest, context: SessionContext) -> Iterator[Todo]:
    """Yield one session's to-dos: to enter a count or, once it is entered, to confirm it."""
    t = partial(text, request.user.language)
    for vote in context.meeting.votes.values():
        if vote.form in FIELDS and vote.stage in WAITING and not (vote.tally or vote.sheet_tally):
            by = [vote.entry.entered_by] if vote.entry else list(vote.sheet_entries)
            # An election or confidence vote (it has a `sheet`) is entered by `TIMES` people.
            entered = len(by) == (TIMES if vote.sheet else 1)
            yield Todo(
                title=t("paper.confirm" if entered else "paper.enter"),
                detail=vote.title,
                path=f"{context.path}/counts" + (f"/{vote.id}/sheets" if vote.sheet else ""),
                act=t("paper.see_count" if entered else "office.enter_count"),
                waiting=by == [request.session.person],
                urgent=True,
            )
