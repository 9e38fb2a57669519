"""A term that was added by mistake can be deleted, and nothing of it remains."""

from datetime import date

import pytest
from sqlalchemy import select

from office.council.roster.operations import add_delegate, end_mandate
from office.council.roster.queries import list_mandates, list_terms
from office.council.roster.rules import Delegate
from office.council.roster.tables import details, mandates, terms
from office.kit.changes import change
from office.kit.rights.tables import deputy, post, suspension
from tests.hub.auth.hall import THE_HUB
from tests.office.council.roster.lists import FIRST, ROSTER, import_list, serving, submit

NEW, TERM = f"{ROSTER}/terms/new", f"{ROSTER}/terms/2"
NEXT = {"name": "XI", "years": "2026-2031", "first_day": "01/12/2026"}  # today is 30 November


@pytest.fixture
def clerk(backoffice):
    import_list(backoffice.clerk, FIRST)
    return backoffice.clerk


def stored(backoffice):
    with backoffice.office.connect() as connection:
        tables = terms, mandates, details, post, deputy, suspension
        return [connection.execute(select(table).order_by(table.c.id)).all() for table in tables]


def delete(clerk):
    clerk.open(TERM)
    clerk.follow(clerk.fill_in(f"{TERM}/delete"))
    assert "Đã xóa nhiệm kỳ." in clerk.text()


@pytest.mark.both_databases
def test_deleting_gives_back_all_that_the_term_ended(backoffice, clerk):
    later = {"first_day": date(2027, 2, 1), "last_day": date(2027, 3, 1)}
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        end_mandate(tx, list_mandates(tx.connection)[2], date(2027, 1, 1), "Chuyển công tác")
        end_mandate(tx, list_mandates(tx.connection)[3], date(2026, 12, 1))
        coming = tx.insert(post, unit=1, person="DB002", rank="member", title="UV", **later)
        tx.insert(deputy, post=coming, person="DB001", **later)
        tx.insert(suspension, person="DB005", paper="1", end_paper="2", **later)
    before = stored(backoffice)
    assert submit(clerk, NEW, **NEXT)
    assert not serving(backoffice.office, "2026-12-01")
    assert submit(clerk, TERM, first_day="15/12/2026")
    delete(clerk)
    assert stored(backoffice) == before
    clerk.follow(clerk.fill_in(f"{ROSTER}/undo"))
    assert not serving(backoffice.office, "2026-12-15")
    delete(clerk)
    assert stored(backoffice) == before


@pytest.mark.slow
def test_what_was_entered_meanwhile_stays(backoffice, clerk):
    assert submit(clerk, NEW, **NEXT)
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        newcomer = Delegate(person="X1", name="Lê Bổ Sung")
        add_delegate(tx, list_terms(tx.connection)[1], date(2026, 11, 1), newcomer)
        end_mandate(tx, list_mandates(tx.connection)[2], date(2026, 11, 1))
    delete(clerk)
    assert set(serving(backoffice.office, "2027-01-01")) == {
        "DB001",
        "DB002",
        "DB004",
        "DB005",
        "X1",
    }


@pytest.mark.slow
def test_a_term_with_delegates_stays_and_none_is_added_twice(backoffice, clerk):
    assert not submit(clerk, NEW, **NEXT | {"name": "Khóa 10"})
    assert "Đã có khóa X (2021-2026)" in clerk.refusal()
    assert submit(clerk, NEW, **NEXT)
    assert not submit(clerk, TERM, name="X")
    offering = clerk.open(TERM).text
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        term = list_terms(tx.connection)[0]
        add_delegate(tx, term, term.first_day, Delegate(person="X1", name="Lê Mới"))
    assert "/delete" not in clerk.open(TERM).text
    clerk.page = offering
    clerk.fill_in(f"{TERM}/delete")
    assert "vì đã có đại biểu" in clerk.page
    assert len(backoffice.rows(terms, "id")) == 2


def test_a_term_without_a_number_is_no_duplicate_of_the_next(backoffice, clerk):
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        tx.update(terms, 1, name="", years="")
    assert submit(clerk, NEW, **NEXT), clerk.refusal()
