"""The documents of the test's own office."""

from collections.abc import Iterator

import pytest

from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.papers import Papers, papers_in


@pytest.fixture
def papers(office: Secretariat) -> Iterator[Papers]:
    with papers_in(office.hub.data) as made:
        yield made
