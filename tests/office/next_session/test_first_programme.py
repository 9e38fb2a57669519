"""The programme that is proposed for a term's first session is one that the desk understands."""

from datetime import date

import pytest

from hub.meeting.agenda.purposes import Purpose, purposes_of
from hub.meeting.personnel.offices import Office, office_of, parse_posts
from office.kit.changes import change
from office.kit.council.profile import CouncilLevel, Profile
from office.next_session.first_programme import first_programme
from office.next_session.programme import read_programme
from office.roster.operations import get_or_create_unit
from office.session.reading.commands import plan_of
from tests.hub.auth.hall import THE_HUB

DAY = date(2026, 4, 1)


def items_for(engine, level):
    with engine.connect() as connection:
        programme = first_programme(connection, Profile(level=level), DAY)
    reading = read_programme(programme, str(DAY))
    assert not reading.review.questions
    assert reading.acceptable
    items = plan_of(reading.plan).items
    assert [item.title for item in items] == programme.splitlines()
    return items


@pytest.mark.parametrize(
    ("level", "heads", "assessors"),
    [("commune", 2, 0), ("ward", 2, 0), ("zone", 2, 0), ("province", 3, 1), ("city", 4, 1)],
)
def test_each_election_names_one_post_that_the_desk_knows(office_db, level, heads, assessors):
    items = items_for(office_db, CouncilLevel(level))
    purposes, _ = purposes_of(items)
    elections = [item for item in items if purposes.get(item.id) is Purpose.ELECTION]
    assert [office_of(post.name) for item in elections for post in parse_posts(item.title)] == [
        Office.CHAIR,
        Office.VICE_CHAIR,
        *[Office.COMMITTEE_HEAD] * heads,
        Office.EXECUTIVE_CHAIR,
        Office.EXECUTIVE_VICE_CHAIR,
        Office.EXECUTIVE_MEMBER,
        *[Office.OTHER] * assessors,
    ]
    others = [purpose for purpose in purposes.values() if purpose is not Purpose.ELECTION]
    assert others == [Purpose.PROGRAMME, Purpose.DRAFT, Purpose.DRAFT]


def test_the_councils_own_committees_replace_the_usual_ones(office_db):
    with change(office_db, THE_HUB, 1) as tx:
        get_or_create_unit(tx, "committee", "Ban Văn hóa và Xã hội", DAY)
    titles = [item.title for item in items_for(office_db, CouncilLevel.COMMUNE)]
    assert [title for title in titles if "Trưởng" in title] == ["Bầu Trưởng Ban Văn hóa và Xã hội"]
