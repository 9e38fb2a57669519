"""Who can act on a day, and what follows when the answer changes."""

from datetime import date, timedelta
from functools import partial
from io import BytesIO
from zipfile import ZipFile

import pytest
from lxml import html
from sqlalchemy import select

from hub.auth import accounts
from hub.auth.service import Door
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.people import Role
from office.casework.assignments.contacts import with_deputies
from office.casework.letters.reception import schedule
from office.casework.letters.reception.tables import days
from office.casework.tasks.reminders import leave
from office.casework.tasks.reminders.absence import absence_warning
from office.casework.tasks.tables import tasks
from office.council.units import appointments
from office.kit.changes import change
from office.kit.council.workspace import DELEGATION_WORK, call_in_workspace
from office.kit.notices.readers import can_follow_links
from office.kit.rights.ability import Action, get_obstacle
from office.kit.rights.actors import people_in_units
from office.kit.rights.closed_accounts import copy_closed_accounts
from office.kit.rights.tables import absences, deputy, post, suspension, unit
from office.public.publishing import editions
from office.public.publishing.meetings import offers, public
from office.sessions.members import mail
from tests.hub.auth.hall import ADMIN, THE_HUB
from tests.office.casework.tasks.workshop import Workshop
from tests.office.council.accounts.helpers import CLOSE, HEAD, LAN, MEMBER, PAGE, Office, choices
from tests.office.council.roster.lists import FIRST, ROSTER, import_list, submit

NGA, TOAI, MIEN = "DB002", "DB003", "DB005"  # Ngà heads a committee, and shares a group with Toại
WEEK = timedelta(days=7)
UNATTENDED = "Việc của Lương Bích Ngà chưa có người làm"


class Council(Workshop):
    def __init__(self, house) -> None:
        super().__init__(house)
        import_list(house.clerk, FIRST)
        units = {name: id for id, name in house.rows(unit, "id", "name")}
        self.committee = units["Ban Pháp chế"]
        (self.post_in_group, self.group), *_ = (
            row[:2] for row in house.rows(post, "id", "unit", "person") if row[2] == TOAI
        )

    def suspend(self, mandate: int = 2) -> None:
        """Send the form as a program does, without the page of the hand-over."""
        path = f"{ROSTER}/{mandate}/suspensions/new"
        assert submit(self.house.clerk, path, day="01/03/2024", paper="12", review=None)

    def close(self, person: str) -> None:
        accounts.set_closed(self.house.doors, person, True, THE_HUB, self.house.now)
        with self.house.office.connect() as connection:
            copy_closed_accounts(self.house.doors.engine, connection)

    def obstacles(self, person: str, unit_id: int | None = None, day: date | None = None):
        with self.house.office.connect() as connection:
            return [
                get_obstacle(connection, action, person, day or self.today, unit_id)
                for action in (Action.SERVE, Action.WORK, Action.BE_NOTIFIED)
            ]

    def is_mailed(self, person: str) -> bool:
        with self.house.office.connect() as connection:
            return can_follow_links(connection, self.house.doors.settings, person, self.house.now)

    def plan_reception(self, person: str) -> int:
        values = {"day": self.today + WEEK, "starts": "08:00", "ends": "11:00", "place": "Trụ sở"}
        values |= {"kind": "regular", "points": "", "note": ""}
        with self.change() as tx:
            new = schedule.NewDay(**values, person=person, host="Bà Ngà")
            return schedule.plan(tx, new, "once", None)[0]


def offered(user, path: str) -> list[str]:
    page = html.fromstring(user.open(path).text)
    return page.xpath("//form[@method='post']//*[@name='person']/descendant-or-self::*/@value")


@pytest.fixture
def council(backoffice) -> Council:
    return Council(backoffice)


def test_each_obstacle_keeps_somebody_from_the_actions_that_need_it(council):
    assert council.obstacles(NGA) == council.obstacles(NGA, council.committee) == [None] * 3
    assert council.obstacles(ADMIN) == ["no_mandate", None, None]
    council.suspend()
    assert council.obstacles(NGA) == ["suspended"] * 3
    assert council.obstacles(NGA, day=date(2024, 2, 29)) == [None] * 3
    council.found("Văn phòng", NGA, "office")
    assert council.obstacles(NGA) == ["suspended", None, None]
    assert council.obstacles(NGA, council.committee) == ["suspended"] * 3
    assert submit(council.house.clerk, f"{ROSTER}/3/leave", day="01/01/2025", review=None)
    assert council.obstacles(TOAI) == ["no_mandate", "no_mandate", None]
    assert council.obstacles(TOAI, council.group)[2] == "no_post"
    council.close(MIEN)
    assert council.obstacles(MIEN) == ["closed"] * 3
    with council.house.office.connect() as connection:
        for unit_id in connection.scalars(select(unit.c.id)).all():
            ever = connection.scalars(select(post.c.person).filter_by(unit=unit_id)).all()
            able = {person for person in ever if not council.obstacles(person, unit_id)[1]}
            assert able == set(people_in_units(connection, unit.c.id == unit_id, council.house.now))


def test_a_suspended_delegate_is_no_deputy_and_no_host_and_gets_no_link(council):
    admin = council.house.signed_in(ADMIN, Door.DESK)
    naming = f"/office/units/posts/{council.post_in_group}/deputies/new"
    pages = naming, "/office/reception/schedule/new", "/office/letters/looks"
    assert all(NGA in offered(admin, page) for page in pages)
    assert council.is_mailed(NGA)
    council.suspend()
    assert not any(NGA in offered(admin, page) for page in pages)
    assert not council.is_mailed(NGA)
    named = {"post": council.post_in_group, "person": NGA}
    named |= {"first_day": council.today, "last_day": council.today}
    with council.change() as tx:
        assert with_deputies(tx.connection, NGA, tx.now) == []
    with pytest.raises(UserError, match="refused_suspended"), council.change() as tx:
        appointments.appoint(tx, appointments.NewDeputy(**named))
    with pytest.raises(UserError, match="refused_suspended"):
        council.plan_reception(NGA)


def test_a_former_delegate_who_is_a_clerk_still_gets_links_and_work(council):
    admin = council.house.signed_in(ADMIN, Door.DESK)
    assert submit(council.house.clerk, f"{ROSTER}/3/leave", day="01/01/2025", review=None)
    assert not council.is_mailed(TOAI)
    assert TOAI not in offered(admin, "/office/letters/looks")
    clerk = frozenset({Role.CLERK})
    accounts.set_standing(council.house.doors, TOAI, clerk, THE_HUB, council.house.now)
    assert council.is_mailed(TOAI)
    assert TOAI in offered(admin, "/office/letters/looks")


def test_somebody_with_neither_a_post_nor_a_role_left_gets_no_link(council):
    house = council.house
    assert council.is_mailed(TOAI)
    with council.change() as tx:
        for id in tx.connection.scalars(select(post.c.id).filter_by(person=TOAI)).all():
            tx.update(post, id, last_day=council.today - WEEK)
    assert council.obstacles(TOAI) == [None] * 3
    for door, path in ((Door.DESK, "/office"), (Door.SEAT, "/my")):
        refused = house.signed_in(TOAI, door).open(path)
        assert refused.status_code == 403
        assert text("vi", "doors.no_rights") in refused.text
        assert 'href="/"' not in refused.text
    assert 'href="/"' in house.clerk.open("/office/people").text
    assert not council.is_mailed(TOAI)
    accounts.set_standing(house.doors, TOAI, frozenset({Role.CLERK}), THE_HUB, house.now)
    assert council.is_mailed(TOAI)


def test_a_suspension_lists_the_work_and_today_shows_it_until_somebody_has_it(council):
    clerk, house = council.house.clerk, council.house
    council.give(
        lead=council.health._replace(body="Ban Pháp chế", unit=council.committee), person=NGA
    )
    day = council.plan_reception(NGA)
    assert UNATTENDED not in clerk.open("/office").text
    path = f"{ROSTER}/2/suspensions/new"
    clerk.open(path)
    clerk.fill_in(path, day="01/03/2024", paper="12")
    assert choices(clerk.page, path) == {
        "tasks.held_owed:1": "keep",
        f"reception.title:{day}": "keep",
    }
    clerk.follow(clerk.fill_in(path))
    assert house.rows(tasks, "person") == house.rows(days, "person") == [(NGA,)]
    assert "người phụ trách bị tạm đình chỉ" in clerk.open("/office/tasks/1").text
    assert UNATTENDED in clerk.open("/office").text
    holdings = f"/office/people/{NGA}/holdings"
    assert f'href="{holdings}"' in clerk.page
    clerk.open(holdings)
    clerk.fill_in(holdings, **{f"held:reception.title:{day}": f"to:{TOAI}"})
    assert house.rows(days, "person") == [(TOAI,)]
    assert UNATTENDED in clerk.open("/office").text
    ((id,),) = house.rows(suspension, "id")
    assert submit(clerk, f"{ROSTER}/2/suspensions/{id}/end", day="01/06/2024", paper="14")
    assert UNATTENDED not in clerk.open("/office").text


def test_a_clerk_cannot_take_anything_from_somebody_who_can_act(backoffice):
    office, clerk = Office(backoffice), backoffice.clerk
    office.hold_everything()
    assert "held:" not in clerk.open(f"{PAGE}/holdings").text
    clerk.fill_in(f"{PAGE}/holdings", **{"held:api_keys.title:1": "end"})
    assert office.works("nt_1111")


def test_the_portal_and_the_notice_do_not_name_a_host_who_cannot_receive(council):
    council.plan_reception(NGA)
    with council.change() as tx:
        (meeting,) = offers.planned_meetings(tx.connection, tx.now)
        editions.publish(tx, public.MEETINGS, meeting.key, offers.draft_of(meeting))

    def hosts():
        with council.house.office.connect() as connection:
            now = council.house.now
            shown = *public.meetings(connection, now), public.meeting(connection, meeting.key, now)
        return [one.hosts for one in shown]

    assert hosts() == ["Bà Ngà"] * 2
    clerk = council.house.clerk
    assert "Cần người tiếp khác" not in clerk.open("/office/reception?year=").text
    council.suspend()
    assert "Cần người tiếp khác" in clerk.open("/office/reception?year=").text
    notice = clerk.open("/office/reception/schedule/file?format=docx").content
    assert "Bà Ngà" not in ZipFile(BytesIO(notice)).read("word/document.xml").decode()
    assert hosts() == [""] * 2


@pytest.mark.parametrize(
    ("choice", "said"), [("end", "chưa có người làm thay"), (f"to:{MEMBER}", "Uyvien làm thay")]
)
def test_closing_a_deputys_account_asks_who_stands_in(backoffice, choice, said):
    office = Office(backoffice)
    office.appoint(MEMBER, office.unit.unit)
    period = {"first_day": office.today, "last_day": office.today + WEEK}
    with office.change() as tx:
        leave.enter(tx, person=HEAD, name="Chanh", deputy=LAN, deputy_name="Lan", **period)
    office.admin.open(PAGE)
    office.admin.fill_in(CLOSE, review="yes")
    assert choices(office.admin.page, CLOSE) == {"reminders.held_deputyships:1": "end"}
    assert f'value="to:{HEAD}"' not in office.admin.page
    office.admin.fill_in(CLOSE, **{"held:reminders.held_deputyships:1": choice})
    with backoffice.office.connect() as connection:
        assert said in absence_warning(connection, "vi", office.unit.unit, HEAD, office.today)
    assert LAN not in {
        *backoffice.rows(absences, "deputy")[0],
        *sum(backoffice.rows(deputy, "person"), ()),
    }


def test_a_deputy_whose_account_an_older_version_closed_does_not_stand_in(council):
    period = {"first_day": council.today, "last_day": council.today + WEEK}
    with change(council.house.office, THE_HUB, council.house.now) as tx:
        leave.enter(tx, person=TOAI, name="Toại", deputy=NGA, deputy_name="Ngà", **period)
    council.close(NGA)
    with council.house.office.connect() as connection:
        said = absence_warning(connection, "vi", council.group, TOAI, council.today)
    assert "chưa có người làm thay" in said
    assert UNATTENDED in council.house.clerk.open("/office").text
    assert submit(council.house.clerk, f"{ROSTER}/3/leave", day="01/01/2025", review=None)
    assert UNATTENDED not in council.house.clerk.open("/office").text


def test_a_suspended_deputy_gets_the_delegations_letters_and_not_the_councils(council):
    council.found("Đoàn ĐBQH", NGA, "delegation")
    council.suspend()
    with council.house.office.connect() as connection:
        has_left = partial(mail._has_left, connection, NGA, council.house.now)
        assert (has_left(), call_in_workspace(DELEGATION_WORK, has_left)) == (True, False)
