"""What waits for the centre, on today's page and in the navigation."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.catalogue import text
from office.feedback.records import IS_OPEN, PATH
from office.feedback.rights import SCREEN
from office.feedback.screening import pile
from office.feedback.screening.acting import PILE
from office.feedback.screening.conditions import NEEDS, UNSCREENED
from office.feedback.screening.timing import due_by
from office.feedback.tables import cases
from office.kit.rights import actor_of, permitted
from office.kit.today import Todo

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask

OURS = ("urgent", "screening", "extension", "person", "photos")  # answers have their own slice


def unscreened(ask: Ask) -> int:
    with ask.site.office.connect() as connection:
        return pile.left(connection)


def today(ask: Ask) -> Iterator[Todo]:
    oldest = func.min(cases.c.received_at).filter(UNSCREENED)
    waits = select(oldest, *(func.count().filter(NEEDS[it]) for it in OURS)).select_from(cases)
    with ask.site.office.connect() as connection:
        ours = waits.where(IS_OPEN, permitted(actor_of(ask), SCREEN, cases))
        since, *counts = connection.execute(ours).one()
        by = due_by(connection, since) if since else None
    for need, count in zip(OURS, counts, strict=True):
        timed = by if need == "screening" else None
        if count:
            yield Todo(
                title=text(ask.here.language, f"screening.todo_{need}", count=count),
                path=PILE if need in OURS[:2] else f"{PATH}?needs={need}",
                act=text(ask.here.language, f"screening.do_{need}"),
                due=timed and timed.date(),
                hour=timed.time().replace(second=0, microsecond=0) if timed else None,
                urgent=need == "urgent",
            )
