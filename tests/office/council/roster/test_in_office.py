"""Today's roster decides who is a delegate, while a sitting keeps its own list."""

from datetime import date, timedelta

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.base import SECOND
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from office.council.roster.departures import read_departures
from office.council.roster.in_office import Mandates
from office.council.roster.operations import (
    get_or_create_unit,
    resume_mandate,
    update_delegate,
)
from office.council.roster.queries import delegates_on, term_on
from office.council.roster.rules import Position
from office.council.roster.tables import Mandate, details, mandates
from office.kit.changes import change
from office.kit.database.records import fetch_one
from office.kit.rights.tables import post
from office.oversight.supervision.teams import list_teams
from tests.hub.web.guests import where
from tests.office.casework.petitions.meetings.planning import ACT, ONE, add_communes, plan
from tests.office.council.roster.in_office_helpers import FIRST_DAY, end, enter, today
from tests.office.oversight.supervision.visits import travelling
from tests.office.sessions.members.council import BY, SIX, council
from tests.support.days import day_ahead


@pytest.fixture
def engine(office):
    """A sitting of A1 to A6 is open. The roster also has X1."""
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    present = [(person, CheckIn(sitting="B1")) for person in sorted(SIX)]
    office.opens(council(day_ahead(0)), *present, ("A1", OpenSitting(sitting="B1")))
    newcomer = accounts.NewAccount(person="X1", name="X1")
    accounts.enrol(office.hub.doors, [newcomer], BY, office.hub.clock.now())
    with office.tables() as engine:
        enter(engine, *SIX, "X1")
        yield engine


def test_a_list_loses_its_leavers_but_not_those_whom_the_clerk_has_yet_to_type(office_db):
    def former(*listed, day=date(2024, 1, 1)):
        with office_db.connect() as connection:
            return Mandates(connection).former(listed, day)

    assert former("A", "B") == set()
    enter(office_db, "A", "B", "C")
    end(office_db, "C", date(2024, 1, 1))
    assert former("A", "B", "C") == {"C"}
    assert former("A", "B", "C", day=date(2023, 12, 31)) == set()
    assert former("A", "B", "D") == {"D"}
    assert former("A", "C", "D", "E") == {"C"}


def test_a_mandate_or_a_leading_post_that_was_deleted_is_a_departure(office_db):
    def departures():
        with office_db.connect() as connection:
            found = read_departures(connection, 1_700_000_000 * SECOND)
        return found.delegates, found.leaders

    enter(office_db, "A", "B", "C")
    with change(office_db, BY, 1) as tx:
        unit = get_or_create_unit(tx, "standing", "Thường trực", FIRST_DAY)
        leading = {"unit": unit, "rank": "head", "title": "Phó Chủ tịch", "first_day": FIRST_DAY}
        for person in "AC":
            tx.insert(post, person=person, **leading)
    assert departures() == ({}, set())
    end(office_db, "C", FIRST_DAY)
    assert departures() == ({"C": "9999-12-31"}, {"C"})
    end(office_db, "B", FIRST_DAY)  # most of the list is gone, so it is being entered again
    assert departures()[0] == {}


def test_a_departure_that_is_taken_back_leaves_posts_and_details_as_they_were(office_db):
    def stored():
        with office_db.connect() as connection:
            return [set(connection.execute(select(it))) for it in (mandates, post, details)]

    enter(office_db, "A", "B")
    with change(office_db, BY, 1) as tx:
        before = delegates_on(tx.connection, FIRST_DAY)["A"]
        moved = (Position("group", "Tổ 2", "Tổ viên", "member"),)
        update_delegate(tx, date(2024, 5, 1), before, replace(before, positions=moved, title="X"))
    whole = stored()
    end(office_db, "A", date(2024, 6, 1))
    end(office_db, "A", date(2024, 3, 1))
    with change(office_db, BY, 1) as tx:
        mandate = fetch_one(tx.connection, Mandate, select(mandates).filter_by(person="A"))
        resume_mandate(tx, mandate, term_on(tx.connection, FIRST_DAY))
    assert stored() == whole


def test_the_roster_gives_and_ends_a_delegates_pages(office, engine):
    journal = office.meeting().number
    former, newcomer = (office.visitor(person, Door.SEAT) for person in ("A5", "X1"))
    vice_chair = office.visitor("A2")
    assert former.open("/my/messages").status_code == 200
    assert vice_chair.open("/office/petitions").status_code == 200
    end(engine, "A5", today())
    end(engine, "A2", today())
    end(engine, "A4", today() + timedelta(days=1))
    assert former.open("/my/messages").status_code == 403
    assert f"đã kết thúc ngày {today() - timedelta(days=1):%d/%m/%Y}" in former.text()
    assert "/my/messages" not in former.open("/my").text
    assert former.open("/tablet").status_code == 403
    assert vice_chair.open("/office/petitions").status_code == 403
    assert office.visitor("A4", Door.SEAT).open("/my/messages").status_code == 200

    assert where(newcomer.open("/")) == "/my"
    for path in ("/my/messages", "/my/questions/new", "/my/calendar", "/account", "/my"):
        assert newcomer.open(path).status_code == 200, path
    assert 'href="/tablet"' not in newcomer.page
    assert "/my/comments" not in newcomer.page
    assert newcomer.open("/tablet").status_code == 403
    assert "đã kết thúc" not in newcomer.text()
    assert office.meeting().number == journal


@pytest.mark.slow
def test_a_sitting_goes_on_without_the_roster(office, engine):
    with engine.begin() as connection:
        connection.exec_driver_sql("ALTER TABLE roster_mandate RENAME TO lost")
    assert office.visitor("A5", Door.SEAT).open("/tablet").status_code == 200
    assert office.visitor("A1").open("/desk").status_code == 200
    assert office.visitor("A5", Door.SEAT).open("/my/search").status_code == 200


@pytest.mark.slow
def test_a_leavers_opinion_does_not_count(office, engine):
    clerk, new, form = office.visitor("C1"), "/office/opinions/new", "/office/opinions/1"
    clerk.open(new)
    asked = {"question": "Chất vấn gì?", "options": "Đất\nRác", "most": "1", "proposed": "1"}
    clerk.follow(clerk.fill_in(new, **asked, day=day_ahead(3), hour="17h"))
    clerk.follow(clerk.send(form, act="send"))
    for person in ("A5", "X1"):
        delegate = office.visitor(person, Door.SEAT)
        delegate.open("/my/opinions/1")
        delegate.follow(delegate.fill_in("/my/opinions/1", chosen=["0"]))
    assert "2 trong 7" in clerk.open(form).text
    end(engine, "A5", today())
    assert "1 trong 6" in clerk.open(form).text
    assert "1 trong 6" in clerk.open("/office/decisions").text


@pytest.mark.slow
def test_a_leaver_is_off_a_coming_voters_meeting(office, engine):
    add_communes(engine)
    clerk, leaver = office.visitor("C1"), office.visitor("A5", Door.SEAT)
    clerk.follow(plan(clerk, day=day_ahead(5), delegates="A4, bà A5"))
    clerk.open(ONE)
    clerk.send(ACT, act="invite")
    assert "Ưu Lộc" in leaver.open("/my/calendar?span=ahead").text
    assert "7 đại biểu" in clerk.open(ONE).text
    end(engine, "A5", today() + timedelta(days=2))
    assert "Ưu Lộc" not in leaver.open("/my/calendar?span=ahead").text
    assert "/my/meetings/1" not in leaver.open("/my/meetings").text
    assert leaver.open("/my/meetings/1").status_code == 404
    assert "6 đại biểu" in clerk.open(ONE).text
    assert "A5 không còn là đại biểu" in clerk.page


@pytest.mark.slow
def test_a_leaver_is_off_a_supervisions_team_and_its_visits(office, engine):
    travelling.add_supervision(engine, A4="A4", A5="A5")
    clerk, leaver = office.visitor("C1"), office.visitor("A5", Door.SEAT)
    clerk.follow(travelling.plan(clerk, ["A4", "A5"]))
    assert leaver.open(travelling.OWN).status_code == 200
    end(engine, "A5", today())
    assert leaver.open(travelling.OWN).status_code == 403
    for path in ("/office/supervision/1", "/office/roster/handover"):
        assert "Thôi làm đại biểu: A5" in clerk.open(path).text
    with engine.connect() as connection:
        assert [team.members for team in list_teams(connection, today())] == [("A4",)]


@pytest.mark.slow
def test_a_sessions_clerk_loses_the_office_and_the_desk_with_her_last_post(office, engine):
    clerk, pages = office.visitor("C1"), ("/office/letters", "/office/sessions/1/people")
    with change(engine, BY, 1) as tx:
        unit = tx.connection.scalar(select(post.c.unit))
        own = {"unit": unit, "person": "C1", "rank": "member", "title": "CV"}
        held = tx.insert(post, **own, first_day=FIRST_DAY, last_day=today())
    assert [clerk.open(path).status_code for path in pages] == [200, 200]
    with change(engine, BY, office.hub.clock.now()) as tx:
        tx.update(post, held, last_day=today() - timedelta(days=1))
    assert [clerk.open(path).status_code for path in pages] == [403, 403]
    assert clerk.open("/desk").status_code == 403
