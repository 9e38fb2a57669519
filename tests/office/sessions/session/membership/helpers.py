"""What `test_sessions.py` shares with other tests."""

import pytest

from hub.meeting.people import Role
from tests.hub.meeting.sentences import CLERK, people, plan
from tests.office.council.roster.lists import FIRST, import_list
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until


def voters(meeting):
    return {person.id: person for person in meeting.people.values() if person.mandate}


def by_hand(clerk, day):
    clerk.open("/office/import")
    return clerk.fill_in(
        "/office/sessions", name=f"Kỳ họp {day}", council="HĐND", starts=day, ends=day
    )


@pytest.fixture
def clerk(office):
    staff = tuple(one for one in people() if not one.mandate and Role.CLERK in one.roles)
    clerk = office.opens(plan(people=staff, presiding=None)).visitor(CLERK)
    import_list(clerk, FIRST)
    # This session follows the roster a moment later, which would outdate an import's preview.
    wait_until(lambda: voters(office.meeting(1)), PATIENCE)
    return clerk
