"""A clerk suspends a delegate in the roster, and sessions, bodies and pages follow."""

from datetime import date, timedelta

import pytest
from msgspec.structs import replace

from hub.auth.service import Door
from hub.meeting.sitting.attendance import CheckIn, total_delegates
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from office.council.roster.in_office import Mandates
from office.kit.changes import change
from office.kit.rights.actors import actor
from office.kit.rights.tables import suspension
from office.sessions.meetings.queries import list_bodies
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.council.roster.in_office_helpers import enter
from tests.office.council.roster.lists import FIRST, ROSTER, import_list, panel, submit
from tests.office.sessions.meetings.council import DELEGATION, LEGAL, Council
from tests.office.sessions.members.council import BY, SIX, council
from tests.office.sessions.session.membership.helpers import by_hand, clerk
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

__all__ = ["clerk"]

PAPER = "12/NQ-TTHĐND"
OWN = f"{ROSTER}/2/suspensions"  # of DB002, who heads a committee


def suspend(engine, *people):
    with change(engine, BY, 1) as tx:
        for person in people:
            tx.insert(
                suspension, person=person, first_day=date(2024, 1, 1), paper=PAPER, end_paper=""
            )


def spans(backoffice):
    return [tuple(map(str, row)) for row in backoffice.rows(suspension, "first_day", "last_day")]


def test_posts_rest_during_a_suspension_and_come_back(backoffice):
    clerk = backoffice.clerk
    import_list(clerk, FIRST)

    def posts():
        with backoffice.office.connect() as connection:
            return actor(connection, "DB002", backoffice.now).posts

    before = posts()
    assert not submit(clerk, f"{OWN}/new", day="01/03/2024")
    assert submit(clerk, f"{OWN}/new", day="01/03/2024", paper=PAPER)
    assert PAPER in panel(clerk, "suspensions")
    assert "Ban Pháp chế" in panel(clerk, "posts")
    assert before
    assert not posts()
    assert not submit(clerk, f"{OWN}/new", day="01/01/2024", paper="13")
    assert "01/03/2024" in clerk.page
    assert not submit(clerk, f"{OWN}/1/end", day="01/03/2024", paper="14")
    assert submit(clerk, f"{OWN}/1/end", day="01/06/2024", paper="14")
    assert posts() == before
    with backoffice.office.connect() as connection:
        days = (date(2024, 2, 29), date(2024, 3, 1), date(2024, 5, 31), date(2024, 6, 1))
        barred = [bool(Mandates(connection).former(["DB002"], day)) for day in days]
    assert barred == [False, True, True, False]


def test_a_suspension_is_corrected_undone_and_ends_with_the_mandate(backoffice):
    clerk = backoffice.clerk
    import_list(clerk, FIRST)
    assert submit(clerk, f"{OWN}/new", day="01/03/2024", paper=PAPER)
    assert not submit(clerk, f"{OWN}/1", back_day="01/06/2024")
    assert not submit(clerk, f"{OWN}/1", back_paper="14")
    assert not submit(clerk, f"{OWN}/1", back_day="01/02/2024", back_paper="14")
    assert submit(clerk, f"{OWN}/1", day="02/03/2024")
    assert spans(backoffice) == [("2024-03-02", "None")]
    assert clerk.fill_in(f"{ROSTER}/undo").status_code == 303
    assert submit(clerk, f"{ROSTER}/2/leave", day="01/01/2025")
    assert spans(backoffice) == [("2024-03-01", "2024-12-31")]
    clerk.open("/office/people/DB002")
    clerk.follow(clerk.fill_in(f"{ROSTER}/2/resume"))
    assert spans(backoffice) == [("2024-03-01", "None")]
    assert clerk.open(f"{ROSTER}/3/suspensions/1").status_code == 404
    clerk.open("/office/people/DB002")
    assert clerk.fill_in(f"{OWN}/1/delete").status_code == 303
    assert spans(backoffice) == []


def test_a_committee_meets_without_its_suspended_head_and_the_delegation_is_not_affected(office):
    bodies = Council(office)
    with office.tables() as engine:
        suspend(engine, "A10", "A30")
        with engine.connect() as connection:
            assert "A30" in list_bodies(connection, bodies.now.date())[DELEGATION].members
    plan = bodies.plan(LEGAL)
    head = next(person for person in plan.people if person.id == "A10")
    assert (plan.presiding, head.roles, head.mandate) == ("A11", (), False)
    assert plan.host.members == ("A11", "A12", "A13", "A14")
    number = bodies.planned(LEGAL)
    assert not bodies.schedule().knows_of("A10", number)


@pytest.mark.slow
def test_a_planned_session_keeps_the_seat_of_a_suspended_chair(office, clerk):
    clerk.follow(by_hand(clerk, "09/07/2077"))
    before = office.meeting(2).people
    assert submit(clerk, f"{ROSTER}/1/suspensions/new", day="01/07/2077", paper=PAPER)
    wait_until(lambda: office.meeting(2).people["DB001"].suspended, PATIENCE)
    meeting = office.meeting(2)
    assert (total_delegates(meeting), meeting.rooms["hall"].presiding) == (5, None)
    clerk.open("/office/sessions/2")
    assert f"5 delegates, including the suspended: {before['DB001'].name}" in clerk.page
    assert submit(clerk, f"{ROSTER}/1/suspensions/1/end", day="09/07/2077", paper="14")
    wait_until(lambda: office.meeting(2).people == before, PATIENCE)
    assert office.meeting(2).rooms["hall"].presiding == "DB001"


@pytest.mark.slow
def test_a_running_session_follows_and_the_tablet_says_why(office):
    present = [(person, CheckIn(sitting="B1")) for person in sorted(SIX)]
    office.opens(council(day_ahead(0)), *present, (CHAIR, OpenSitting(sitting="B1")))
    clerk, delegate = office.visitor(CLERK), office.visitor("A5", Door.SEAT)
    with office.tables() as engine:
        enter(engine, *sorted(SIX))
    yesterday = date.fromisoformat(day_ahead(0)) - timedelta(days=1)
    assert submit(clerk, f"{ROSTER}/5/suspensions/new", day=f"{yesterday:%d/%m/%Y}", paper=PAPER)
    wait_until(lambda: office.meeting().people["A5"].suspended, PATIENCE)
    for path in ("/tablet", "/my/messages"):
        assert delegate.open(path).status_code == 403
        assert "are suspended" in delegate.page
    newly = office.visitor("A5", Door.SEAT)
    newly.follow(newly.open("/"))
    assert "are suspended" in newly.page
    assert submit(clerk, f"{ROSTER}/5/suspensions/1/end", paper="14")
    wait_until(lambda: office.meeting().people["A5"].mandate, PATIENCE)
    assert delegate.open("/tablet").status_code == 200


@pytest.mark.slow
def test_a_closed_session_gives_a_suspended_delegate_no_pages(office):
    script = OpenSitting(sitting="B1"), CloseSitting(sitting="B1"), CloseSession()
    planned = council(day_ahead(0))
    planned = replace(planned, sittings=planned.sittings[:1], items=())
    office.opens(planned, *((CHAIR, command) for command in script))
    visits = (office.visitor("A2", Door.SEAT), "/tablet"), (office.visitor("A2"), "/office")
    with office.tables() as engine:
        enter(engine, *SIX)
        assert [who.open(path).status_code for who, path in visits] == [200, 200]
        suspend(engine, "A2")
    assert [who.open(path).status_code for who, path in visits] == [403, 403]
