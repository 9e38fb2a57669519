"""The citizens' reports for which an official is named."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection, Select, select

from office.feedback import store
from office.feedback.rules import OPEN, format_code
from office.feedback.tables import cases
from office.kit.changes import Change
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights.ability import Action, can_act


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the open cases that the leaver handles.

    Whoever gave the disputed answer may not answer again, so the Office names the next one.
    """
    query = select(cases).where(cases.c.person == departure.person, cases.c.state.in_(OPEN))
    for row in connection.execute(query.order_by(cases.c.id)).all():
        yield Held(
            id=str(row.id),
            title=f"{format_code(row.code)} · {row.body}",
            lost=not any(post.unit == row.unit for post in departure.after.posts),
            otherwise="end",
        )


def _release(tx: Change, _: Departure, id: str) -> None:
    store.amend(tx, int(id), person="")


def _unattended(day: date) -> Select[str]:
    named = select(cases.c.person).where(cases.c.person != "", cases.c.state.in_(OPEN))
    return named.where(~can_act(Action.WORK, cases.c.person, day, cases.c.unit))


HOLDING = Holding(
    label="feedback.held",
    find=_find,
    columns=[cases.c.person],
    end=_release,
    ending="feedback.held_release",
    unattended=_unattended,
)
