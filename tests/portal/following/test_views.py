"""What a code opens, and what the key adds."""

import re
import secrets
from datetime import timedelta
from functools import partial

import pytest

from hub.auth.service import MINUTE
from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback import answers, dispatch, store
from office.casework.feedback.identity import Contact
from office.casework.feedback.links import link_url
from office.casework.feedback.previews import preview_url
from office.casework.feedback.rules import Mark, Reason, with_check_digit
from office.casework.feedback.tables import photos, steps
from tests.hub.auth.hall import CLERK, SON
from tests.hub.web.guests import forms_of
from tests.portal.following.helpers import AROUND, KEY, every_public_byte, own, send_twice, url_of

PASSED = [b"YYvillage", b"YYtitle", "Sở Y tế".encode(), "Đã vá".encode()]
PRIVATE = {
    "said": "ZZsaid",
    "landmark": "ZZlandmark",
    "contact": Contact(name="ZZname", phone="0912345678", email="ZZ@example.test"),
}


def planted_in_public(public, case: int) -> list[bytes]:
    planted = [
        b"ZZ",
        b"0912345678",
        KEY.encode(),
        f"{SON}<".encode(),
        f"{CLERK}<".encode(),
        *PASSED,
    ]
    planted += [picture("road", mended=it).getvalue() for it in (False, True)]
    everything = every_public_byte(public, case)
    return [it for it in planted if it in everything]


def handle_with_private_words(street, case: int) -> None:
    street.do(store.amend, case, title="YYtitle")
    street.do(dispatch.route, case, street.roads, person="ZZofficial")
    street.do(dispatch.pass_on, case, street.health, "ZZwhy")
    street.do(dispatch.ask, case, "ZZquestion")
    street.do(dispatch.resume, case, "ZZreply")
    street.do(answers.ask_extension, case, street.today + timedelta(days=60), "ZZrain")
    street.do(answers.decide_extension, case, granted=True, why="ZZgranted")
    street.answer(case, team="ZZreturned")
    street.do(answers.send_back, case, "ZZback")
    street.answer(case)


@pytest.mark.slow
def test_no_public_byte_holds_a_private_word_or_an_uncovered_photo(public, street):
    """`ZZ` is never public, `YY` only while the case is."""
    bare, covered = street.photo(), picture("road", mended=True).getvalue()
    case = street.reported(key=KEY, village="YYvillage", photos=(bare,), **PRIVATE)
    shown, passed = partial(planted_in_public, public, case), [*PASSED, covered]
    assert shown() == []
    handle_with_private_words(street, case)
    street.do(store.amend, case, public=True)
    assert shown() == passed[:3]  # the answer is not checked yet
    street.do(store.amend, case, public=False)
    street.do(answers.publish, case)
    assert shown() == []
    guest, _ = own(public, case)
    assert all(it in guest.text() for it in ("Đã vá", "ZZquestion", "ZZrain", "chuyển sang Sở Y"))
    assert guest.answer.headers["cache-control"] == "no-store"
    assert guest.open(re.search('<img[^>]+src="([^"]+)', guest.page)[1]).content == covered
    street.do(answers.object_to, case, "partly", "ZZobjection")
    street.do(store.amend, case, public=True)
    assert shown() == passed
    street.do(dispatch.reject, case, Reason.DENUNCIATION, "ZZwhere")
    assert shown() == []
    assert "Lý do: Tố cáo ZZwhere" in own(public, case)[0].text()


def test_a_new_report_says_when_it_is_read_until_that_time_has_passed(public, street):
    case = street.reported(key=KEY)
    assert re.search(r"giao người làm trước \d\d:\d\d, ", own(public, case)[0].text())
    street.pass_days(20)
    assert "giao người làm trước" not in own(public, case)[0].text()


def test_a_reply_starts_the_clock_again(public, street):
    case = street.routed(key=KEY)
    street.do(dispatch.ask, case, "Cột số <b>mấy?")
    guest, url = own(public, case)
    assert re.search(r"Đồng hồ dừng.* Hết .*\d+ chưa có trả lời", guest.text())
    assert "Cột số &lt;b&gt;mấy?" in guest.page
    send_twice(guest, url, 400, act="reply", words=" ")
    send_twice(guest, url, act="reply", words="Số 4")
    assert street.house.rows(steps, "step")[2:] == [("asked",), ("resumed",)]
    send_twice(guest, url, 400, act="reply", words="Nhầm, số 5")
    assert "Chưa gửi được: Nhầm, số 5" in guest.text()


@pytest.mark.slow
def test_a_reporter_reopens_once_and_rates_once_though_each_form_is_sent_twice(public, street):
    case = street.routed(key=KEY)
    street.pass_days(40)
    street.answer(case)
    street.do(answers.publish, case)
    guest, url = own(public, case)
    twice = partial(send_twice, guest, url)
    twice(400, act="rate", rating="5")
    assert re.search(r"trễ \d+ ngày Hạn gốc .* Đã xong Chưa xong", guest.text())
    assert "Mở lại thì sao?" in guest.send(url, act="doubt").text
    twice(400, act="object", words="Còn hố")
    assert "Còn hố</textarea>" in guest.page
    photo = {"photo": ("a.jpg", picture("road", mended=False).getvalue())}
    twice(files=photo, act="object", ground="partly", round="1")
    assert street.house.rows(photos, "answer", "covered")[1:] == [(None, None)]
    street.answer(case, CLERK)
    street.do(answers.publish, case)
    twice(400, act="confirm", round="1")
    twice(act="object", ground="again", round="1")
    assert street.mark(case) == Mark.WAITING
    twice(act="object", ground="again", round="2")
    twice(act="rate", rating="2")
    twice(act="rate", rating="5")
    assert (street.mark(case), street.case(case).rating) == (Mark.DISPUTED, 2)


def test_only_the_first_reporter_decides_and_a_pasted_link_is_enough(public, street):
    case, _ = street.routed(), street.routed(key=KEY)
    guest, url = public.guest(), url_of(street, case)
    guest.open(f"{url}/join")
    joined = forms_of(guest.page)[f"{url}/join"]
    assert guest.send(f"{url}/join", contact="09 12").status_code == 400
    guest.send(f"{url}/join", contact="Lan@example.test")
    guest.browser.post(f"{url}/join", data=joined)
    assert street.case(case).people == 2
    street.answer(case)
    street.do(answers.publish, case)
    for key in (joined["key"], KEY, "", "é", street.case(case).code):
        assert guest.browser.post(url, data={"key": key, "act": "confirm"}).status_code == 400
    with street.house.office.connect() as connection:
        first = store.get_reporter(connection, 1)
    link = link_url(public.portal.settings, street.case(case).code, first)
    guest.open("/feedback/look-up")
    guest.send("/feedback/look-up", code=f" {link}.")
    key = forms_of(guest.page)[url]["key"]
    assert guest.send(url, act="confirm").status_code == 200
    assert guest.browser.post(url, data={"key": key, "act": "confirm"}).status_code == 200
    assert street.mark(case) == Mark.CONFIRMED


@pytest.mark.both_databases
def test_look_up_near_by_merged_and_preview(public, street):
    late, guest = street.routed(), public.guest()
    street.pass_days(25)
    case, twin = street.routed(at=(16.4105, 107.3)), street.reported(key=secrets.token_hex(16))
    street.do(dispatch.merge, twin, case)
    url = url_of(street, case)
    assert guest.open(f"{url[:12]}-{url[12:]}").headers["location"] == url
    assert guest.open(f"/feedback/{with_check_digit('000001')}").status_code == 404
    assert "Chưa có phản ánh nào" in guest.text()
    assert f'href="{url}"' in guest.open(url_of(street, twin)).text
    near = guest.open(f"/feedback/nearby.json?{AROUND}").json()
    assert [(it["metres"], it["people"]) for it in near] == [(0, 2), (0, 1)]  # both in one cell
    street.do(store.amend, late, due=street.today - timedelta(days=2))
    guest.open(f"/feedback/nearby?{AROUND}&only=late")
    assert re.search("2 việc trong 30 ngày. 1 đang làm , 1 quá hạn.*Quá hạn 2 ngày", guest.text())
    assert url not in guest.page
    assert re.search('data-brief="[^"]*2 việc trong 30 ngày."', guest.page)
    assert "Xem ở chỗ nào?" in guest.open("/feedback/nearby?lat=nan&commune=x").text
    street.answer(case, declines=True)
    preview = preview_url(public.portal.settings, case, street.house.now)
    assert "Sở Y tế trả lời: không làm" in guest.open(preview).text
    assert guest.open(re.search('<img[^>]+src="([^"]+)', guest.page)[1]).status_code == 200
    assert guest.open(preview.replace(f"preview/{case}", f"preview/{late}")).status_code == 400
    street.house.now += 31 * MINUTE
    assert guest.open(preview).status_code == 400
