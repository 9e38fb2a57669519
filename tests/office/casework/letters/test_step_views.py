"""A letter from the counter to its close, with its papers, limits, list and figures."""

import io
import re
from datetime import date
from html import unescape

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from db.engine import write
from nghitruong.demo.office.letters import add_demo_letters
from office.casework.letters.annulment import RETURN_MISSED
from office.casework.letters.codes import code_of
from office.casework.letters.tables import letters, steps
from office.kit.jobs import Job
from office.oversight.centre.figures import category_conditions
from office.oversight.centre.rules import Category, Work
from office.oversight.centre.work_kinds import shape_of
from office.papers.outgoing.tables import outgoing
from office.public.publishing.letters import public
from tests.office.casework.letters.counter import PATH, did, do, receive
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.registers import desk
from tests.office.papers.registers.desk import clerk_on, fill, read
from tests.office.secretariat import read_pdf

pytestmark = pytest.mark.slow

SIGNED = {"signer": "Hồ Viết Lực"}


def test_a_complaint_is_transferred_monitored_answered_told_and_closed(backoffice):
    clerk = backoffice.clerk
    clerk.follow(receive(clerk, originals="held"))
    assert "Hạn xử lý: 7 ngày làm việc, hết Thứ Tư 9/12/2026" in clerk.text()
    assert "Xử lý 1 đơn thư" in read(clerk, "/office")
    assert do(clerk, 1, "transfer", **SIGNED).status_code == 400
    assert "Chờ cấp số" in did(clerk, 1, "transfer", body="Sở Y tế", **SIGNED)
    desk.do(clerk, 1, "number")
    paper = " ".join(read_pdf(clerk.browser.get(f"{PATH}/1/papers/1/pdf").content).split())
    for said in ("PHIẾU CHUYỂN", "01/PC-HĐND", "Kính gửi: Sở Y tế", "Kiều Thị Xuyến", "30/12/2026"):
        assert said in paper
    follow_to_its_close(backoffice, clerk_on(backoffice, date(2027, 1, 4)))
    receive(clerk := clerk_on(backoffice, date(2027, 1, 5)), received="31/12/2026")
    receive(clerk)
    assert backoffice.rows(letters, "code") == [("1/2026",), ("2/2026",), ("1/2027",)]


def follow_to_its_close(backoffice, clerk):
    assert "Đôn đốc 1 đơn quá hạn" in read(clerk, "/office")
    did(clerk, 1, "urge")
    assert "Quá hạn 5 ngày" in read(clerk, f"{PATH}?flag=late")
    assert do(clerk, 1, "answer", day="05/01/2027", text="Đã cấp.").status_code == 400
    assert "01/PC-HĐND" in read_pdf(clerk.browser.get(f"{PATH}/1/papers/2/pdf").content)
    assert "Cấp số và ban hành" not in did(clerk, 1, "answer", text="Đang xem xét.")
    assert "Đang xem xét." in read(clerk, f"{PATH}/1/do?act=object")
    did(clerk, 1, "object", text="Chưa có kết quả.")
    assert backoffice.rows(letters, "state", "due") == [("monitoring", date(2027, 2, 3))]
    assert do(clerk, 1, "answer", day="03/01/2027", text="Đã cấp.").status_code == 400
    did(clerk, 1, "answer", notation="5/SYT", text="Đã cấp giấy. Mời bà Xuyến nhận.")
    did(clerk, 1, "accept")
    assert do(clerk, 1, "close").status_code == 400
    for act in ("tell", "close", "hand_back"):
        did(clerk, 1, act)
    assert backoffice.rows(letters, "state", "outcome", "originals", "due") == [
        ("closed", "transfer", "returned", None)
    ]
    series = [it for (it,) in backoffice.rows(outgoing, "series")]
    assert series == ["transfer", "letter", "letter", "notice"]
    notice = " ".join(read_pdf(clerk.browser.get(f"{PATH}/1/papers/7/pdf").content).split())
    assert "văn bản số 5/SYT" in notice
    assert "Đã cấp giấy. Mời bà Kiều Thị Xuyến nhận." in notice


@on_sqlite
def test_a_step_acts_once_is_undone_and_yields_to_a_colleague(backoffice):
    clerk, action = backoffice.clerk, f"{PATH}/1/do?act=return"
    receive(clerk, originals="held")
    clerk.open(f"{PATH}/1/do?act=transfer")
    stale = clerk.page
    clerk.open(action)
    form = clerk.page
    for _ in range(2):
        clerk.page = form
        answer = clerk.fill_in(action, text="Thuộc Tòa án.", **SIGNED)
    assert backoffice.rows(letters, "outcome", "originals") == [("return", "returned")]
    assert len(backoffice.rows(steps, "id")) == 1
    assert "gốc được trả lại" in read_pdf(clerk.browser.get(f"{PATH}/1/papers/1/pdf").content)
    clerk.page = stale
    assert clerk.fill_in(f"{PATH}/1/do?act=transfer", body="Sở", **SIGNED).status_code == 400
    clerk.follow(answer)
    clerk.follow(clerk.fill_in(f"{PATH}/1/undo?undo"))
    assert backoffice.rows(letters, "state", "originals") == [("received", "held")]
    assert backoffice.rows(outgoing, "id") == []
    did(clerk, 1, "file", text="Đã được trả lời.", **SIGNED)
    did(clerk, 1, "reopen", text="Có tình tiết mới.")
    assert backoffice.rows(letters, "state", "outcome") == [("received", "")]
    for path in ("9", "x", "1/papers/3/pdf", "1/papers/2/exe"):
        assert clerk.open(f"{PATH}/{path}").status_code == 404
    assert clerk.open(f"{PATH}/1/do?act=decide").status_code == 400
    assert clerk.open(f"{PATH}/1/do?act=close").status_code == 400


@on_sqlite
def test_what_cannot_be_registered_is_said_and_a_repeat_is_noticed(backoffice):
    clerk = backoffice.clerk
    assert "Chưa có đơn nào" in read(clerk, PATH)
    receive(clerk)
    for typed, said in (
        ({"people": "5"}, "phải ghi người đại diện"),
        ({"people": "0"}, "Số người phải từ 1"),
        ({"name": ""}, "hoặc chọn nặc danh"),
        ({"received": "01/12/2026"}, "Ngày phải từ"),
        ({"earlier": "7", "relation": "repeat"}, "Không có đơn nào khác"),
        ({"earlier": "1"}, "đơn trùng hay gửi lại"),
        ({"relation": "repeat"}, "Ghi số của đơn trước"),
    ):
        assert receive(clerk, **typed).status_code == 400
        assert said in clerk.text()
    receive(clerk, address="Nơi khác", phone="", id_number="")
    clerk.follow(receive(clerk, name="KIEU THI XUYEN", people="5", representatives="Lê Văn Tám"))
    assert re.findall(r"edit\?earlier=([^\"]+)", clerk.page) == ["1%2F2026"]
    clerk.open(f"{PATH}/3/edit?earlier=1/2026")
    clerk.follow(clerk.fill_in(f"{PATH}/3/edit", relation="duplicate", received="18/11/2026"))
    assert 'value="file" required checked' in clerk.page
    assert "Hết hạn hôm nay" in clerk.text()
    assert backoffice.rows(letters, "earlier", "crowd")[2] == (1, "yes")


@pytest.mark.both_databases
def test_every_figure_opens_its_list_and_ordinary_writers_are_found(backoffice):
    add_demo_letters(backoffice.site)
    clerk = backoffice.clerk
    assert 'id="figures"' not in clerk.open(PATH).text
    clerk.open(f"{PATH}?show=figures")
    figures = re.findall(r'href="(/office/letters\?[^"]+)">(\d+)<', clerk.page)
    assert max(int(count) for _, count in figures) == 12
    for link, count in figures[::3]:
        assert clerk.open(unescape(link)).text.count('<th scope="row"') == int(count)
    for words in ("phan dinh loc", "Đình Lộc", "0900 000 102"):
        assert clerk.open(f"{PATH}?q={words}").text.count("Phan Đình Lộc") == 2
    assert "Đơn số 9/2026" in read(clerk, "/office/search?q=Phan+Đình+Lộc")
    assert "Đơn số 3/2026" in read(clerk, "/office/search?q=trại+heo")
    clerk.open(f"{PATH}?q=Phan+Đình+Lộc")
    clerk.fill_in(f"{PATH}/export", export="xlsx")
    backoffice.work()
    link = re.search(r'href="([^"]+export\?job=\d+)"', clerk.open(PATH).text)[1]
    rows = [*load_workbook(io.BytesIO(clerk.browser.get(link).content)).active.values]
    assert [row[1] for row in rows[-2:]] == ["9/2026", "2/2026"]
    assert "Lộc" not in str(rows)
    assert fill(clerk, f"{PATH}/writers/2/edit", name="Phan Đình Phước").status_code == 303
    assert "Phan Đình Phước" in read(clerk, f"{PATH}?q=phuoc")


def test_a_suspension_stops_the_bodys_clock(backoffice):
    receive(backoffice.clerk)
    did(backoffice.clerk, 1, "transfer", body="Sở Y tế", **SIGNED)
    clerk = clerk_on(backoffice, today := date(2027, 1, 4))

    def in_centre():
        shape = shape_of(Work.LETTERS, today)
        query = select(shape.due, category_conditions(shape, today)[Category.MISSED]).select_from(
            shape.source
        )
        with backoffice.office.connect() as connection:
            return connection.execute(query).one()

    did(clerk, 1, "suspend", day="10/12/2026")
    assert "đơn quá hạn" not in read(clerk, "/office")
    assert in_centre() == (date(2026, 12, 30), False)
    assert do(clerk, 1, "resume", day="09/12/2026").status_code == 400
    did(clerk, 1, "resume", day="22/12/2026")
    assert backoffice.rows(letters, "due") == [(date(2027, 1, 11),)]
    assert in_centre() == (date(2027, 1, 11), False)
    clerk.fill_in(f"{PATH}/1/undo?undo")
    assert backoffice.rows(letters, "due") == [(None,)]


def seen_by_writer(backoffice, reissued=0):
    settings = backoffice.doors.settings
    digits = re.sub(r"\D", "", code_of(settings, 1, reissued))
    with backoffice.office.connect() as connection:
        found = public.letter(connection, settings, digits)
    return found and (found.state, [act for _, act in found.steps])


@pytest.mark.both_databases
def test_a_letter_and_its_code_follow_the_paper_of_its_transfer(backoffice):
    clerk, warning = backoffice.clerk, "Đơn sẽ trở về Văn phòng"
    with_clerk = [("received", "", date(2026, 12, 9))]
    receive(clerk)
    did(clerk, 1, "transfer", body="Sở Y tế", **SIGNED)
    assert seen_by_writer(backoffice) == ("received", [])
    desk.do(clerk, 1, "number")
    did(clerk, 1, "urge")
    assert seen_by_writer(backoffice) == ("monitoring", ["transfer"])
    assert warning not in read(clerk, "/office/outgoing/2/withdraw")
    clerk.follow(fill(clerk, "/office/outgoing/2/withdraw", reason="Chưa cần"))
    assert backoffice.rows(letters, "state") == [("monitoring",)]

    assert warning in read(clerk, "/office/outgoing/1/annul")
    clerk.follow(fill(clerk, "/office/outgoing/1/annul", reason="Nhầm cơ quan"))
    assert backoffice.rows(letters, "state", "body", "due") == with_clerk
    assert seen_by_writer(backoffice) == ("received", ["annulled"])
    with backoffice.office.connect() as connection:
        shape = shape_of(Work.LETTERS, date(2026, 11, 30))
        assert connection.scalar(select(shape.due).select_from(shape.source)) == date(2026, 12, 9)

    did(clerk, 1, "transfer", body="Sở Nội vụ")
    clerk.follow(fill(clerk, "/office/outgoing/3/withdraw", reason="Nhầm cơ quan"))
    assert backoffice.rows(letters, "state", "body", "due") == with_clerk

    did(clerk, 1, "transfer", body="Sở Nội vụ")
    with write(backoffice.office) as connection:  # as an earlier release left it
        connection.execute(outgoing.update().filter_by(id=4).values(state="annulled"))
    job = {"office": backoffice.office, "settings": backoffice.doors.settings, "progress": print}
    RETURN_MISSED.run(Job(id=0, args={}, owner=None, done=0, now=backoffice.now, **job))
    assert backoffice.rows(letters, "state", "body", "due") == with_clerk

    did(clerk, 1, "transfer", body="Sở Nội vụ")
    desk.do(clerk, 5, "number")
    did(clerk, 1, "answer", text="Đã cấp.")
    clerk.follow(fill(clerk, "/office/outgoing/5/annul", reason="Trùng số"))
    assert backoffice.rows(letters, "state") == [("answered",)]


def test_a_reissued_slip_ends_the_lost_one(backoffice):
    clerk = backoffice.clerk
    receive(clerk)
    clerk.follow(fill(clerk, f"{PATH}/1/reissue"))
    assert (seen_by_writer(backoffice), seen_by_writer(backoffice, 1)) == (None, ("received", []))
    slip = read_pdf(clerk.browser.get(f"{PATH}/1/slip").content)
    assert code_of(backoffice.doors.settings, 1, 1) in slip
