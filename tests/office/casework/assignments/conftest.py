"""A council whose departments owe work of all three kinds."""

import pytest

from tests.office.casework.assignments.council import Council


@pytest.fixture
def council(backoffice) -> Council:
    return Council(backoffice)
