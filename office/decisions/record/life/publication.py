"""When a resolution was adopted, and by when it must be published.

The upgrade is the day on which this installation got its current rules for deadlines.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from typing import Any

from sqlalchemy import Connection, select

from hub.meeting.rules.laws import PROVINCE_MODEL
from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.rules import Due
from office.decisions.record.life.queries import Life
from office.decisions.record.life.rules import Stage
from office.decisions.record.life.tables import stages
from office.decisions.record.resolutions.tables import texts
from office.decisions.record.resolutions.text.fragments import ENACTED

LIMIT = "resolution_publication"
_PASSED = re.compile(ENACTED.pattern + r"\D*?(\d\d?) tháng (\d\d?) năm (\d{4})")


def adopted_on(locked: Mapping[str, Any] | None) -> date | None:
    """Return the day of adoption from a submitted resolution's enacting clause, if it has one.

    `locked` is the stored `Official`. This saves reading the journal.
    """
    for block in reversed((locked or {}).get("blocks", ())):
        if match := _PASSED.search(block.get("text", "")):
            with suppress(ValueError):  # somebody may have edited the clause
                return date(*map(int, reversed(match.groups())))
    return None


def publication_due(connection: Connection, deadlines: Deadlines, life: Life) -> Due | None:
    """Return by when a resolution must be published, counted from its adoption.

    Count from its issue if that was before the upgrade or the law, or if no adoption is known.
    """
    issued = life.issued.day if life.issued else None
    if issued and (issued <= deadlines.upgraded_on or str(issued) < PROVINCE_MODEL.since):
        return deadlines.before_upgrade().due(LIMIT, issued)
    own_text = select(texts.c.locked).filter_by(id=life.id)
    entered = select(stages.c.day).filter_by(resolution=life.key, stage=Stage.PASSED)
    recorded = adopted_on(connection.scalar(own_text)) if life.subject else None
    start = recorded or connection.scalar(entered) or issued
    return deadlines.due(LIMIT, start) if start else None
