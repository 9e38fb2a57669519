"""The committee's steps on an answer."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.deadlines.counting import Deadlines
from office.petitions import records
from office.petitions.rules import State
from office.petitions.tables import answers

if TYPE_CHECKING:
    from datetime import date

    from office.kit.changes import Change


def give_back(c: Change, petition: int, reason: str, today: date) -> None:
    """Ask the body for another answer. Until it comes, the petition has no result."""
    again = Deadlines(c.connection).due("petition_again", today).day
    records.move(c, petition, State.RETURNED, due_again=again, result="", result_due=None)
    given = select(answers.c.id).filter_by(petition=petition).where(answers.c.state != "draft")
    if answer := c.connection.scalar(given.order_by(answers.c.id.desc()).limit(1)):
        c.update(answers, answer, state="returned", verdict=reason)
