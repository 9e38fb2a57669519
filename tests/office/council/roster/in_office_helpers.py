"""What `test_in_office.py` shares with other tests."""

from datetime import date

from sqlalchemy import select

from office.council.roster.operations import (
    add_delegate,
    begin_term,
    end_mandate,
)
from office.council.roster.rules import Delegate, Position
from office.council.roster.tables import mandates
from office.kit.changes import change
from tests.office.sessions.members.council import BY
from tests.support.days import day_ahead

FIRST_DAY = date(2021, 7, 1)
GROUP = (Position("group", "Tổ 1", "Tổ viên", "member"),)


def enter(engine, *people):
    with change(engine, BY, 1) as tx:
        term = begin_term(tx, "X", "2021-2026", FIRST_DAY)
        for person in people:
            add_delegate(tx, term, FIRST_DAY, Delegate(person=person, name=person, positions=GROUP))


def end(engine, person, day):
    with change(engine, BY, 1) as tx:
        row = tx.connection.execute(select(mandates).filter_by(person=person)).one()
        end_mandate(tx, row, day)


def today():
    return date.fromisoformat(day_ahead(0))
