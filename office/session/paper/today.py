"""Counts by hand on "Việc hôm nay": the hall waits until one is entered and confirmed."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.meeting.personnel.sheet_counts import TIMES
from hub.meeting.votes.count_figures import FIELDS
from hub.web.asking import Ask
from office.kit.today import Todo
from office.session.paper.counts import WAITING
from office.session.visiting import current


def today(ask: Ask) -> Iterator[Todo]:
    """Yield each count that does not stand yet; whoever entered it waits for a second person."""
    found, say = current(ask), partial(text, ask.here.language)
    if found is None:
        return
    for vote in found.meeting.votes.values():
        if vote.form in FIELDS and vote.stage in WAITING and not (vote.tally or vote.sheet_tally):
            by = [vote.entry.entered_by] if vote.entry else list(vote.sheet_entries)
            entered = len(by) == (TIMES if vote.sheet else 1)
            yield Todo(
                title=say("paper.confirm" if entered else "paper.enter"),
                detail=vote.title,
                path=f"{found.path}/counts" + (f"/{vote.id}/sheets" if vote.sheet else ""),
                act=say("paper.see_count" if entered else "office.enter_count"),
                waiting=by == [ask.session.person],
                urgent=True,
            )
