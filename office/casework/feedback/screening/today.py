"""What waits for the centre, on today's page and in the navigation."""

from collections.abc import Iterator
from typing import Any

from sqlalchemy import Select, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.feedback.permissions import SCREEN
from office.casework.feedback.screening import queue_views
from office.casework.feedback.screening.action_views import QUEUE_PATH
from office.casework.feedback.screening.conditions import NEEDS, UNSCREENED
from office.casework.feedback.screening.deadlines import due_by
from office.casework.feedback.store import IS_OPEN, PATH
from office.casework.feedback.tables import cases
from office.kit.council.cached_sql import cached_sql
from office.kit.rights import Actor, actor_of, permitted
from office.kit.today import Todo

LISTED_NEEDS = ("urgent", "screening", "extension", "person", "photos", "relay")  # not the answers
DATED_NEEDS = ("urgent", "extension", "person", "relay")  # the case's deadline runs meanwhile


def unscreened(request: PageRequest) -> int:
    if not request.user.may(SCREEN.allowed):
        return 0
    return queue_views.count_unscreened(request.db)


@cached_sql
def _waiting_for(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Select each need's count and earliest deadline, and the oldest unscreened report's time."""
    oldest = func.min(cases.c.received_at).filter(UNSCREENED)
    counted = (func.count().filter(NEEDS[need]).label(need) for need in LISTED_NEEDS)
    earliest = (
        func.min(cases.c.due).filter(NEEDS[need]).label(f"{need}_due") for need in DATED_NEEDS
    )
    in_queue = func.count().filter(UNSCREENED & cases.c.urgent).label("urgent_in_queue")
    waits = select(oldest.label("since"), in_queue, *counted, *earliest).select_from(cases)
    return waits.where(IS_OPEN, permitted(actor, SCREEN, cases))


def today(request: PageRequest) -> Iterator[Todo]:
    row = request.db.execute(_waiting_for(actor_of(request))).mappings().one()
    by = due_by(request.db, row["since"]) if row["since"] else None
    for need in LISTED_NEEDS:
        timed = by if need == "screening" else None
        if count := row[need]:
            is_in_queue = timed or (need == "urgent" and count == row["urgent_in_queue"])
            yield Todo(
                title=text(request.user.language, f"screening.todo_{need}", count=count),
                path=QUEUE_PATH if is_in_queue else f"{PATH}?needs={need}",
                act=text(request.user.language, f"screening.do_{need}"),
                due=timed.date() if timed else row.get(f"{need}_due"),
                hour=timed.time().replace(second=0, microsecond=0) if timed else None,
                urgent=need == "urgent",
            )
