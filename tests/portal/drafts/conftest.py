"""A consultation whose drafter is the health department."""

import pytest

from tests.office.public.consultations.consulting import Consulting
from tests.office.sessions.documents.papers import Papers


@pytest.fixture
def it(street) -> Consulting:
    house = street.house
    return Consulting(Papers(house.office, house.doors.settings), house.now, street.health.unit)
