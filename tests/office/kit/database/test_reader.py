"""A request's one connection for reading."""

from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from datetime import date
from threading import Barrier

import pytest
from sqlalchemy import event, func, select, text
from sqlalchemy.exc import DBAPIError

from db.engine import truncate_wal
from db.postgres import OFFICE_MAX_CONNECTIONS
from db.reader import read_connection, read_scope
from hub.auth.audit import ActingUser
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.tables import days
from office.kit.changes import change

pytestmark = pytest.mark.both_databases

COUNT = select(func.count()).select_from(days)
MONDAY = date(2027, 3, 1)


def take_day_off(engine, day=MONDAY):
    with change(engine, ActingUser("VP01", ""), 1) as tx:
        tx.insert(days, day=day, works=False, note="")


def test_a_scope_connects_once_and_only_when_it_reads(office_db):
    read_connection(office_db).scalar(COUNT)
    taken = []
    event.listen(office_db, "checkout", lambda *_: taken.append(1))
    with read_scope(office_db):
        assert not taken
        assert [read_connection(office_db).scalar(COUNT) for _ in range(3)] == [0, 0, 0]
    assert (len(taken), office_db.pool.checkedout()) == (1, 0)


def test_a_read_sees_the_write_before_it_and_does_not_hold_the_wal(office_db):
    with read_scope(office_db):
        reader = read_connection(office_db)
        deadlines = load_deadlines(reader)
        assert deadlines.works(MONDAY)
        assert load_deadlines(reader) is deadlines
        take_day_off(office_db)
        assert not load_deadlines(reader).works(MONDAY)
        assert truncate_wal(office_db)


def test_a_failed_statement_does_not_spoil_the_next(office_db):
    with read_scope(office_db):
        with pytest.raises(DBAPIError):
            read_connection(office_db).execute(text("SELECT nothing FROM nowhere"))
        assert read_connection(office_db).scalar(COUNT) == 0


def test_a_reader_that_outlives_its_scope_keeps_no_connection(office_db):
    take_day_off(office_db)
    with read_scope(office_db):
        inherited = copy_context()
    found = inherited.run(lambda: read_connection(office_db).scalars(select(days.c.day)))
    assert office_db.pool.checkedout() == 0
    assert list(found) == [MONDAY]


def test_more_requests_than_connections_can_read_and_then_write(office_db):
    read_connection(office_db).scalar(COUNT)
    requests = OFFICE_MAX_CONNECTIONS * 2
    all_have_read = Barrier(requests, timeout=8)

    def serve(number):
        with read_scope(office_db):
            before = read_connection(office_db).scalars(COUNT)
            all_have_read.wait()
            take_day_off(office_db, date(2027, 4, number + 1))
            return before.one()

    with ThreadPoolExecutor(requests) as pool:
        assert list(pool.map(serve, range(requests))) == [0] * requests
    assert read_connection(office_db).scalar(COUNT) == requests
