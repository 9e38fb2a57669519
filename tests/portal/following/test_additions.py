"""A reporter adds a remark or photo, which the centre screens before anybody else sees it."""

import pytest

from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback import additions, answers, dispatch
from office.casework.feedback.personal_data import erase_reporter
from office.casework.feedback.tables import photos, reporters
from tests.office.casework.feedback.screening.screening_helpers import PATH, act, press
from tests.office.forms import filled
from tests.portal.following.helpers import KEY, every_public_byte, own, send_twice

TO_DO = "có lời bổ sung"


@pytest.mark.slow
@pytest.mark.both_databases
def test_an_addition_reaches_the_lead_only_through_the_centre(public, street):
    case, clerk, lead = street.routed(key=KEY), street.house.clerk, street.official()
    guest, url = own(public, case)
    shot = {"photo": ("a.jpg", picture("road", mended=False).getvalue())}
    send_twice(guest, url, files=shot, act="add", words="ZZ <b>sụt.\r\n\r\nTrần Văn An ngã\0")
    assert guest.text().count("người báo bổ sung") == 1
    assert street.house.rows(photos, "covered") == [(None,)]
    assert b"ZZ" not in every_public_byte(public, case)
    assert "ZZ" not in lead.open(f"/office/cases/{case}").text
    assert lead.open(f"{PATH}/photo/1").status_code == 404

    act(street, case, "remind")  # another step does not bury it
    assert TO_DO in clerk.open("/office").text
    relay = f"{PATH}/{case}/relay"
    assert filled(clerk.open(relay).text, relay)["text"] == "ZZ <b>sụt. […] ngã"
    send_twice(guest, url, act="add", words="Gần cột 4.")
    assert press(clerk, "/relay") == 400  # the clerk has not read the second
    assert act(street, case, "relay") == 303
    assert "ZZ &lt;b&gt;sụt. […] ngã\nGần cột 4." in lead.open(f"/office/cases/{case}").text
    assert TO_DO not in clerk.open("/office").text

    send_twice(guest, url, act="add", words="YY")
    assert filled(clerk.open(relay).text, relay)["text"] == "YY"
    assert press(clerk, "/relay", text="", withhold="yes") == 303
    assert TO_DO not in clerk.open("/office").text
    assert "YY" not in lead.open(f"/office/cases/{case}").text

    street.do(erase_reporter, 1)
    assert (street.house.rows(reporters, "said"), street.house.rows(photos, "id")) == ([("",)], [])


def test_what_cannot_be_added_is_refused_and_its_words_are_kept(public, street):
    case = street.routed(key=KEY)
    guest, url = own(public, case)
    assert guest.browser.post(url, data={"key": "x" * 32, "act": "add", "words": "a"}).is_error
    send_twice(guest, url, 400, act="add", words=" \n")
    send_twice(guest, url, 400, files={"photo": ("a.jpg", b"no picture")}, act="add", words="a")
    send_twice(guest, url, 400, act="add", words="a" * 1001)
    for number in range(additions.MOST_ADDITIONS):
        send_twice(guest, url, act="add", words=f"Lần {number}")
    send_twice(guest, url, 400, act="add", words="Lần cuối")
    assert all(it in guest.page for it in ("tối đa 5 lần", "Lần cuối</textarea>"))
    street.answer(case)
    assert f"{PATH}/{case}/relay" in street.house.clerk.open(f"{PATH}/{case}/review").text
    street.do(answers.publish, case)
    send_twice(guest, url, 400, act="add", words="Muộn")
    assert all(it in guest.text() for it in ("đã kết thúc", "Chưa gửi được: Muộn"))


def test_an_addition_before_screening_can_make_a_report_urgent_and_is_not_lost(street):
    case, clerk = street.reported(said="Dây võng.\nGần chợ."), street.house.clerk
    street.do(additions.add, case, "Dây điện đứt rồi")
    assert street.case(case).urgent
    assert "Người báo bổ sung" in clerk.open(f"{PATH}/{case}/screen").text
    street.do(dispatch.route, case, street.health)
    relay = f"{PATH}/{case}/relay"
    assert filled(clerk.open(relay).text, relay)["text"] == "Dây điện đứt rồi"
