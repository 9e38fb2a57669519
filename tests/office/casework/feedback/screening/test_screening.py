"""The centre's clerk at the real pages."""

import re
from datetime import date, timedelta

import pytest
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.auth.service import DAY, Door
from office.casework.feedback import answers, dispatch, switches
from office.casework.feedback.identity import Contact
from office.casework.feedback.rules import mark_of
from office.casework.feedback.screening.conditions import marks
from office.casework.feedback.screening.jobs import end_waits
from office.casework.feedback.screening.mergers import on_unit_merged
from office.casework.feedback.tables import cases, limits, looks, photos, reporters
from office.casework.letters.tables import letters, scans, writers
from office.casework.petitions.likeness import lineage
from office.casework.petitions.tables import petitions
from office.kit.changes import change
from office.kit.database.tables import changed_rows
from office.kit.files.tables import files
from office.kit.rights.tables import post, unit
from tests.hub.auth.hall import ADMIN, CLERK, SON
from tests.hub.web.guests import forms_of
from tests.office.administration.admin.audit.reading import csv_rows
from tests.office.casework.feedback.screening.screening_helpers import PATH, act, of, press

HOA = Contact(name="Lê Thị Hoa", phone="0912345678")


@pytest.mark.both_databases
def test_reports_are_screened_one_after_the_other(street):
    clerk, main = street.house.clerk, street.routed()
    hole = street.reported(said="Hố <b>sâu. Lê Thị Hoa, 0987 654 321", contact=HOA, consents=False)
    fire = street.reported(said="Nhà đang cháy", at=None)
    assert "1 phản ánh có dấu hiệu khẩn cấp" in clerk.open("/office").text
    assert 'href="tel:114"' in clerk.open(f"{PATH}/screen").text
    assert press(clerk, "/screen", body="Sở Y tê", public="yes", urgent="yes") == 303
    assert of(street, fire, "state", "public", "urgent") == ("handling", True, True)
    press(clerk, "/undo")
    assert of(street, fire, "state", "public") == ("received", False)
    assert street.notices(SON) == ["given"]

    assert "Hố <b>" not in clerk.open(f"{PATH}/screen?skip={fire}").text
    for wrong in ({"public": "yes"}, {"body": "Sở Lạ"}, {"title": "Gọi 0987654321"}):
        assert press(clerk, "/screen", **wrong) == 400
    assert press(clerk, "/screen", title="Hố", body="", save="yes") == 303
    assert of(street, hole, "state", "text") == ("received", "Hố <b>sâu.")
    press(clerk, f"into={main}")
    assert "Còn 1 phản ánh để sau" in clerk.page
    assert of(street, main, "people") == (2,)
    act(street, hole, "restore")
    assert of(street, main, "people") + of(street, hole, "state") == (1, "received")
    act(street, hole, "elsewhere", where_to="Gọi điện lực.")
    assert of(street, hole, "reason", "remark") == ("out_of_scope", "Gọi điện lực.")


@pytest.mark.slow
def test_photos_follow_the_routing_and_the_preview_uses_up_no_form(street):
    clerk, case = street.house.clerk, street.reported(photos=(street.photo(),))
    street.reported(kind="power", at=(16.411, 107.3), said="Đèn tắt")
    assert "Có thể trùng" not in clerk.open(f"{PATH}/screen").text
    form, page = next(it for it in forms_of(clerk.page) if "/screen" in it), clerk.page
    shown = clerk.fill_in(form, save="preview")
    assert f"/feedback/preview/{case}?pass=" in shown.headers["refresh"]
    clerk.page = page
    press(clerk, "/screen", body=street.health.body)
    assert "Đã giao cho" in clerk.page
    covering = clerk.page
    assert "có ảnh chưa duyệt" in clerk.open("/office").text
    clerk.page = covering
    press(clerk, "/photos", act="hold")
    assert f'href="{PATH}/screen?skip=&amp;done=' in clerk.page
    assert "có ảnh chưa duyệt" not in clerk.open("/office").text


def test_a_name_in_the_words_takes_a_recorded_look(street):
    clerk, case = street.house.clerk, street.reported(said="Cháy nhà! Tôi là Lê Tám, 0987654321")
    for page in ("", "/screen", "/elsewhere"):
        shown = clerk.open(f"{PATH}/{case}{page}").text
        assert not any(it in shown for it in ("Lê Tám", "0987654321"))
    assert "Gọi ngay 114" in shown
    act(street, case, "contact", reason="Gọi lại cho Lê Tám")
    assert "Lê Tám, 0987654321" in clerk.page
    assert street.house.rows(looks, "reason") == [("Gọi lại cho […]",)]
    admin, code = street.house.signed_in(ADMIN, Door.DESK), street.case(case).code
    assert "Gọi lại cho" in admin.open(f"{PATH}/looks?code={code}").text
    assert "Gọi lại cho" not in admin.open(f"{PATH}/looks?code=1").text
    [row] = csv_rows(admin.browser.get(f"{PATH}/looks?code={code}&export=csv"))
    assert (row[2].replace(" ", ""), row[3]) == (code, "Gọi lại cho […]")


@pytest.mark.slow
def test_letters_and_secrets_leave_nothing_here(street):
    house, photo = street.house, street.photo()
    denounced = street.reported(said="Tôi tố cáo ông Ba.", contact=HOA, photos=(photo,))
    complained, secret = street.reported(said="Khiếu nại, 0987654321"), street.routed(village="Kho")
    move = f"{PATH}/{denounced}/letter?kind=denunciation"
    assert f'href="{move}"' in house.clerk.open(f"{PATH}/{denounced}/screen").text
    house.clerk.open(move)
    assert press(house.clerk, "/letter") == 400
    assert press(house.clerk, "/letter", neutral="Về một cán bộ.") == 303
    house.clerk.open(f"{PATH}/{complained}/screen")
    assert press(house.clerk, "/letter") == 303
    assert act(street, secret, "secret") == 400
    assert act(street, secret, "secret", sure="yes") == 303
    house.work()

    told = [("denunciation", "Về một cán bộ."), ("complaint", "Khiếu nại, […]")]
    assert house.rows(letters, "kind", "summary") == told
    assert house.rows(writers, "protected") == [(True,), (False,)]
    assert house.rows(scans, "letter") == [(1,)]
    assert of(street, denounced, "reason", "remark") == of(street, complained, "reason", "remark")
    assert set(house.rows(reporters, "said", "contact")) == {("", None)}
    assert (house.rows(photos, "id"), set(street.notices(SON))) == ([], {"stop"})
    with house.office.connect() as connection:
        assert photo not in connection.scalars(select(files.c.digest)).all()
        log = str(connection.execute(select(changed_rows)).all())
    assert not any(it in log for it in ("Ổ gà", '"Kho"', "16.41", "Thị Hoa"))
    assert house.clerk.open(f"{PATH}/{denounced}/restore").status_code == 400


@pytest.mark.slow
def test_a_secret_also_leaves_the_petition_that_was_made_of_it(street):
    house = street.house
    for said in ("Kho đạn ở đồi Sim.", "Cầu treo bị mục."):
        assert act(street, street.reported(said=said), "petition", place="Thôn 5") == 303
    with change(house.office, ActingUser("thuky", ""), house.now) as tx:
        lineage.merge(tx, 2, 1)
    assert act(street, 1, "secret", sure="yes") == 303
    house.work()
    assert house.rows(petitions, "state") == [("moved",), ("received",)]
    assert house.rows(petitions, "text")[1] == ("Cầu treo bị mục.",)
    page = house.clerk.open("/office/petitions/1").text
    assert ("đã xóa nội dung" in page, "chuyển sang sổ đơn thư" in page) == (True, False)
    with house.office.connect() as connection:
        assert "Kho đạn" not in str(connection.execute(select(changed_rows)).all())


@pytest.mark.slow
def test_the_centre_steers_a_case(street):
    house, case = street.house, street.routed()
    assert [act(street, case, "remind") for _ in range(2)] == [303, 400]
    act(street, case, "ask", question="Cột số mấy?")
    end_waits(house.office, house.now)
    assert street.mark(case) == "asking"
    end_waits(house.office, house.now + 30 * DAY)
    assert of(street, case, "state") == ("handling",)
    until = street.case(case).due + timedelta(days=9)
    street.do(answers.ask_extension, case, until, "Mưa.")
    act(street, case, "extension", decision="granted", why="Đồng ý.")
    act(street, case, "words", title="Mới", public="no")
    assert of(street, case, "due", "title", "public") == (until, "Mới", False)


@pytest.mark.slow
def test_a_reopened_case_gets_another_person_or_body(street):
    house, case = street.house, street.routed()
    street.answer(case)
    street.do(answers.publish, case)
    street.do(answers.object_to, case, "partly", "Vẫn còn.")
    assert "cần chọn người" in house.clerk.open("/office").text
    with street.change() as tx:
        held = {"rank": "member", "title": "", "first_day": date(2020, 1, 1)}
        tx.insert(post, unit=street.health.unit, person="yt.lan", **held)
    assert [act(street, case, "person", person=it) for it in (SON, "yt.lan")] == [400, 303]
    assert "cần chọn người" not in house.clerk.open("/office").text
    bodies = street.health, street.roads
    assert [act(street, case, "pass", body=it.body, why="Đường.") for it in bodies] == [400, 303]
    with street.change() as tx:
        heir, old = tx.connection.execute(select(unit).order_by(unit.c.id))
        on_unit_merged(tx, old, heir)
    assert of(street, case, "body", "unit") == street.health


@pytest.mark.slow
def test_the_list_agrees_with_the_marks(street):
    house, clerk = street.house, street.house.clerk
    junk, case, answered = street.reported(), street.routed(contact=HOA), street.routed()
    street.answer(answered)
    street.do(answers.publish, answered)
    street.do(dispatch.ask, street.routed(), "Ở đâu?")
    with house.office.connect() as connection:
        for day in (street.today, street.today + timedelta(days=40)):
            found = {
                id: mark
                for mark, holds in marks(day).items()
                for id in connection.scalars(select(cases.c.id).where(holds))
            }
            assert found == {it: mark_of(street.case(it), day) for it in range(1, 5)}
    found = clerk.open(f"{PATH}?q={street.case(case).code}&unit={street.health.unit}").text
    assert [f'href="{PATH}/{it}"' in found for it in (case, answered)] == [True, False]
    clerk.open(PATH)
    press(clerk, "/acts", row=[str(junk), str(case)])
    assert of(street, junk, "reason") + of(street, case, "reason") == ("spam", "")
    press(clerk, "/acts?undo")
    assert street.mark(junk) == "received"
    press(clerk, "/export")
    house.work()
    assert "export?job=" in clerk.open(PATH).text


def test_the_staff_alone_learn_who_reported(street):
    house, clerk, case = street.house, street.house.clerk, street.routed(contact=HOA)
    assert act(street, case, "contact", reason="xem") == 400
    act(street, case, "contact", reason="Gọi lại bà Lê Thị Hoa")
    assert HOA.phone in clerk.page
    assert house.rows(looks, "person", "reason") == [(CLERK, "Gọi lại bà […]")]
    (reader,) = house.committee(SON)
    assert "sâu" in clerk.open(f"{PATH}/{case}").text
    assert "Ổ gà" in reader.open(f"{PATH}/{case}").text
    assert "sâu" not in reader.page


@pytest.mark.slow
def test_settings_switch_reports_on_and_set_deadlines(street):
    house, clerk = street.house, street.house.clerk
    assert "Chưa có xã, phường" in clerk.open(f"{PATH}/settings").text
    assert press(clerk, "/settings", hotline="gọi", screening_hours="0") == 400
    press(clerk, "/settings", takes_reports="yes", hotline="1900 1022", screening_hours="8")
    with house.office.connect() as connection:
        assert switches.read(connection) == switches.Switches(
            takes_reports=True, hotline="19001022", screening_hours=8
        )
    add = f"{PATH}/settings/limit"
    clerk.open(f"{PATH}/settings")
    assert clerk.fill_in(add, days="91").status_code == 400
    assert re.search(r'name="days"[^>]*aria-invalid[^>]*value="91"', clerk.page)
    assert re.search(r'name="screening_hours"[^>]*value="8"', clerk.page)
    for days in ("3", "12"):
        clerk.follow(clerk.fill_in(add, unit=str(street.health.unit), kind="road", days=days))
    assert house.rows(limits, "kind", "days") == [("road", 12)]
    press(clerk, "/limit")
    assert house.rows(limits, "id") == []


@pytest.mark.slow
def test_the_deadline_follows_the_urgent_mark_before_routing(street):
    hole, fire = street.reported(), street.reported(said="Nhà đang cháy")
    usual, urgent = (of(street, it, "first_due", "due") for it in (hole, fire))
    assert max(urgent) < min(usual)
    for mark, dues in (("yes", urgent), ("no", usual)):
        assert act(street, hole, "screen", title="Hố", body="", save="yes", urgent=mark) == 303
        assert of(street, hole, "first_due", "due") == dues
    assert act(street, fire, "merge", code=street.case(hole).code) == 303
    assert of(street, hole, "first_due", "due") == urgent


def test_the_log_of_looks_is_called_empty_only_if_it_is(street):
    case, empty = street.reported(contact=HOA), "Sổ chưa ghi lần xem nào"
    admin = street.house.signed_in(ADMIN, Door.DESK)
    before = admin.open(f"{PATH}/looks").text
    act(street, case, "contact", reason="Gọi lại để hỏi thêm")
    assert 'class="nothing"' not in admin.open(f"{PATH}/looks?from=31/2/2026").text
    assert "Không có lần xem nào khớp" in admin.open(f"{PATH}/looks?code=1").text
    assert (empty in before, empty in admin.open(f"{PATH}/looks").text) == (True, False)
