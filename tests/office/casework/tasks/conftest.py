"""The people among whom tasks are given."""

import pytest

from tests.office.casework.tasks.workshop import Workshop


@pytest.fixture
def shop(backoffice) -> Workshop:
    return Workshop(backoffice)
