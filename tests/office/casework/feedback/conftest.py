"""The people among whom reports are handled."""

import pytest

from tests.office.casework.feedback.street import Street


@pytest.fixture
def street(backoffice) -> Street:
    return Street(backoffice)
