"""The office's database beside a test's hub."""

import pytest

from tests.office.sessions.documents.papers import papers_in


@pytest.fixture
def papers(office):
    with papers_in(office.hub.data) as opened:
        yield opened
