"""Offers people to the search."""

from collections.abc import Iterator

from hub.web.requests import PageRequest
from office.council.roster.directory import load_directory
from office.council.roster.paths import person_path
from office.council.roster.permissions import READERS
from office.kit.roles import ADMINISTRATOR
from office.kit.search.sources import Hit, joined


def people(request: PageRequest) -> Iterator[Hit]:
    """Yield a hit for each person. Those who only attend a session are found in its own list."""
    if not request.user.may(READERS):
        return
    for entry in load_directory(request, request.today).values():
        if entry.delegate or entry.posts or request.user.may(ADMINISTRATOR):
            login = entry.account.login if entry.account else ""
            yield Hit(entry.name, person_path(entry.person), joined(entry.title, login))
