"""A running hub with the marked meetings."""

from collections.abc import Iterator

import pytest

from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.meetings.council import Council
from tests.office.sessions.meetings.privacy.marked import Marked


@pytest.fixture
def marked(office: Secretariat) -> Iterator[Marked]:
    council = Council(office)
    with papers_in(office.hub.data) as papers:
        meetings = Marked(office, council, papers)
        office.hub.start()
        yield meetings
