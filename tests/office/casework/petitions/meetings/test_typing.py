"""Lines as the script sends them, as a plain form does, and at the counter."""

from datetime import timedelta

import pytest

from hub.clock import localtime
from office.casework.petitions import store
from office.casework.petitions.tables import petitions
from office.kit.changes import change
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.petitions.meetings.planning import ACT, BRIDGE, ONE, ROUND, TYPING, plan
from tests.office.sessions.members.council import words_of

on_sqlite = pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
COUNTER = "/office/petitions/new"


@pytest.fixture
def send(clerk):
    plan(clerk, voters="64")
    token = clerk.open(f"{TYPING}/lines").json()["token"]

    def post(key, revision, text, to="lines", **more):
        fields = {"token": token, "key": key, "revision": revision, "text": text, **more}
        return clerk.browser.post(f"{TYPING}/{to}", data=fields).json()

    return post


@pytest.mark.both_databases
def test_a_line_is_saved_once_and_a_late_copy_changes_nothing(backoffice, clerk, send):
    first = send("aa", 5, BRIDGE)
    assert send("aa", 5, BRIDGE) == first
    assert first["line"]["guess"]["field"] == "Giao thông, xây dựng"
    filled = backoffice.rows(petitions, "place", "commune", "round", "meeting", "received", "field")
    assert filled == [("xã Ưu Lộc", 1, ROUND, 1, localtime(backoffice.now).date(), "")]
    send("aa", 6, " Sửa  cầu. ", body="Sở Xây dựng")
    assert "nơi khác" in send("aa", 5, BRIDGE)["refused"]
    assert backoffice.rows(petitions, "text", "body") == [("Sửa cầu.", "Sở Xây dựng")]
    for _ in range(2):
        assert send("aa", 7, "Sửa cầu.", removed="true")["line"] is None
    assert "refused" in send("aa", 6, "Sửa cầu.", body="Sở Xây dựng")
    for wrong in (("bb", 1, " "), ("bb", 1, "x" * 4001), ("<b>", 1, "x"), ("bb", "9" * 20, "x")):
        assert "refused" in send(*wrong)
    assert not backoffice.rows(petitions, "id")
    send("aa", 8, "Sửa cầu.")
    assert [one["revision"] for one in clerk.open(f"{TYPING}/lines").json()["lines"]] == [8]


@pytest.mark.slow
def test_a_twin_is_named_and_merged_only_when_the_typist_says_so(backoffice, clerk, send):
    send("aa", 1, BRIDGE)
    assert send("", 1, BRIDGE, "hint")["twin"]["code"] == "KN-0001"
    assert send("", 1, BRIDGE, "hint", without=1)["twin"] is None
    assert send("bb", 1, BRIDGE)["line"]["twin"]["id"] == 1
    for _ in range(2):
        assert send("cc", 1, BRIDGE, same=1)["line"]["joined"]
    assert send("dd", 1, "Thiếu phòng học.", same=99)["note"]
    assert backoffice.rows(petitions, "merged_into") == [(None,), (None,), (1,), (None,)]
    assert "KN-0003" in send("cc", 2, "Khác")["refused"]
    assert "không xóa được" in send("aa", 2, "", removed="true")["refused"]
    with change(backoffice.office, THE_HUB, 0) as tx:
        store.amend(tx, 2, state="sent")
    clerk.open(f"{ONE}/edit")
    clerk.fill_in(f"{ONE}/edit", place="phong hai dong")
    assert backoffice.rows(petitions, "commune") == [(2,), (1,), (1,), (2,)]


@on_sqlite
@pytest.mark.slow
def test_a_meeting_is_typed_without_scripts_and_becomes_minutes(backoffice, clerk):
    plan(clerk, voters="64", delegates="Lý Thành Đôn")
    for text in ("Một <b>", "Hai", "Ba", "Tố giác"):
        clerk.open(TYPING)
        assert [clerk.fill_in(TYPING, text=text).status_code for _ in range(2)] == [303, 303]
    assert clerk.fill_in(TYPING, text="").status_code == 400
    keys = [one["key"] for one in clerk.open(f"{TYPING}/lines").json()["lines"]]
    for key, change_of in ((keys[1], {"removed": "yes"}), (keys[2], {"text": "Ba\nBốn"})):
        clerk.open(editing := f"{TYPING}?edit={key}")
        clerk.fill_in(editing, **change_of)
    with change(backoffice.office, THE_HUB, 0) as tx:
        store.amend(tx, 4, state="moved")
    assert "Một" not in clerk.open(f"{TYPING}?kept").text
    assert "addEventListener" in clerk.open("/office/voter-meetings/typing/worker.js").text
    assert "Một &lt;b&gt;" in clerk.open(TYPING).text
    assert clerk.send(ACT, act="cancelled").status_code == 400
    clerk.open(TYPING)
    clerk.follow(clerk.send(ACT))
    assert "Đã xong" in clerk.text()
    minutes = words_of(clerk.browser.get(f"{ONE}/files/bien-ban.docx").content)
    assert "1. Một <b> (KN-0001)\n2. Ba\nBốn (KN-0003)\nHội nghị ghi nhận 2 " in minutes
    assert "Đại biểu dự: Lý Thành Đôn.\nSố cử tri: 64." in minutes
    assert "Tố giác" not in minutes


@pytest.mark.slow
def test_the_counter_reads_place_and_day_as_people_write_them(backoffice, clerk):
    def take(place, day="hôm qua"):
        clerk.open(COUNTER)
        return clerk.fill_in(COUNTER, text=BRIDGE, place=place, day=day, round=ROUND)

    for place, day, told in (
        ("Phong Hải Đôg", "hôm qua", "xã Phong Hải Đông"),
        ("tan loc", "hôm qua", "xã Tân Lộc; xã Tấn Lộc"),
        ("Ưu Lộc", "ngày mai", "không thể sau hôm nay"),
    ):
        assert take(place, day).status_code == 400
        assert told in clerk.text()
    take("Công ty may Hương Giang", "ngày 5 tháng 3 năm 2026")
    take("thôn 3 xã Ưu Điềm")
    clerk.follow(take("Cử tri xã uu loc"))
    assert "Đã ghi KN-0003" in clerk.text()
    assert "/office/petitions/3/compare/" in clerk.page
    clerk.follow(clerk.send(f"{COUNTER}?undo"))
    other, known = backoffice.rows(petitions, "place", "commune", "received")
    assert (*other[:2], str(other[2])) == ("Công ty may Hương Giang", None, "2026-03-05")
    assert known == ("xã Ưu Lộc", 1, localtime(backoffice.now).date() - timedelta(days=1))


@on_sqlite
@pytest.mark.slow
def test_a_line_that_names_a_voter_or_denounces_is_warned_of(send):
    warned = {
        "Tôi tố cáo chủ tịch xã.": "tố cáo",
        "Sửa cầu, gọi 0912 345 678.": "điện thoại",
        "Cử tri Trần Văn Bí đề nghị sửa cầu.": "tên cử tri",
    }
    for at, (said, warning) in enumerate(warned.items()):
        assert warning in send(f"a{at}", 1, said)["line"]["caution"]
    assert not send("b", 1, "Cử tri xã Ưu Lộc đề nghị sửa đường Trần Hưng Đạo.")["line"]["caution"]
