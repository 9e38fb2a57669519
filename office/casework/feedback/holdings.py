"""The citizens' reports for which an official is named."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection, Select, select

from office.casework.feedback import store
from office.casework.feedback.rules import OPEN, format_code
from office.casework.feedback.tables import FeedbackCase, cases
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights.ability import Action, can_act


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the open cases that the leaver handles.

    Whoever gave the disputed answer may not answer again, so the Office names the next one.
    """
    query = select(cases).where(cases.c.person == departure.person, cases.c.state.in_(OPEN))
    for case in fetch_all(connection, FeedbackCase, query.order_by(cases.c.id)):
        yield Held(
            id=str(case.id),
            title=f"{format_code(case.code)} · {case.body}",
            lost=not any(post.unit == case.unit for post in departure.after.posts),
            otherwise="end",
        )


def _release(tx: Change, _: Departure, id: str) -> None:
    store.amend(tx, int(id), person="")


def _unattended(day: date) -> Select[str]:
    """Select the officials who are named on an open case but cannot work on it that day."""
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
