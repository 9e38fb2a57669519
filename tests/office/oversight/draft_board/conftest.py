"""A council for the board's tests."""

import pytest

from tests.office.oversight.draft_board.council import Council


@pytest.fixture
def council(backoffice):
    return Council(backoffice)
