"""What `test_in_office.py` shares with other tests."""

from datetime import date

from sqlalchemy import select

from office.kit.changes import change
from office.roster.operations import (
    add_delegate,
    begin_term,
    end_mandate,
)
from office.roster.rules import Delegate, Position
from office.roster.tables import mandates
from tests.days import day_ahead
from tests.office.members.council import BY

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
