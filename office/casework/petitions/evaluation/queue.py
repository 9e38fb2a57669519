"""The queue of petitions that wait for an evaluator.

A petition waits if it has a new answer ("new"), if the day for which a result was promised has come
("come"), or if voters deny that it is resolved ("denied").
"""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, func, select

from office.casework.petitions.evaluation.permissions import judged_by
from office.casework.petitions.evaluation.rules import DATED
from office.casework.petitions.rules import Confirmation, Result, State
from office.casework.petitions.store import LIVE
from office.casework.petitions.tables import petitions
from office.council.deadlines.calculator import load_deadlines
from office.kit.council.cached_sql import cached_sql
from office.kit.rights import Actor

_EVALUATED = petitions.c.state == State.EVALUATED
DENIED = _EVALUATED & (
    (petitions.c.result == Result.RESOLVED) & (petitions.c.confirmation == Confirmation.NOT_DONE)
)


def reasons(today: date) -> dict[str, ColumnElement[bool]]:
    """Return the condition for each reason to evaluate."""
    come = petitions.c.result.in_(DATED) & (petitions.c.result_due <= today)
    return {"new": petitions.c.state == State.ANSWERED, "come": _EVALUATED & come, "denied": DENIED}


@cached_sql
def waiting(actor: Actor, today: date) -> ColumnElement[bool]:
    new, come, denied = reasons(today).values()
    return LIVE & judged_by(actor) & (new | come | denied)


@cached_sql
def _counts(actor: Actor, today: date) -> Select[*tuple[Any, ...]]:
    each = (func.count().filter(which).label(name) for name, which in reasons(today).items())
    return select(*each).where(waiting(actor, today))


def counts(connection: Connection, actor: Actor, today: date) -> dict[str, int]:
    return connection.execute(_counts(actor, today)).one()._asdict()


@cached_sql
def _earliest(actor: Actor, today: date) -> Select[Any, Any]:
    """Select the earliest day of a new answer, and the earliest promised day that has come."""
    new, come, _ = reasons(today).values()
    query = select(
        func.min(petitions.c.answered_on).filter(new), func.min(petitions.c.result_due).filter(come)
    )
    return query.where(waiting(actor, today))


def deadlines(connection: Connection, actor: Actor, today: date) -> dict[str, date | None]:
    """Return the earliest deadline for each reason that has one."""
    answered, promised = connection.execute(_earliest(actor, today)).one()
    due = load_deadlines(connection).due("petition_evaluation", answered).day if answered else None
    return {"new": due, "come": promised}


def following(connection: Connection, queued: ColumnElement[bool], after: int) -> int | None:
    """Return the id of the next petition in the queue, wrapping around after the last."""
    query = select(petitions.c.id).where(queued).order_by(petitions.c.id <= after, petitions.c.id)
    petition_id: int | None = connection.scalar(query.limit(1))
    return petition_id


def position(connection: Connection, queued: ColumnElement[bool], petition: int) -> tuple[int, int]:
    ids = connection.scalars(select(petitions.c.id).where(queued).order_by(petitions.c.id)).all()
    return ids.index(petition) + 1 if petition in ids else 0, len(ids)
