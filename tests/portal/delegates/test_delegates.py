"""A citizen finds their delegates, reads what they did, and learns where to meet them."""

import csv
from datetime import date, datetime, time, timedelta

import pytest
from lxml import html
from msgspec.structs import replace

from hub.clock import HALL_ZONE
from hub.meeting.base import SECOND
from office.casework.letters.reception import schedule
from office.casework.petitions.meetings import store
from office.casework.petitions.meetings.rules import Stage
from office.council.places.tables import communes
from office.council.roster import operations
from office.council.roster.rules import Delegate, Position
from office.kit.derived_columns import derived_values
from office.public.publishing.sessions.public import delegate_key

BOX = "//*[@class='pn you']"
OVERVIEW = "/office/publishing?kind=meetings"
ASKER = f"/delegates/{delegate_key('A5')}"


def commune(tx, name: str, **more) -> int:
    row = {"kind": "commune", "name": name, "district": "", "group_name": "", "first_day": None}
    return tx.insert(communes, **row, **more, **derived_values(communes, row))


def publish_all(clerk) -> None:
    page = html.fromstring(clerk.open(OVERVIEW).text)
    action = page.get_element_by_id("publish").action
    chosen = page.xpath("//*[@name='chosen']/@value")
    assert clerk.fill_in(action, chosen=chosen).status_code == 303


def test_the_list_has_todays_members_and_posts(reader):
    known = {delegate_key(person) for person in ("A5", "A6")}
    reader.publish(delegates=tuple(it for it in reader.session.delegates if it.key in known))
    legal = (Position("committee", "Ban Pháp chế", "Ủy viên"),)
    budget = (Position("committee", "Ban Kinh tế - Ngân sách", "Trưởng ban", "head"),)
    mover = Delegate(person="A6", name="Lò Mai", title="Ủy viên Ban Pháp chế", positions=legal)
    leaver = Delegate(person="A5", name="Vi Khoát")
    today = [replace(mover, positions=budget), Delegate(person="N1", name="Hà Duyên")]
    with reader.street.change() as tx:
        term = operations.begin_term(tx, "XI", "2026-2031", date(2026, 1, 1))
        operations.save_list(tx, term, term.first_day, [leaver, mover])
        operations.save_list(tx, term, date(2026, 1, 2), today)
        operations.add_delegate(tx, term, date(2099, 1, 1), Delegate(person="N2", name="Mã Sau"))
    rows = reader.read("/delegates", "//tr[.//a/b]")
    assert reader.all("//tr//a/b/text()") == ["Hà Duyên", "Lò Mai"]
    assert "Lò Mai Trưởng Ban Kinh tế - Ngân sách" in rows
    assert "Pháp chế" not in rows
    assert reader.read(f"/delegates/{delegate_key('N1')}", "//h1") == "Hà Duyên"
    assert reader.read(ASKER, "//p[@class='lead']/b")  # marked as a former delegate


def test_delegates_are_found_by_commune_former_commune_address_or_name(reader):
    first, second = reader.session.delegates[:2]
    ours = replace(first, name="Vi Văn Khoát", constituency=("xã Bến Trang",))
    reader.publish(delegates=(ours, replace(second, constituency=("xã Bến Trang Hạ",))))
    with reader.street.change() as tx:
        commune(tx, "Đá Bạc", last_day=date(2025, 6, 30), successor=commune(tx, "Bến Trang"))
    for typed in (
        "ben trang",
        "X. BẾN TRANG",
        "da bac",
        "xóm 3, Bến Trang",
        "khoat",
        "thon 3 xa ben trang",
        "bentrang",
        "ông Khoát",
    ):
        reader.read(f"/delegates?place={typed}")
        assert reader.all(f"{BOX}//@href") == [ours.path], typed
    assert "nào tên “<i>Huế”" in reader.read("/delegates?place=<i>Huế", BOX)


def test_the_group_that_was_sought_comes_first(reader):
    first, second = reader.session.delegates[:2]
    ours = replace(second, group="Tổ 9", constituency=("xã Kỳ Anh",))
    reader.publish(delegates=(replace(first, group="Tổ 1"), ours))
    for query, before, after in (("", "Tổ 1", "Tổ 9"), ("?place=ki+anh", "Tổ 9", "Tổ 1")):
        titles = reader.read(f"/delegates{query}", "//main//h2")
        assert titles.index(before) < titles.index(after)


def test_a_delegate_has_figures_over_all_sessions_and_no_secret_ballot(reader):
    said = reader.read(ASKER)
    assert "1 /1 buổi họp" in said
    assert "2 lần" in said
    assert "1 câu, 1 lời hứa" in said
    assert reader.all("//tbody//@href") == [it.path for it in reader.session.votes if it.names]
    gone = reader.session.delegate_by_key[delegate_key("A2")]
    absent = tuple(replace(it, attended=0) for it in reader.session.delegates if it != gone)
    reader.publish(id=2, delegates=absent, votes=(), speeches=(), questions=())
    assert "1 /2 buổi họp" in reader.read(ASKER)
    assert reader.read("/delegates", "//h1").startswith("84 đại biểu")
    assert "Không còn là đại biểu" in reader.read(gone.path)
    assert reader.status("/delegates/A5") == 404


@pytest.mark.slow
def test_a_voters_meeting_is_public_once_published_and_its_cancelling_too(reader):
    street, clerk = reader.street, reader.street.house.clerk
    name = reader.session.delegate_by_key[delegate_key("A5")].name
    with street.change() as tx:
        same = {"day": street.today + timedelta(days=2), "hour": "14:00", "round": "zzdot"}
        same |= {"commune": commune(tx, "Bến Trang"), "place": "xã Bến Trang", "delegates": name}
        inside = {"note": "zzghichu", "link": "https://hop.example/zz", "online": True}
        sure = store.add(tx, **same, **inside, venue="Đình làng", state=Stage.CONFIRMED)
        store.add(tx, **same, venue="zz chưa xác nhận")
    path = f"/meetings/voters-{sure}"
    assert reader.status(path) == 404
    assert "Đình làng" in clerk.open(f"/office/publishing/editions{path}").text
    publish_all(clerk)
    for page in ("/", "/meetings?place=ben+trang", path, f"{path}.ics", ASKER, f"{ASKER}.ics"):
        said = reader.guest.open(page).text
        assert "Đình làng" in said, page
        assert "zz" not in said, page
    assert "Đình làng" not in reader.read("/meetings?place=khe+vang")
    check_it_is_listed_for_four_hours(reader, same["day"])
    check_its_cancelling(reader, sure)


def check_it_is_listed_for_four_hours(reader, day) -> None:
    house, was = reader.street.house, reader.street.house.now
    for hour, listed in ((1, True), (17, True), (19, False)):
        house.now = int(datetime.combine(day, time(hour), HALL_ZONE).timestamp()) * SECOND
        assert ("Đình làng" in reader.read(f"/meetings?at={hour}")) == listed
    house.now = was


def check_its_cancelling(reader, meeting: int) -> None:
    street, clerk = reader.street, reader.street.house.clerk
    assert "còn lịch cũ" not in clerk.open("/office").text
    with street.change() as tx:
        store.move(tx, store.read(tx.connection, meeting), Stage.CANCELLED)
    assert "còn lịch cũ" not in clerk.open("/office").text
    assert "Đã hủy" in reader.read("/meetings")
    assert "STATUS:CANCELLED" in reader.guest.open(f"{ASKER}.ics").text


@pytest.mark.both_databases
def test_a_day_of_reception_is_its_hosts_alone_and_passes(reader):
    street = reader.street
    tomorrow = street.today + timedelta(days=1)
    day = {"day": tomorrow, "starts": "08:00", "ends": "11:00", "kind": "regular"}
    day |= {"place": "Phòng 2", "points": "", "note": "zz", "person": "A5", "host": "Bà Hà"}
    with street.change() as tx:
        schedule.plan(tx, schedule.NewDay(**day), "once", None)
    publish_all(street.house.clerk)
    assert "08:00–11:00 Phòng 2" in reader.read(ASKER)
    assert "Phòng 2" not in reader.read(f"/delegates/{delegate_key('A2')}")
    street.house.now = int(datetime.combine(tomorrow, time(10), HALL_ZONE).timestamp()) * SECOND
    assert "Phòng 2" in reader.read("/meetings?at=10")
    street.house.now = int(datetime.combine(tomorrow, time(11), HALL_ZONE).timestamp()) * SECOND
    assert "Phòng 2" not in reader.read("/meetings")
    street.pass_days(1)
    assert "đã qua" in reader.read("/meetings/reception-1")


def test_figures_are_counted_by_term_and_released_columns_over_all(reader):
    first, key = reader.session, delegate_key("A5")
    spoke = sum(speech.delegate == key for speech in first.speeches)
    assert spoke
    who = replace(first.delegate_by_key[key], attended=1, sittings=1)
    reader.publish(name="Kỳ họp thứ 5", term="I (2021-2026)")
    later = {"id": 2, "name": "Kỳ họp thứ nhất", "term": "Khóa II", "speeches": (), "votes": ()}
    reader.publish(**later, questions=(), promises=(), delegates=(replace(who, sittings=3),))
    assert reader.read("/delegates", "//td[@class='r']") == "1/3 0"
    assert reader.read(ASKER, "//dl[@class='kp']//b") == "1 0 0 0"
    (earlier,) = reader.all("//p[@class='terms']/a/@href")
    assert reader.read(earlier, "//dl[@class='kp']//b").split()[1] == str(spoke)
    assert all("term=I" in link for link in reader.all("//dt/a[contains(@href, 'all=')]/@href"))
    assert reader.status(f"{ASKER}?term=IX") == 404
    assert "Kỳ họp thứ 5 khóa I" in reader.read("/sessions")

    def rows(name, column):
        table = csv.DictReader(reader.guest.open(name).content.decode("utf-8-sig").splitlines())
        return [row for row in table if row[column] == key]

    (row,) = rows("/data/delegates.csv", "key")
    total = 3 + first.delegate_by_key[key].sittings
    assert (row["sittings"], row["term"], row["term_sittings"]) == (str(total), "Khóa II", "3")
    activity = [(row["term"], row["speeches"]) for row in rows("/data/activity.csv", "delegate")]
    assert activity == [("Khóa II", "0"), ("I (2021-2026)", str(spoke))]
