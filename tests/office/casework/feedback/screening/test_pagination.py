"""Every way to a page of the centre's list gives the same rows."""

import re
from itertools import product

import pytest
from sqlalchemy import select

from office.casework.feedback.screening import pagination
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import cases
from office.kit.lists.listing import PAGE_SIZES

pytestmark = pytest.mark.slow


def test_a_late_page_and_a_searched_one_are_those_of_the_plain_list(street, monkeypatch):
    made = [street.routed() for _ in range(PAGE_SIZES[0] + 2)]
    monkeypatch.setattr(pagination, "NEAR_START", 0)
    with street.house.office.connect() as connection:
        word = connection.scalar(select(cases.c.words).filter_by(id=made[0])).split()[1]
    for words, sort in product(("", word), ("", "body")):
        query, last = f"q={words}&sort={sort}", made[-2:] if sort else made[1::-1]
        page = street.house.clerk.open(f"{PATH}?size={PAGE_SIZES[0]}&page=2&{query}").text
        assert list(dict.fromkeys(map(int, re.findall(rf'href="{PATH}/(\d+)', page)))) == last
