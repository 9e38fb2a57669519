"""What `test_search.py` shares with other tests."""

from hub.meeting.people import Role
from office.kit.search.rules import parse
from office.sessions.documents.access import Reader, readable
from office.sessions.documents.fulltext.search import Filters, find
from tests.office.sessions.documents.papers import Papers

DELEGATE = Reader(person="A5", roles=frozenset({Role.DELEGATE}), session=1)


def found(shelf: Papers, typed: str, reader: Reader = DELEGATE, **filters: object) -> list[tuple]:
    with shelf.office.connect() as connection:
        places = find(connection, parse(typed), readable(reader), Filters(**filters)).places
        return [(one.version, one.page) for one in places]
