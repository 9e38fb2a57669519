"""A day of reception and its register, through the pages."""

import io

import openpyxl
import pytest

from hub.auth.service import DAY, Door
from hub.clock import localtime
from office.casework.letters import store as letter_records
from office.casework.letters.codes import code_of
from office.casework.letters.identity import Identities
from office.casework.letters.reception.paths import DAYS, PATH, REGISTER, SCHEDULE, VISITS
from office.casework.letters.reception.tables import entries, visits
from office.casework.letters.tables import letters, looks, permits, steps
from office.casework.petitions import store as petitions
from office.kit.changes import change
from tests.hub.auth.hall import CLERK, HA, THE_HUB
from tests.office.backoffice import BackOffice
from tests.office.casework.letters.identity_helpers import written
from tests.office.casework.letters.reception.helpers import arrive, fill, hear, plan, turn
from tests.office.forms import filled
from tests.office.kit.files.sending import patch
from tests.office.secretariat import Visitor, read_pdf

FILE = f"{REGISTER}/year/2026/file"
LUC = {"name": "Trương Đình Lực", "address": "thôn 3, xã Phong Hải", "id_number": "046085001234"}
DIKE = "Kè sông Trầm dừng thi công đã hơn một năm"
MP3 = b"ID3\x03" + bytes(range(200))


@pytest.fixture
def clerk(backoffice: BackOffice) -> Visitor:
    plan(backoffice)
    return backoffice.clerk


@pytest.mark.parametrize("name", ["Lê Thị Mận", "Bà Lê Thị Mận", "Lê Thị Mận (thôn 3)"])
def test_a_visitor_who_is_waiting_gets_no_second_number_without_a_question(backoffice, clerk, name):
    arrive(clerk, name=name)
    arrive(clerk, name=name.replace("Thị", "thị"))
    assert "Vẫn lưu" in clerk.text()
    assert len(backoffice.rows(visits, "ticket")) == 1


@pytest.mark.slow
def test_numbers_are_called_and_each_visit_ends_in_the_register(backoffice, clerk):
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        petitions.add(
            tx,
            source="meeting",
            text=f"{DIKE}, đề nghị làm tiếp.",
            received=localtime(tx.now).date(),
        )
    assert arrive(clerk, people="7") == 400
    assert "phải cử người đại diện" in clerk.text()
    assert arrive(clerk, people="0") == 400
    arrive(clerk, **LUC, subject=DIKE, hour="7h40")
    arrive(clerk, people="7", representatives="Lê Thị Mận\nHồ Văn Tám", kind="complaint")
    arrive(clerk, subject="=1+1", name="Phan Thị Hiếu")
    assert "Đã cấp số 3" in clerk.text()
    assert "còn 3 người" in clerk.open("/office").text
    assert (turn(clerk, 1, "called"), turn(clerk, 2, "called")) == (303, 400)
    assert "Số 1 đang được tiếp, còn 2 người chờ" in clerk.text()
    assert 'href="/office/petitions/1"' in clerk.page
    hear_all(backoffice, clerk)
    read_register(clerk)
    follow_letters(backoffice)


def hear_all(backoffice: BackOffice, clerk: Visitor) -> None:
    hear(clerk, 1, said="Ông Trương Đình Lực nói tường nứt", papers="6 ảnh", body="Sở Xây dựng")
    sent = filled(clerk.page, f"{VISITS}/1/hearing") | {"result": "onward"}
    assert sent["said"] == "Ông […] nói tường nứt"
    twice = [clerk.browser.post(f"{VISITS}/1/hearing", data=sent) for _ in range(2)]
    assert clerk.follow(twice[0]) == clerk.follow(twice[1])
    assert "Số 2 đang được tiếp" in clerk.text()
    slip = " ".join(read_pdf(clerk.browser.get(f"{VISITS}/1/slip").content).split())
    assert all(it in slip for it in (LUC["name"], "6 ảnh", "Sở Xây dựng", "hết Thứ Hai 14/12/2026"))
    assert code_of(backoffice.doors.settings, 1) in slip
    hear(clerk, 2, result="guided")
    hear(clerk, 3, result="onward", body=" ")
    assert "Đã tiếp 3 lượt" in clerk.text()
    assert backoffice.rows(entries, "number", "result", "letter") == [
        *((1, "transferred", 1), (2, "guided", None), (3, "taken", 2))
    ]
    assert backoffice.rows(letters, "state", "source") == [
        *(("monitoring", "reception"), ("received", "reception"))
    ]
    assert backoffice.rows(steps, "body", "signer") == [("Sở Xây dựng", "Cao Đình Quốc Sơn")]


def read_register(clerk: Visitor) -> None:
    assert "Tất cả 3 Tháng 11 3 Chờ cơ quan trả lời 1 Quá hạn trả lời 0" in shown(clerk, REGISTER)
    for words in ("dinh luc", LUC["id_number"], "ke song"):
        assert "1–1 trong 1" in shown(clerk, f"{REGISTER}?q={words}")
    assert f"{VISITS}/1" in clerk.open("/office/search?q=ke+song").text
    book = openpyxl.load_workbook(io.BytesIO(clerk.browser.get(f"{FILE}?format=xlsx").content))
    assert [it.value for it in book.active[4]][2:4] == [
        f"{LUC['name']}, {LUC['address']}",
        LUC["id_number"],
    ]
    assert (book.active["E6"].value, book.active["E6"].data_type) == ("=1+1", "s")


def follow_letters(backoffice: BackOffice) -> None:
    backoffice.now += 31 * DAY
    later = backoffice.signed_in(CLERK, Door.DESK)
    assert "Số 1 quá hạn 1 ngày" in shown(later, f"{REGISTER}?standing.0=late")
    assert later.open("/office/letters/1/do?act=urge").status_code == 200
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        letter_records.amend(tx, 1, state="answered")
        letter_records.amend(tx, 2, state="closed", outcome="file")
    assert all(it in shown(later, REGISTER) for it in ("chờ đánh giá", "Lưu đơn"))


def shown(visitor: Visitor, path: str) -> str:
    assert visitor.open(path).status_code == 200
    return visitor.text()


@pytest.mark.slow
def test_a_correction_is_a_new_line_and_a_denouncer_is_masked_in_the_old_one(backoffice, clerk):
    arrive(clerk, **LUC | {"name": "Trương Đình Lộc"}, subject="Đơn của Trương Đình Lực")
    assert fill(clerk, f"{VISITS}/1/edit", name=LUC["name"]) == 303
    turn(clerk, 1, "called")
    hear(clerk, 1, result="guided")
    assert hear_again(clerk) == 400
    edit = f"{VISITS}/1/edit"
    stale = filled(clerk.open(edit).text, edit) | {"reason": "Sửa cùng lúc"}
    assert fill(clerk, edit, people="2") == 400, "it needs a reason"
    assert fill(clerk, edit, kind="denunciation", result="taken", reason="Ghi nhầm loại") == 303
    assert clerk.browser.post(edit, data=stale).status_code == 400
    assert backoffice.rows(entries, "number", "kind", "corrects", "letter") == [
        *((1, "feedback", None, None), (2, "denunciation", 1, 1))
    ]
    assert "Đã đính chính ở số 2" in shown(clerk, REGISTER)
    chair = backoffice.signed_in(HA, Door.DESK)
    pages = [clerk.open(edit).text]
    pages += [chair.open(it).text for it in (PATH, REGISTER, f"{VISITS}/1", f"{PATH}?year=")]
    chair.follow(chair.open(SCHEDULE))  # the schedule, even on a day of reception
    assert f"{SCHEDULE}/file" in chair.page
    pages += [
        read_pdf(clerk.browser.get(it).content) for it in (f"{FILE}?q=tom+tat", f"{VISITS}/1/slip")
    ]
    assert "Ghi nhầm loại" in pages[-2]
    assert not [it for it in pages if "Lực" in it or "Phong Hải" in it]
    assert "Không có kết quả" in shown(clerk, f"{REGISTER}?q=dinh+luc")
    assert chair.open(edit).status_code == 403


def hear_again(clerk: Visitor) -> int:
    token = filled(clerk.open(f"{VISITS}/1/edit").text, f"{VISITS}/1/edit")["token"]
    sent = {
        "token": token,
        "ask": "other",
        "said": "",
        "papers": "",
        "body": "",
        "kind": "feedback",
    }
    return clerk.browser.post(f"{VISITS}/1/hearing", data=sent).status_code


@pytest.mark.both_databases
def test_online_needs_consent_and_a_denouncers_recording_a_reason(backoffice, clerk):
    assert arrive(clerk, **LUC, kind="denunciation", hour="trưa") == 400
    assert "Lực" not in clerk.page
    clerk.fill_in(f"{DAYS}/1/arrival", hour="9h", point="https://hop.example.test/1")
    turn(clerk, 1, "called")
    files, token = (
        f"{VISITS}/1/scans",
        filled(clerk.open(PATH).text, f"{VISITS}/1/hearing")["token"],
    )
    early = clerk.browser.post(files, data={"token": token}, files={"file": ("a.mp3", MP3)})
    assert early.status_code == 400
    assert hear(clerk, 1, result="taken", said="Tôi là Trương Đình Lực") == 400
    assert "cần công dân đồng ý" in clerk.refusal()
    assert "Tôi là […]" in clerk.page
    assert hear(clerk, 1, result="taken", consent="given") == 303
    assert backoffice.rows(visits, "consent", "consent_at") == [("given", backoffice.now)]
    attach_and_open(backoffice, clerk, files, token)


def attach_and_open(backoffice: BackOffice, clerk: Visitor, files: str, token: str) -> None:
    sent = {"token": token}, {"file": ("Trương Đình Lực.mp3", MP3)}
    clerk.follow(clerk.browser.post(files, data=sent[0], files=sent[1]))
    assert (f"{files}/1" in clerk.page, "Lực" in clerk.page) == (True, False)
    assert "cần quyền riêng" in shown(clerk, f"{files}/1")
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        tx.insert(permits, id=CLERK, granted_by="admin", at=tx.now)
    clerk.open(f"{files}/1")
    assert clerk.send(f"{files}/1", reason="Đối chiếu lời trình bày").content == MP3
    assert backoffice.rows(looks, "person", "field")[-1] == (CLERK, "scan")


@pytest.mark.slow
def test_a_long_recording_is_sealed_on_its_way_and_when_kept(backoffice, clerk):
    arrive(clerk, point="Trụ sở xã")
    turn(clerk, 1, "called")
    token = filled(clerk.open(PATH).text, f"{VISITS}/1/hearing")["token"]
    sound, start = MP3 + b"denouncing" * 250_000, f"{VISITS}/1/recordings"
    told = {"token": token, "name": "denouncing", "size": len(sound), "modified": "1"}
    assert clerk.browser.post(start, data=told).status_code == 400
    assert hear(clerk, 1, result="taken", consent="given") == 303
    address = clerk.browser.post(start, data=told).headers["location"]
    assert patch(clerk, address, 0, sound).status_code == 204
    assert "denouncing" not in written(backoffice)
    backoffice.work()
    assert "denouncing" not in written(backoffice)
    assert "denouncing.mp3" in shown(clerk, f"{VISITS}/1")
    assert clerk.browser.get(f"{VISITS}/1/scans/1").content == sound


@pytest.mark.slow
def test_a_day_with_visitors_is_not_cancelled_under_them(backoffice, clerk):
    plan(backoffice, ahead=3)
    arrive(clerk, day=2)
    assert turn(clerk, 1, "called") == 400
    assert "Chưa đến ngày" in clerk.refusal()
    for status in (400, 303):
        clerk.open(f"{SCHEDULE}/2")
        assert clerk.send(f"{SCHEDULE}/2?cancel").status_code == status
        assert status == 303 or turn(clerk, 1, "absent") == 303
    assert arrive(clerk, day=2) == 400
    arrive(clerk)
    turn(clerk, 2, "called")
    assert fill(clerk, f"{SCHEDULE}/1", day="1/12/2026") == 400
    assert "Đã có người được tiếp" in clerk.refusal()
    assert clerk.open(f"{VISITS}/9").status_code == clerk.open(f"{DAYS}/x").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("result", ["guided", "onward"])
def test_a_visit_that_turns_out_to_be_a_denunciation_is_sealed_whole(backoffice, clerk, result):
    arrive(clerk, subject="Nhà hoẵng bị ép", point="Nhà hoẵng")
    turn(clerk, 1, "called")
    hear(clerk, 1, said="Nhà hoẵng kể", papers="Sổ nhà hoẵng", kind="denunciation")
    assert "hoẵng" not in clerk.open(f"{VISITS}/1").text
    assert hear(clerk, 1, consent="given", result=result) == 303

    assert "hoẵng" not in written(backoffice)
    assert backoffice.rows(entries, "subject") == [("Nội dung đã niêm phong, chưa có tóm tắt.",)]
    with backoffice.office.connect() as connection:
        originals = Identities(connection, backoffice.doors.settings).originals(1)
    assert originals == ["Nhà hoẵng", "Nhà hoẵng bị ép", "Nhà hoẵng kể", "Sổ nhà hoẵng"]
