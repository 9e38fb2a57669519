"""Without scripts, a report, a petition and a complaint go from the way in to the answer."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

from office.casework.feedback import answers, dispatch
from office.casework.letters import operations as letters
from office.casework.letters.rules import Act
from office.casework.petitions import store as petitions
from office.casework.petitions.answering import operations as answering
from office.casework.petitions.evaluation.operations import judge
from office.casework.petitions.tables import answers as petition_answers
from office.kit.council.store import save
from tests.portal.contact.citizen import INBOX, PDF, WRITER, took
from tests.portal.phone.land import from_camera, settled
from tests.support.browsing import faults, pictured_now
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240), pytest.mark.usefixtures("citizen")]
PHONE = {"width": 390, "height": 844}
ARTEFACTS = Path(__file__).parents[3] / "artefacts"
ADDRESS = "Số 1 đường Trần Phú"


@pytest.fixture
def office_url():
    return ""


@pytest.fixture
def page(chromium, public):
    with public.street.change() as tx:
        save(tx, address=ADDRESS)
    with chromium.new_context(viewport=PHONE, java_script_enabled=False) as phone:
        phone.set_default_timeout(PATIENCE_MS)
        opened = phone.new_page()
        opened.goto(f"{public.origin}/contact")
        yield opened


def press(page, name: str) -> None:
    main = page.locator("main, .edge")
    with page.expect_navigation():
        main.get_by_role("link", name=name).or_(main.get_by_role("button", name=name)).last.click()


def sees(page, words: str) -> None:
    expect(page.locator("main:visible")).to_contain_text(words, timeout=PATIENCE_MS)


def attach(page, name: str, type: str, content: bytes) -> None:
    page.locator("[type=file]").set_input_files({"name": name, "mimeType": type, "buffer": content})


def code_on(page) -> str:
    return re.search(r"YK[ \d]{16,}", page.inner_text("main"))[0]


def look_up(page, origin: str, code: str) -> None:
    page.goto(f"{origin}/contact")
    press(page, "Tra cứu")
    page.locator("main [name=code]").fill(code)
    with page.expect_navigation():
        page.keyboard.press("Enter")


def test_a_report(page, public, street):
    press(page, "Có chỗ hỏng")
    press(page, "Không có ảnh")
    page.locator("[name=landmark]").fill("Cổng trường")
    page.get_by_text("Đường, cầu, cống").click()
    attach(page, "a.jpg", "image/jpeg", from_camera(400))
    press(page, "Gửi phản ánh")
    street.do(dispatch.route, 1, street.health)
    street.answer(1)
    street.do(answers.publish, 1)
    with page.expect_navigation():
        page.locator("main form button").first.click()
    sees(page, "Đã vá.")
    page.goto(f"{public.origin}/sent")
    sees(page, "Đường, cầu, cống")


def test_a_petition(page, public, street, house):
    press(page, "Tôi đề nghị một việc chung")
    page.get_by_label("Ông/bà đề nghị việc gì?").fill("Trạm y tế thiếu bác sĩ.")
    page.get_by_label("Số điện thoại").fill("12")
    press(page, "Gửi")
    page.get_by_label("Số điện thoại").fill("0987 650 321")
    attach(page, "a.jpg", "image/jpeg", from_camera(400))
    press(page, "Gửi")
    code = code_on(page)

    took(house.clerk, f"{INBOX}/1", "petition")
    with street.change() as tx:
        petitions.amend(tx, 1, state="sent", sent_on=street.today, **street.health._asdict())
        draft = answering.open_draft(tx, petitions.load_petition(tx.connection, 1))
        tx.update(petition_answers, draft, text="Đã bố trí hai bác sĩ.", day=street.today)
        answering.send(tx, petitions.load_petition(tx.connection, 1), draft)
    look_up(page, public.origin, code)
    sees(page, "Hội đồng đang xem xét")
    assert "hai bác sĩ" not in page.content()
    with street.change() as tx:
        judge(tx, 1, street.today, result="resolved", result_due=None, remark="")
    look_up(page, public.origin, code)
    sees(page, "Đã bố trí hai bác sĩ.")
    press(page, "Chữ to")
    expect(page.locator("html")).to_have_class("lg")
    page.get_by_text("Chưa xong?").click()
    pictured_now(page, ARTEFACTS / "contact-answer.png", full_page=True)
    press(page, "Báo là chưa xong")
    sees(page, "KN-0001 chưa xong")
    expect(page.locator("html")).to_have_class("lg")


def test_a_complaint(page, public, street, house):
    press(page, "Tôi bị xử lý sai")
    sees(page, ADDRESS)
    page.get_by_label("gây thiệt hại cho chính tôi").check()
    page.get_by_label("Sự việc thế nào?").fill("Quyết định bồi thường tính thiếu đất.")
    page.get_by_label("Họ và tên").fill(WRITER["name"])
    page.get_by_label("Địa chỉ").fill(WRITER["address"])
    attach(page, "quyet-dinh.pdf", "application/pdf", PDF)
    press(page, "Gửi")
    sees(page, "chưa phải là đơn hợp lệ")
    sees(page, ADDRESS)
    pictured_now(page, ARTEFACTS / "contact-receipt.png", full_page=True)
    code = code_on(page)

    took(house.clerk, f"{INBOX}/1", "letter")
    house.clerk.open("/office/letters/1")
    house.clerk.follow(house.clerk.fill_in("/office/letters/1/signed"))
    with street.change() as tx:
        for act in (Act.TRANSFER, Act.ANSWER, Act.ACCEPT, Act.TELL):
            letters.take(tx, 1, letters.NewStep(act=act, day=street.today, body="Sở Y tế"))
    look_up(page, public.origin, code)
    sees(page, "Đã có kết quả")
    sees(page, "đã ghi nhận chữ ký")


def test_every_page_is_accessible_and_fits_a_phone(chromium, public, citizen, house):
    """Axe is a script, so this phone runs scripts."""
    settled(public.street)
    petition = citizen.send("petition", [("a.pdf", PDF)], text="Cầu nhà ông Trần Văn Bảy yếu.")
    secret = citizen.send("complaint", kind="denunciation", text="Thu tiền sai.", **WRITER)
    letter = citizen.send("complaint", kind="complaint", text="Đo thiếu.", **WRITER)
    took(house.clerk, letter, "letter")
    urls = [f"{public.origin}/contact{path}" for path in ("", "/petition", "/complaint", "/other")]
    urls += [house.origin + path for path in (INBOX, petition, secret, letter, "/office/letters/1")]
    urls.append(f"{house.origin}/office/lost-codes")
    with chromium.new_context(viewport=PHONE) as phone:
        cookies = house.clerk.browser.cookies.items()
        phone.add_cookies([{"name": k, "value": v, "url": house.origin} for k, v in cookies])
        page = phone.new_page()
        for number, url in enumerate(urls):
            assert page.goto(url, timeout=PATIENCE_MS).ok
            pictured_now(page, ARTEFACTS / f"contact-{number}.png", full_page=True)
            assert faults(page) == [], url
            assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"], url


def test_a_form_whose_receipt_never_came_is_listed_unless_confidential(chromium, public):
    def lose_receipt(route):
        sent = route.request
        if sent.method != "POST":
            route.continue_()
            return
        headers = {"content-type": sent.headers["content-type"]}
        answer = public.guest().browser.post(
            sent.url, content=sent.post_data_buffer, headers=headers
        )
        route.fulfill(content_type="text/html", body=f"<main>lost {answer.status_code}</main>")

    with chromium.new_context(viewport=PHONE, service_workers="block") as phone:
        phone.set_default_timeout(PATIENCE_MS)
        page = phone.new_page()
        page.route(f"{public.origin}/contact/*", lose_receipt)
        page.goto(f"{public.origin}/contact/complaint")
        page.check("[value=denunciation]")
        for name, value in (WRITER | {"text": "Thu tiền sai."}).items():
            page.fill(f"main [name={name}]", value)
        page.click("main button.gold")
        sees(page, "lost 200")
        assert phone.cookies() == []

        page.goto(f"{public.origin}/contact/petition")
        page.fill("[name=text]", "Đề nghị sửa cầu.")
        page.click("main button.gold")
        sees(page, "lost 200")
        page.goto(f"{public.origin}/sent")
        sees(page, "YK")
        assert [cookie["name"] for cookie in phone.cookies()] == ["nt-sent-s2"]


def test_the_file_key_speaks_the_pages_language_and_names_what_is_chosen(chromium, public):
    with chromium.new_page(viewport=PHONE) as page:
        page.goto(f"{public.origin}/contact/petition")
        expect(page.get_by_text("Chọn ảnh hoặc tệp")).to_be_visible()
        assert page.locator("[type=file]").bounding_box()["width"] <= 1
        for name in ("nhầm.pdf", "đơn <b>.pdf"):
            file = {"name": name, "mimeType": "application/pdf", "buffer": b"%PDF"}
            page.locator("[type=file]").set_input_files(file)
            expect(page.locator("[data-chosen]")).to_have_text(name)
        assert not faults(page)
