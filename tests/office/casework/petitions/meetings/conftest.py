"""The clerk of an office that knows its communes."""

import pytest

from tests.office.casework.petitions.meetings.planning import add_communes


@pytest.fixture
def clerk(backoffice):
    add_communes(backoffice.office)
    return backoffice.clerk
