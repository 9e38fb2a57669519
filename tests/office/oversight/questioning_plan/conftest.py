"""A council that prepares a session with questioning."""

import pytest

from tests.office.oversight.questioning_plan.council import Council


@pytest.fixture
def council(backoffice) -> Council:
    return Council(backoffice)
