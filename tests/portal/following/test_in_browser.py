"""A reporter follows a link, reopens with a photo through a lost network, and a neighbour joins."""

import pytest
from playwright.sync_api import expect

from nghitruong.demo.office.feedback_messages import link_to_judge
from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback import answers
from office.casework.feedback.rules import Mark
from office.casework.feedback.tables import photos
from tests.hub.auth.hall import CLERK
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]


def reopen_through_a_lost_network(page) -> None:
    page.get_by_role("button", name="Chưa xong").click()
    page.get_by_label("Làm xong lại hỏng").check()
    shot = picture("road", mended=False).getvalue()
    page.set_input_files("[type=file]", {"name": "a.jpg", "mimeType": "image/jpeg", "buffer": shot})
    page.locator("canvas").click()
    page.context.set_offline(True)
    page.get_by_role("button", name="Mở lại phản ánh").click()
    expect(page.get_by_role("alert")).to_contain_text("Khi có mạng", timeout=PATIENCE_MS)
    page.context.set_offline(False)
    page.get_by_role("button", name="Mở lại phản ánh").click()
    expect(page.get_by_role("status")).to_contain_text("chưa xong", timeout=PATIENCE_MS)


def join(public, neighbour, url: str) -> None:
    public.rebuilt(portal_plain_reports_hour=0)  # so that only a proof of work gets through
    neighbour.goto(url)
    neighbour.get_by_role("link", name="Tôi cũng gặp").click()
    neighbour.wait_for_load_state()
    neighbour.get_by_role("button", name="Thêm tôi").click()
    expect(neighbour.get_by_text("· 2 người báo")).to_be_visible(timeout=PATIENCE_MS)


def test_from_the_link_to_the_rating(public, street, chromium):
    case = street.routed()
    street.answer(case)
    street.do(answers.publish, case)
    url, key = link_to_judge(street.house.site).split("#k=")
    url, asked = public.origin + url[url.index("/feedback") :], []
    page = chromium.new_page()
    page.on("request", lambda it: asked.append(it.url + str(it.headers)))
    page.goto(f"{url}#k={key}")
    reopen_through_a_lost_network(page)
    assert (page.url, len(street.house.rows(photos, "id"))) == (url, 2)
    join(public, chromium.new_page(), url)
    street.answer(case, CLERK)
    street.do(answers.publish, case)
    page.goto(url)  # the phone has kept the key
    page.get_by_role("button", name="Đã xong").click()
    page.get_by_role("button", name="4").click()
    expect(page.get_by_text("Đã chấm 4")).to_be_visible(timeout=PATIENCE_MS)
    assert street.mark(case) == Mark.CONFIRMED
    assert not any(key in it for it in asked)


def test_in_large_text_on_a_narrow_phone_both_answers_are_whole_and_equal(public, street, chromium):
    case = street.routed(key="k" * 32)
    street.answer(case)
    street.do(answers.publish, case)
    with chromium.new_context(viewport={"width": 320, "height": 568}) as phone:
        phone.set_default_timeout(PATIENCE_MS)
        page = phone.new_page()
        page.goto(f"{public.origin}/choose?large=1&back=/feedback")
        page.goto(f"{public.origin}/feedback/{street.case(case).code}#k={'k' * 32}")
        yes, no = (page.locator(f"[value={it}]").bounding_box() for it in ("confirm", "doubt"))
        assert (yes["width"], yes["height"]) == pytest.approx((no["width"], no["height"]), abs=1)
        assert page.evaluate("document.documentElement.scrollWidth") == 320
