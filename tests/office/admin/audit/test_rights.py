"""Whatever changes somebody's rights is in the log, under the name of whoever did it."""

from contextlib import suppress
from datetime import timedelta

import pytest
from sqlalchemy import select

from db.engine import write
from hub.auth import accounts
from hub.auth.audit import entries
from hub.auth.service import Door
from hub.clock import localtime
from hub.meeting.people import Role
from office.kit.changes import change
from office.kit.rights.tables import mandates, post, unit
from office.roster import operations
from office.roster.rules import Delegate, Position
from tests.form_walk import Page
from tests.hub.auth.hall import ADMIN, CLERK, THE_HUB
from tests.hub.meeting import sentences
from tests.office.admin.audit.reading import shown
from tests.office.admin.audit.rights import Right, RightsWatch
from tests.office.meetings.council import BUDGET, LEGAL, Council
from tests.office.roster.lists import ROSTER, submit
from tests.pace import PATIENCE
from tests.servers import wait_until

COMPLAINTS = "//*[@role='alert' or contains(@class, 'error')]"
GROUP = Position("group", "Tổ 1", "Tổ viên")


class Office:
    """Three delegates of one group, and a watch on everybody's rights."""

    def __init__(self, backoffice):
        self.backoffice, self.site, self.clerk = backoffice, backoffice.site, backoffice.clerk
        self.admin = backoffice.signed_in(ADMIN, Door.DESK)
        self.today, self.watch = localtime(backoffice.now).date(), RightsWatch()
        self.unlogged = {}
        people = [Delegate(person=f"D{it}", name=f"Lê {it}", positions=(GROUP,)) for it in "123"]
        first = self.today - timedelta(days=100)
        with change(backoffice.office, THE_HUB, backoffice.now) as tx:
            term = operations.begin_term(tx, "I", "2021-2026", first)
            operations.save_list(tx, term, first, people)
        new = [accounts.NewAccount(person=it.person, name=it.name) for it in people]
        accounts.enrol(backoffice.doors, new, THE_HUB, backoffice.now)
        self.watch.begin(self.site)

    def day(self, ahead=0):
        return f"{self.today + timedelta(days=ahead):%d/%m/%Y}"

    def id(self, table, **values):
        with self.site.office.connect() as connection:
            return connection.scalar(select(table.c.id).filter_by(**values))

    def do(self, by, path, page="", **fields):
        """Send a form that must change some right, and note what the log does not say."""
        visitor = self.admin if by == ADMIN else self.clerk
        visitor.open(page or path)
        answer = visitor.fill_in(path, review=None, **fields)
        assert answer.status_code == 303, (path, Page(answer).words(COMPLAINTS))
        if unlogged := self.watch.unlogged(self.site, by):
            self.unlogged[path] = unlogged
        assert self.watch.changed, path


@pytest.fixture
def council(backoffice):
    return Office(backoffice)


def test_suspensions_and_the_rosters_secretary(council):
    do, page = council.do, "/office/people/D1"
    do(CLERK, f"{ROSTER}/1/suspensions/new", day=council.day(-2), paper="12")
    do(CLERK, f"{ROSTER}/1/suspensions/1/delete", page)
    do(CLERK, f"{ROSTER}/1/suspensions/new", day=council.day(-2), paper="13")
    do(CLERK, f"{ROSTER}/1/suspensions/2/end", paper="14")
    do(CLERK, f"{ROSTER}/2/edit", role="secretary", born="01/02/1980")
    do(CLERK, f"{ROSTER}/2/edit", role="delegate")
    assert council.unlogged == {}
    assert [row[:2] for row in shown(council.admin, person=CLERK, action="suspension")] == [
        [f"Tạm đình chỉ đại biểu: {what}", "Lê 1 (d1)"] for what in ("sửa", "thêm", "xóa", "thêm")
    ]
    taken, given = shown(council.admin, person="D2", action="roster_detail")
    assert taken[:2] == ["Thư ký kỳ họp trong danh sách đại biểu: sửa", "Lê 2 (d2)"]
    assert given[2] == f"giá trị: – → có · từ ngày: – → {council.day()}"


def test_mandates_groups_committees_and_terms(council):
    do = council.do
    do(CLERK, f"{ROSTER}/new", name="Đoàn Mỹ Duyên", group="1")
    do(CLERK, f"{ROSTER}/1/edit", group="2")
    with change(council.site.office, THE_HUB, council.site.now()) as tx:
        operations.get_or_create_unit(tx, "committee", "Ban Pháp chế", council.today)
    do(CLERK, f"{ROSTER}/1/posts/new", body="Ban Pháp chế", title="Trưởng ban", rank="head")
    do(CLERK, f"{ROSTER}/1/posts/{council.id(post, title='Trưởng ban')}")
    do(CLERK, f"{ROSTER}/3/leave", reason="Chuyển công tác")
    do(CLERK, f"{ROSTER}/3/resume", "/office/people/D3")
    do(CLERK, f"{ROSTER}/terms/new", name="II", years="2026-2031", first_day=council.day(10))
    do(CLERK, f"{ROSTER}/terms/2/delete", f"{ROSTER}/terms/2")
    assert council.unlogged == {}


def test_accounts_duties_deputies_mergers_and_partings(council):
    do, page = council.do, "/office/people/vp01"
    do(ADMIN, "/office/people", ROSTER, login="vp01", name="Vũ Thu", **{"role-clerk": "on"})
    do(ADMIN, f"{page}/close", page)
    do(ADMIN, f"{page}/standing", page, **{"role-clerk": None})
    do(ADMIN, f"{page}/open", page)
    deputies = f"/office/units/posts/{council.id(post, person='D1')}/deputies/new"
    do(ADMIN, deputies, person="D2", first_day=council.day(), last_day=council.day(9))
    do(CLERK, f"{ROSTER}/3/edit", group="2")
    old, heir = (council.id(unit, name=name) for name in ("Tổ 1", "Tổ đại biểu số 2"))
    do(ADMIN, f"/office/units/{old}/merge", heir=str(heir))
    accounts.new_pin(council.site.auth, "D3", THE_HUB, council.site.now())
    council.watch.begin(council.site)
    do(CLERK, "/office/people/D3/part", day=council.day(-30))
    assert council.unlogged == {}
    assert shown(council.admin, action="credentials_withdrawn") == [
        ["Hủy thẻ, mã PIN và mật khẩu", "Lê 3 (d3)", ""]
    ]
    assert [row[2] for row in shown(council.admin, person="vp01", action="roles_changed")] == [
        "vai trò: Cán bộ văn phòng → –",
        "vai trò: – → Cán bộ văn phòng",
    ]


def test_a_change_without_an_entry_or_under_another_name_is_found(council):
    site, watch = council.site, council.watch
    with write(site.auth.engine) as connection:
        accounts.update_row(connection, "D1", standing="clerk")
    assert watch.unlogged(site) == [Right("D1", "clerk")]
    accounts.set_closed(site.auth, "D2", True, THE_HUB, site.now())
    assert watch.unlogged(site, CLERK) == [Right("D2", "closed")]


@pytest.mark.slow
def test_lists_that_the_hub_brings_up_to_date_name_who_changed_their_source(office):
    bodies, hub = Council(office), office.hub
    planned, running = bodies.planned(LEGAL), bodies.running(BUDGET)
    for login, duty in (("qt", Role.ADMINISTRATOR), ("vp", Role.CLERK)):
        new = accounts.NewAccount(person=login, name=login, standing=(duty,))
        accounts.add(hub.doors, new, THE_HUB, hub.clock.now())
    hub.start()
    admin, clerk, watch = office.visitor("qt"), office.visitor(sentences.CLERK), RightsWatch()
    assert submit(clerk, f"{ROSTER}/proposal")
    clerk.open(
        f"/office/sessions/{running}"
    )  # the hub follows only the meetings that it has loaded
    wait_until(lambda: "vp" in office.meeting(planned).people, PATIENCE)
    with bodies.site() as site:
        with site.office.connect() as connection:
            ids = dict(connection.execute(select(*mandates.c["person", "id"])).all())
        watch.begin(site)
        began = entries(hub.doors, 1)[0].number
        today = f"{bodies.now:%d/%m/%Y}"
        suspending = f"{ROSTER}/{ids['A20']}/suspensions/new"
        assert submit(admin, suspending, day=today, paper="12", review=None)
        assert submit(clerk, f"{ROSTER}/{ids['A12']}/leave", review=None)
        assert submit(clerk, f"{ROSTER}/{ids['A50']}/edit", role="secretary")
        admin.open("/office/people/vp")
        admin.follow(
            admin.fill_in("/office/people/vp/standing", review=None, **{"role-clerk": None})
        )
        expected = {
            (1, "A20"): "qt",
            (1, "A12"): sentences.CLERK,
            (planned, "A12"): sentences.CLERK,
            (planned, "vp"): "qt",
            (running, "A20"): "qt",
            (running, "A21"): "qt",  # takes the suspended head's chair
        }

        def authors():
            new = (it for it in entries(hub.doors) if it.number > began and "meeting" in it.detail)
            return {(it.detail["meeting"], it.subject): it.actor for it in new}

        with suppress(TimeoutError):  # the next line says what is missing
            wait_until(lambda: authors().keys() >= expected.keys(), PATIENCE)
        assert authors() == expected
        assert watch.unlogged(site) == []
