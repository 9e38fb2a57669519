"""Looking back at a record in the test's own process."""

import json
from pathlib import Path
from typing import Any

from db.journal import Row
from hub.meeting.people import Role
from office.decisions.record.replay.checkpoints import ReplayedJournal
from office.decisions.record.replay.seek import moment_on
from office.decisions.record.replay.shapes import Moment, ReplayQuery, Visitor
from tests.hub.golden.journals import lines_of
from tests.hub.meeting.sentences import ADMIN, CLERK, SECRETARY
from tests.hub.record.records import Recorded

AS_SECRETARY = Visitor(SECRETARY, frozenset({Role.SECRETARY}))
AS_CLERK = Visitor(CLERK, frozenset({Role.CLERK}))
AS_ADMINISTRATOR = Visitor(ADMIN, frozenset({Role.ADMINISTRATOR}))


def stored(path: Path) -> ReplayedJournal:
    """Return a golden journal, wound up."""
    reel = ReplayedJournal()
    reel.extend(
        Row(*one[:5], one[5].encode(), *map(bytes.fromhex, one[6:])) for one in lines_of(path)
    )
    return reel


class Past:
    def __init__(self, record: Recorded) -> None:
        self.reel = ReplayedJournal()
        self.reel.extend(record.rows)
        self.last = self.reel.head.number

    def moment(self, event: int | str | None = None, **more: Any) -> Moment:
        sought = {"visitor": AS_SECRETARY, "event": int(event) if event else None} | more
        return moment_on(self.reel, ReplayQuery(**sought))

    def parts(self, event: int | str, **more: Any) -> dict[str, Any]:
        return dict(json.loads(self.moment(event, **more).picture.frames)[1]["parts"])
