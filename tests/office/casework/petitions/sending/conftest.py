"""The desk from which petitions are sent."""

import pytest

from tests.office.casework.petitions.sending.desk import Desk


@pytest.fixture
def desk(backoffice) -> Desk:
    return Desk(backoffice)
