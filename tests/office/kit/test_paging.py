"""Every row is on exactly one page, whatever number is asked for."""

from types import SimpleNamespace

import pytest
from sqlalchemy import literal, select, union_all

from office.kit.paging import Paginator, paginate


def paginator(total, first=1, **query):
    return Paginator(SimpleNamespace(query=query), total, 2, first=first)


@pytest.mark.parametrize(
    ("page", "rows"),
    [("", "ab"), ("0", "ab"), ("x", "ab"), ("-1", "ab"), ("2", "cd"), ("3", "e"), ("999", "e")],
)
def test_a_number_outside_the_list_gives_the_nearest_page(page, rows):
    assert paginator(5, page=page).slice("abcde") == rows


def test_an_empty_list_has_one_page():
    empty = paginator(0, page="4")
    assert (empty.pages, empty.offset, empty.end, empty.url(2)) == (1, 0, 0, "")


def test_links_keep_the_filters_but_not_the_last_result():
    assert paginator(5, q="a&b", done="7").url(2) == "?q=a%26b&page=2"


def test_addresses_that_count_from_zero_keep_their_meaning():
    second = paginator(5, first=0, page="1")
    assert (second.slice("abcde"), second.url(1), second.url(3)) == ("cd", "?page=0", "?page=2")


@pytest.mark.parametrize(
    ("total", "query", "shown"),
    [(0, {}, []), (1, {}, [0]), (2, {}, [0, 1]), (5, {}, [0, 1]), (5, {"page": "9"}, [4])],
)
def test_a_query_has_its_total_whether_or_not_it_fills_a_page(office_db, total, query, shown):
    number = union_all(*(select(literal(n).label("n")) for n in range(5))).subquery().c.n
    numbers = select(number).where(number < total).order_by(number)
    with office_db.connect() as connection:
        rows, pages = paginate(connection, SimpleNamespace(query=query), numbers, 2)
    assert ([row.n for row in rows], pages.total) == (shown, total)
