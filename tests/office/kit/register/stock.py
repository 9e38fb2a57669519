"""Guests to begin a test with, and what a page lists."""

import re
from html import unescape

import pytest

from office.kit.lists import derived_values
from office.sessions.guests.forms import GuestForm
from office.sessions.guests.slice import GUESTS
from office.sessions.guests.tables import guests

LIST = GUESTS.path
NEW, ACTS, IMPORT, EXPORT = (f"{LIST}/{it}" for it in ("new", "acts", "import", "export"))
# For what does not depend on the database.
on_sqlite = pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)


def stock(backoffice, *rows: str | dict) -> None:
    blank = GuestForm("vi").data | {"owner": ""}
    whole = [blank | ({"name": it} if isinstance(it, str) else it) for it in rows]
    with backoffice.office.begin() as connection:
        connection.execute(guests.insert(), [it | derived_values(guests, it) for it in whole])


def numbered(count: int) -> list[str]:
    return [f"Khách {at + 1}" for at in range(count)]


def listed(visitor, query: str = "") -> list[str]:
    page = visitor.open(f"{LIST}?{query}").raise_for_status().text
    return [unescape(it) for it in re.findall(r'<th scope="row"><a[^>]*>(.*?)</a>', page)]


def undo(visitor) -> None:
    visitor.follow(visitor.send(f"{ACTS}?undo"))


def job_link(backoffice, visitor) -> str:
    """Let the worker do the one job that waits, and return where its key on the list leads."""
    assert backoffice.work() == 1
    return re.search(r'class="job".*?href="([^"]+)"', visitor.open(LIST).text, re.S)[1]
