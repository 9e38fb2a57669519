"""A citizen before a portal with one published session."""

import pytest

from tests.portal.sessions.reader import Reader


@pytest.fixture
def reader(public) -> Reader:
    return Reader(public)
