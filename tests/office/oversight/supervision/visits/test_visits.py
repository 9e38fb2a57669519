"""A visit from its plan to its signed record, through the pages."""

import io
from datetime import date
from zipfile import ZipFile

import pytest

from hub.auth.service import DAY, Door
from nghitruong.demo.office.supervision_visits import add_demo_visits
from office.kit.calendar_entries import CalendarQuery
from office.kit.changes import change
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.fingerprints import new_form_id
from office.kit.notices.tables import notice
from office.kit.rights import Actor
from office.kit.rights.tables import post
from office.oversight.supervision.tables import members
from office.oversight.supervision.visits import notes
from office.oversight.supervision.visits.calendar_entries import calendar_entries
from office.oversight.supervision.visits.tables import entries, visits
from tests.hub.auth.hall import ADMIN, HA, SON, THE_HUB
from tests.office.casework.tasks.workshop import Workshop
from tests.office.kit.files.sending import PDF
from tests.office.oversight.supervision.visits.travelling import (
    ACT,
    ONE,
    OWN,
    add_supervision,
    camera_photo,
    plan,
    upright_size,
)


@pytest.fixture
def house(backoffice):
    """Sơn sits on a committee and in the delegation. Hà works at the place that is visited."""
    shop = Workshop(backoffice)
    shop.found("Ban Pháp chế", SON, "committee")
    shop.found("Sở Tài chính", HA)
    add_supervision(backoffice.office, **{SON: "Quốc Sơn"})
    return backoffice


class Phone:
    def __init__(self, house, person=SON):
        self.visitor, self.person = house.signed_in(person, Door.DESK), person
        self.token = self.visitor.open(f"{OWN}/lines").json().get("token", "")

    def post(self, path, photo=None, **said):
        files = photo and {"photo": ("anh.jpg", photo)}
        data = {"token": self.token, **said}
        return self.visitor.browser.post(path, data=data, files=files)

    def send(self, key, text="", revision=1, photo=None, **said):
        said = {"kind": "photo" if photo else "note", "site": "Trạm cũ", "at": "5"} | said
        path = f"{OWN}/lines?person={self.person}"
        return self.post(path, photo, key=key, text=text, revision=revision, **said).json()


def press(visitor, **said):
    token = visitor.open(f"{OWN}/lines").json()["token"]
    answer = visitor.browser.post(ACT, data={"token": token, "ask": new_form_id(), **said})
    if answer.status_code == 303:
        visitor.follow(answer)
    return answer.status_code


def told(house):
    return [(who, key.split("_")[-1]) for who, key in house.rows(notice, "person", "key")]


def page_of(visitor, path=ONE):
    assert visitor.open(path).status_code == 200
    return visitor.page


def test_a_refused_plan_keeps_its_ticks_and_a_saved_one_is_undone(house):
    clerk = house.clerk
    assert plan(clerk, [SON], day="31/2/2027").status_code == 400
    assert f'value="{SON}" checked' in clerk.page
    assert 'value="Khách Mời" checked' not in clerk.page
    clerk.follow(plan(clerk, [SON, "Khách Mời", HA], day="ngày mai"))
    assert clerk.follow(clerk.fill_in(f"{ACT}?undo")) == "/office/supervision/1"
    assert house.rows(visits, "id") == []


def unread(house):
    return [key.split("_")[-1] for key, read in house.rows(notice, "key", "read_at") if not read]


@pytest.mark.both_databases
def test_a_cancelled_visit_is_called_off_at_once_until_that_is_undone(house):
    clerk = house.clerk
    plan(clerk, [SON], day="ngày mai")
    press(clerk, act="going")
    house.later(1)
    press(clerk, act="cancelled")
    assert unread(house) == ["off"]
    clerk.fill_in(f"{ACT}?undo")
    assert unread(house) == ["going"]


def test_a_closed_supervision_has_no_coming_visit_until_it_is_reopened(house):
    clerk = house.clerk
    plan(clerk, [SON], day="ngày mai")
    press(clerk, act="going")
    clerk.open("/office/supervision/1/close")
    clerk.fill_in("/office/supervision/1/close", reason="Thanh tra đang làm.")
    assert ("Đã hủy" in page_of(clerk), unread(house)) == (True, ["off"])
    assert press(clerk, act="open") == 400
    clerk.open("/office/supervision/1")
    clerk.fill_in("/office/supervision/1/reopen")
    assert ("Đã hủy" in page_of(clerk), unread(house)) == (False, ["going"])


@pytest.mark.slow
def test_those_who_go_and_the_host_hear_of_each_change_once(house):
    clerk = house.clerk
    plan(clerk, [SON, "Khách Mời", HA], day="ngày mai")
    assert plan(clerk, [], day="ngày mai").status_code == 400
    assert "Gửi tài liệu cho 1 người đi" in page_of(clerk)
    assert "Kho &lt;b&gt;" in clerk.page
    assert "còn phải báo cho người đi" in page_of(clerk, "/office")
    for audience in ("going", "going", "host"):
        press(clerk, act=audience)
    assert told(house) == [(SON, "going"), (HA, "host")]
    assert f'href="{OWN}"' in page_of(house.signed_in(SON, Door.DESK), "/office")
    assert "2 người đi, xe 07:00" in page_of(clerk, "/office/supervision/1")
    assert press(clerk, act="closed") == 400
    plan(clerk, [], f"{ONE}/edit", day="ngày mai")
    assert "Báo thay đổi cho người đi" in page_of(clerk)
    for act in ("going", "host", "cancelled", "host"):
        press(clerk, act=act)
    assert told(house)[2:] == [(SON, "off"), (HA, "off")]
    assert clerk.open(f"{ONE}/edit").status_code == 400


@pytest.mark.slow
@pytest.mark.both_databases
def test_each_sending_counts_once_and_a_late_copy_changes_nothing(house, monkeypatch):
    plan(house.clerk, [SON])
    phone = Phone(house)
    for text, revision in (("Mái dột", 1), ("Mái dột", 1), ("Mái  <i>dột", 3), ("Cũ", 2)):
        line = phone.send("a", text, revision)["line"]
    assert line["text"] == "Mái <i>dột"
    assert phone.send("b", "Nhầm", 2, removed="true") == phone.send("b", "Nhầm") == {"line": None}
    for _ in range(2):
        line = phone.send("c", photo=camera_photo())["line"]
    assert upright_size(phone.visitor.browser.get(line["photo"]).content) == (200, 400)
    assert phone.send("c", "Cổng", 2, kind="photo")["line"]["photo"] == line["photo"]
    assert "JPEG" in phone.send("d", photo=b"<svg/>")["refused"]
    for wrong in (("d", ""), ("d", "x" * 4001), ("../", "x")):
        assert "refused" in phone.send(*wrong)
    monkeypatch.setitem(notes.MOST, "note", 1)
    assert "tối đa 1" in phone.send("e", "Thừa")["refused"]
    assert house.rows(entries, "text") == [("Mái <i>dột",), ("",), ("Cổng",)]
    assert "dột" in page_of(phone.visitor, OWN)
    assert "dột" not in page_of(phone.visitor, f"{OWN}?kept")
    assert "Mái &lt;i&gt;dột" in page_of(house.clerk)
    assert ONE in page_of(house.clerk, "/office/search?q=dột")


@pytest.mark.slow
def test_a_form_without_scripts_and_the_papers_of_those_who_go(house):
    plan(house.clerk, [SON])
    member = house.signed_in(SON, Door.DESK)
    file = save_file(house.office, house.doors.settings, io.BytesIO(PDF), house.now)
    with change(house.office, THE_HUB, house.now) as tx:
        attach(tx, visits.name, 1, file, "de-cuong.pdf")
    assert "de-cuong.pdf" in page_of(member, OWN)
    assert member.fill_in(OWN, text=" ").status_code == 400
    assert [member.fill_in(OWN, text="Cửa hỏng").status_code for _ in range(2)] == [303, 303]
    assert house.rows(entries, "text", "site") == [("Cửa hỏng", "Kho <b>")]
    assert member.browser.get(f"{OWN}/files/1").content == PDF
    assert member.browser.get(f"{OWN}/papers/chuong-trinh.pdf").content.startswith(b"%PDF")
    assert member.browser.get(f"{OWN}/papers/bien-ban.pdf").status_code == 404
    assert Phone(house).post(f"{ONE}/files/1", act="remove").status_code == 404
    assert press(member, act="cancelled") == 404


@pytest.mark.both_databases
def test_the_office_sees_who_holds_notes_and_nobody_sends_another_persons(house):
    plan(house.clerk, [SON])
    phone, other = Phone(house), Phone(house, ADMIN)
    assert "Chưa mở trang ghi chép" in page_of(house.clerk)
    for device, waiting in (("a", 2), ("b", 1), ("a", 3), ("?", 9)):
        phone.post(f"{OWN}/device", device=device, waiting=waiting)
    assert "Còn 4 mục trong máy" in page_of(house.clerk)
    assert other.post(f"{OWN}/lines?person={SON}", key="a").status_code == 403
    with change(house.office, THE_HUB, house.now) as tx:
        tx.delete(members, 1)
        tx.update(visits, 1, going=[])
        tx.insert(visits, **dict(tx.connection.execute(visits.select()).mappings().one(), id=2))
    assert phone.send("a", "Vẫn nhận")["line"]
    assert phone.visitor.open("/my/visits/2/lines").status_code == 404
    house.now += DAY
    clerk = house.signed_in(ADMIN, Door.DESK)
    assert "còn trong máy của 1 người" in page_of(clerk, "/office/supervision/1")
    assert "Chờ có mạng" in clerk.page
    assert "2 trong 2 nơi" in clerk.page


def record_of(clerk):
    with ZipFile(io.BytesIO(clerk.browser.get(f"{ONE}/papers/bien-ban.docx").content)) as paper:
        photos = [name for name in paper.namelist() if "media/" in name]
        return paper.read("word/document.xml").decode(), len(photos)


@pytest.mark.slow
def test_a_closed_record_stays_as_it_is_and_keeps_what_comes_late(house):
    plan(clerk := house.clerk, [SON], gathering="Sân trụ sở")
    phone = Phone(house)
    phone.send("a", "Mái dột")
    phone.send("b", "Chuyện riêng", site="")
    phone.send("c", "Cổng", photo=camera_photo())
    assert [press(clerk, omit=id) for id in ("2", "9")] == [303, 404]
    clerk.open(words := f"{ONE}/record")
    clerk.fill_in(words, findings="Sửa mái ngay")
    press(clerk, act="closed")
    assert "Chờ ký biên bản" in clerk.page
    assert "đã chốt" in phone.send("a", "Mái tốt", 2)["refused"]
    assert phone.send("d", "Về muộn")["line"]["late"]
    assert press(clerk, keep="2") == press(clerk, act="going") == 400
    assert phone.post(words, findings="x").status_code == 404
    assert clerk.open(words).status_code == 400
    press(clerk, act="signed")
    assert all(said in clerk.page for said in ("Biên bản đã ký", "1 mục về sau khi chốt"))
    paper, photos = record_of(clerk)
    for said in ("Mái dột (Cao Đình Quốc Sơn)", "Sửa mái ngay", "Ảnh 1. Cổng"):
        assert said in paper
    assert (photos, "Về muộn" in paper, "Chuyện riêng" in paper) == (1, False, False)
    assert b"/DCTDecode" in clerk.browser.get(f"{ONE}/papers/bien-ban.pdf").content
    clerk.follow(clerk.fill_in(f"{ACT}?undo"))
    press(clerk, act="open")
    assert "Về muộn" in record_of(clerk)[0]


@pytest.mark.slow
def test_the_demonstration_shows_every_state_and_today_says_what_is_left(house):
    add_supervision(house.office, P1="Một", P2="Hai", **{SON: "Sơn"})
    with change(house.office, THE_HUB, house.now) as tx:
        for at in range(4):
            tx.insert(members, supervision=2, person=f"Q{at}", name="Khác", title="", rank="member")
    add_demo_visits(house.site)
    page = page_of(house.clerk, "/office/supervision/2")
    for said in ("Biên bản đã ký", "Chờ ký biên bản", "trong máy của 2 người", "4 trong 5 nơi"):
        assert said in page
    assert "biên bản đang chờ ký" in page_of(house.clerk, "/office")
    assert "để gửi những gì còn lại" in page_of(house.signed_in(SON, Door.DESK), "/office")


@pytest.mark.slow
def test_the_record_can_be_closed_though_the_programme_was_never_sent(house):
    plan(house.clerk, [SON])
    house.clerk.open(ONE)
    assert "Gửi tài liệu" in house.clerk.text()
    assert "Chốt biên bản" in house.clerk.text()
    house.clerk.fill_in(ACT, act="closed")
    assert house.rows(visits, "state") == [("closed",)]


def test_the_calendar_leads_nobody_who_has_left_to_the_page_for_notes(house):
    plan(house.clerk, [SON])
    [(day,)] = house.rows(visits, "day")

    def own_paths():
        query = CalendarQuery(site=house.site, first=day, last=day, language="vi", actor=Actor(SON))
        with house.office.connect() as connection:
            return [entry.own_path for entry in calendar_entries(connection, query)]

    assert own_paths() == [OWN]
    with change(house.office, THE_HUB, house.now) as tx:
        tx.connection.execute(post.update().values(last_day=date(2020, 1, 2)))
    assert own_paths() == [""]
