"""The bodies of an installation that has no session yet."""

import pytest

from tests.office.decisions.opinions.decisions.bodies import Bodies


@pytest.fixture
def bodies(backoffice):
    return Bodies(backoffice)
