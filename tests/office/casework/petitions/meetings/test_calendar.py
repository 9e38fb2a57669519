"""Planning, the week's views, and the commune's confirmation."""

import re
from datetime import date

import pytest

from hub.auth.service import Door
from office.casework.petitions.tables import meetings
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.notices.tables import notice
from office.kit.rights.tables import post, unit
from office.public.publishing.meetings.offers import planned_meetings
from tests.hub.auth.hall import CLERK, HA, SON, THE_HUB
from tests.office.casework.petitions.meetings.planning import ACT, ONE, PATH, plan

HOSTING = f"{PATH}/hosting"


def official(backoffice, person, name, kind="commune"):
    with change(backoffice.office, THE_HUB, 0) as tx:
        row = {"kind": kind, "name": name, "first_day": None}
        made = tx.insert(unit, **row, **derived_values(unit, row))
        tx.insert(post, unit=made, person=person, rank="head", title="", first_day=date(2020, 1, 1))
    return backoffice.signed_in(person, Door.DESK)


@pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
def test_a_wrong_meeting_is_told_why_and_a_right_one_can_be_undone(backoffice, clerk):
    for typed, told in (
        ({"hour": "sớm"}, "Không đọc được giờ"),
        ({"place": ""}, "cần có xã, phường"),
        ({"link": "hop.example.test/a"}, "https://hop.example.test/a"),
        ({"link": "ftp://hop.example.test"}, "bắt đầu bằng https://"),
        ({"voters": "9.000.000"}, "quá lớn"),
        ({"group": "Tổ 99"}, "Tổ đại biểu"),
    ):
        assert plan(clerk, **typed).status_code == 400
        assert told in clerk.text()
    clerk.follow(plan(clerk, place="", manner="online", hour="7 giờ rưỡi tối"))
    assert backoffice.rows(meetings, "hour", "online") == [("19:30", True)]
    for act, status in {"invite": 400, "x": 404}.items():
        clerk.open(ONE)
        assert clerk.send(ACT, act=act).status_code == status
    assert clerk.open(f"{ONE}/files/khac.pdf").status_code == 404
    clerk.follow(plan(clerk))
    assert clerk.follow(clerk.send(f"{ACT.replace('1', '2')}?undo")) == PATH
    assert backoffice.rows(meetings, "id") == [(1,)]


@pytest.mark.slow
@pytest.mark.both_databases
def test_the_week_shows_groups_communes_and_what_is_missing(backoffice, clerk):
    reader = official(backoffice, SON, "Tổ 1", "group")
    plan(clerk, hour="8h30")
    plan(clerk, place="Tân Lộc", day="5/1/2026")
    plan(clerk, place="Tấn Lộc")
    clerk.open(f"{PATH}/3")
    clerk.send(f"{PATH}/3/act", act="cancelled")
    for view, shown in (
        ("group&week=0001-01-01", "Tổ 1 8h30 Ưu Lộc"),
        ("commune", "xã Ưu Lộc 8h30 Tổ 1"),
        ("missing", "Xếp buổi xã Phong Hải Đông xã Tấn Lộc"),
        ("untyped", "Tiếp xúc cử tri xã Tân Lộc"),
        ("round", "Đã hủy"),
    ):
        clerk.open(f"{PATH}?view={view}")
        assert shown in clerk.text()
        assert "Tuần này 1 buổi tiếp xúc cử tri, 1 buổi chưa chắc" in clerk.text()
        assert "Chưa có buổi nào 2 Chưa gõ kiến nghị 1" in clerk.text()
    for path in (PATH, ONE):
        assert reader.open(path).status_code == 200
        assert "/typing/" not in reader.page
    assert f'href="{PATH}/2"' in clerk.open("/office/search?q=tan+loc").text


@pytest.mark.slow
def test_a_commune_confirms_its_own_meeting_and_again_when_it_is_moved(backoffice, clerk):
    host = official(backoffice, SON, "Ủy ban nhân dân xã Ưu Lộc")
    other = official(backoffice, HA, "UBND xã Tân Lộc")
    plan(clerk, day="ngày mai")
    plan(clerk, place="Tân Lộc")
    plan(clerk, place="Tấn Lộc", day="hôm qua")
    office_day = clerk.open("/office").text
    assert all(it in office_day for it in ("typing/2", "chưa gõ xong", "chờ xã xác nhận"))
    assert HOSTING in host.open("/office").text
    assert "Ưu Lộc" not in other.open(HOSTING).text
    assert other.send(HOSTING, meeting="1").status_code == 404
    host.open(HOSTING)
    host.follow(host.send(HOSTING))
    assert backoffice.rows(meetings, "state")[0] == ("confirmed",)
    assert backoffice.rows(notice, "person", "key")[-1] == (CLERK, "meetings.notice_confirmed")
    host.follow(host.send(f"{HOSTING}?undo"))
    clerk.open(ONE)
    clerk.send(ACT, act="confirmed")
    clerk.open(f"{ONE}/edit")
    clerk.fill_in(f"{ONE}/edit", hour="15h")
    assert host.send(HOSTING).status_code == 400  # the page still says 14:00
    assert backoffice.rows(meetings, "state")[0] == ("planned",)
    asked = "meetings.notice_host"
    told = [(SON, asked), (HA, asked), (SON, asked)]  # the unread "confirmed" no longer holds
    assert backoffice.rows(notice, "person", "key") == told


@pytest.mark.slow
def test_a_commune_declines_until_the_meeting_is_moved(backoffice, clerk):
    host = official(backoffice, SON, "UBND xã Ưu Lộc")
    plan(clerk, day="ngày mai")
    host.open(HOSTING)
    host.follow(host.send(HOSTING, decline="1", why="Trùng đại hội"))
    assert "Xã xin đổi lịch" in host.text()
    assert (CLERK, "meetings.notice_declined_why") in backoffice.rows(notice, "person", "key")
    assert "Trùng đại hội" in clerk.open("/office/notices").text
    assert all("Xã xin đổi lịch" in clerk.open(it).text for it in ("/office", ONE))
    clerk.open(f"{ONE}/edit")
    clerk.fill_in(f"{ONE}/edit", hour="15h")
    assert backoffice.rows(meetings, "state") == [("planned",)]


@pytest.mark.slow
def test_only_a_commune_is_asked_to_host(backoffice, clerk):
    official(backoffice, SON, "UBND xã Ưu Lộc", kind="peoples_committee")
    plan(clerk, day="ngày mai")
    assert backoffice.rows(notice, "key") == []


def test_a_meeting_is_not_planned_twice_in_one_venue(backoffice, clerk):
    plan(clerk)
    assert "đã có một buổi" in plan(clerk, place="Ưu Điềm (cũ)").text
    plan(clerk, venue="Thôn 2")
    assert len(backoffice.rows(meetings, "state")) == 2


def test_a_place_that_is_no_commune_is_recognised_in_another_spelling(backoffice, clerk):
    plan(clerk, place="Khu công nghiệp Hòa Khánh")
    assert "đã có một buổi" in plan(clerk, place="khu công nghiệp Hoà Khánh").text
    plan(clerk, place="Khu công nghiệp Hòa Khanh")
    assert len(backoffice.rows(meetings, "state")) == 2


def test_the_end_that_the_clerk_gives_reaches_the_calendars(backoffice, clerk):
    assert plan(clerk, ends="13h").status_code == 400
    assert "Giờ kết thúc phải sau giờ bắt đầu" in clerk.text()
    clerk.follow(plan(clerk, ends="4 giờ rưỡi chiều"))
    assert "14:00–16:30" in clerk.text()
    plan(clerk, place="Tân Lộc")
    for meeting, end in ((1, "0930"), (2, "1000")):  # in UTC; three hours if none is given
        clerk.open(f"{PATH}/{meeting}")
        clerk.send(f"{PATH}/{meeting}/act", act="confirmed")
        file = clerk.open(f"{PATH}/{meeting}/files/lich.ics").text
        assert re.findall(r"DTEND:\d+T(\d{4})", file) == [end]
    with backoffice.office.connect() as connection:
        assert [it.ends for it in planned_meetings(connection, backoffice.now)] == ["16:30", ""]


@pytest.mark.slow
def test_every_commune_has_a_meeting_only_if_none_is_declined_or_called_off(backoffice, clerk):
    def said_after(state: str) -> str:
        with change(backoffice.office, THE_HUB, 0) as tx:
            tx.update(meetings, 1, state=state)
        clerk.open(f"{PATH}?view=missing")
        return clerk.text()

    for place in ("Ưu Lộc", "Phong Hải Đông", "Tân Lộc", "Tấn Lộc"):
        plan(clerk, place=place)
    assert "nào cũng đã có buổi" in said_after("confirmed")
    assert "nào cũng đã có buổi" not in said_after("cancelled")
    assert "nào cũng đã có buổi" not in said_after("declined")
    assert "1 buổi xã xin đổi lịch" in clerk.text()
