"""The plain form, what the script sends, and the weight of each page."""

import html
import re

import pytest

from office.casework.feedback import dispatch, identity, store
from office.casework.feedback.rules import Reason
from office.casework.feedback.tables import cases, photos, reporters
from tests.office.casework.feedback.street import SCHOOL
from tests.portal.phone.land import from_camera, rows, settled

NEW, KEY = "/feedback/new", "k" * 32
HERE = {"lat": SCHOOL[0], "lon": SCHOOL[1]}


def weight(browser, page, *more: str) -> int:
    """Bytes on the line, for a phone that has nothing yet."""
    named = re.findall(r'"(/static/[^"]+)"', page.text)
    files = [browser.get(it).raise_for_status() for it in {*named, *more}]
    return sum(it.num_bytes_downloaded for it in (page, *files))


@pytest.mark.both_databases
def test_the_plain_form_keeps_what_was_typed_and_makes_one_case(public, street):
    home, browser = settled(street), public.guest().browser
    start, first = browser.get("/feedback"), browser.get(NEW)
    assert 'name="key"' not in start.text + first.text
    assert "xã Ưu Lộc" in first.text
    form = browser.get(f"{NEW}?commune={home}")
    key = re.findall(r'name="key" value="(\w+)"', form.text)[0]
    assert key not in browser.get(f"{NEW}?commune={home}").text
    typed = {"key": key, "commune": home, "village": "Bến Đò", "kind": "road", "said": "Hố <b>"}
    files = {"photo": ("a.jpg", from_camera(80))}
    refused = browser.post(NEW, data=typed | {"telephone": "12"}, files=files)
    assert refused.status_code == 400
    for kept in (key, "Hố &lt;b&gt;", '"Bến Đò" checked', "chưa đúng", "Cần chọn lại ảnh"):
        assert kept in refused.text
    typed["telephone"] = "0912 345 678"
    receipt, again = (browser.post(NEW, data=typed, files=files) for _ in range(2))
    (case,), (reporter,) = rows(street, cases), rows(street, reporters)
    assert (case["place"], case["village"]) == ("xã Phúc Lĩnh", "Bến Đò")
    assert identity.unseal_contact(street.seal, reporter["contact"]).phone == "0912345678"
    assert len(rows(street, photos)) == 1
    assert all(f"/feedback/{case['code']}#k={key}" in it.text for it in (receipt, again))
    assert ["từ lần gửi trước" in it.text for it in (receipt, again)] == [False, True]
    assert key not in re.findall(r'href="sms:[^"]+', receipt.text)[0]
    assert all(weight(browser, it) < 30_000 for it in (start, first, form, receipt))


def test_the_script_reports_by_position_and_joins_what_is_public_and_open(public, street):
    home, browser = settled(street), public.guest().browser
    assert browser.get("/feedback/places/at", params=HERE).json() == {"commune": home}
    assert browser.get("/feedback/places/at?lat=nan&lon=1").json() == {"commune": None}
    assert browser.get(f"/feedback/places/{home}").json() == ["Bến Đò", "Đông Yên"]

    def send(key=KEY, **fields):
        data = {"key": key, "proof": public.proof(key), "kind": "waste", **HERE} | fields
        return browser.post(NEW, data=data, headers={"accept": "application/json"}).json()

    assert send(lat="", commune="99")["reason"] == "phone.need_place"
    assert send(kind="x")["reason"] == "phone.need_kind"
    assert send(said="a" * 2001)["reason"] == "phone.too_long"
    mine = send(village="nhà ông Ba", said="a\r\n" * 1000)
    assert mine["title"] == "Rác, ô nhiễm · xã Phúc Lĩnh"
    assert send("n" * 32, same=mine["code"])["reason"] == "phone.over"
    code = street.case(other := street.routed()).code
    joined = send("j" * 32, same=code)
    assert (joined["code"], street.case(other).people) == (code, 2)
    assert html.escape("Ổ gà <i>") in joined["html"]
    street.do(dispatch.reject, other, Reason.SPAM, "Tin rác")
    street.do(store.amend, other, public=True)
    assert send("n" * 32, same=code)["reason"] == "phone.over"
    assert send("j" * 32, same=code)["code"] == code


def test_switched_off_it_offers_the_hotline_and_no_form(public):
    public.switch(takes_reports=False)
    browser = public.guest().browser
    page = browser.get("/feedback").text
    assert "tel:1022" in page.partition("</main>")[0]
    assert f'href="{NEW}"' not in page
    assert browser.get(NEW, follow_redirects=False).headers["location"] == "/feedback"
