"""A council with its portal. A test starts it."""

from collections.abc import Iterator

import pytest

from tests.journeys.conftest import office, user
from tests.office.public.delegate_messages.council import Council
from tests.office.sessions.documents.papers import papers_in

__all__ = ["office", "user"]


@pytest.fixture
def council(office) -> Iterator[Council]:
    with papers_in(office.hub.data) as papers:
        made = Council(office, papers)
        yield made
        made.public.close()
