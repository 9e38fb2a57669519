"""A clerk pastes from Word and adds a photo, a colleague approves, and a citizen reads."""

from pathlib import Path

import pytest
from playwright.async_api import expect

from hub.auth.service import Door
from office.public.news.tables import drafts
from tests.hub.auth.hall import CLERK
from tests.office.public.news.editing import WORD, camera_photo, colleague, edit, press, write
from tests.support.browsing import faults_on, pictured
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.asyncio(loop_scope="session"), pytest.mark.slow]
PHONE = {"width": 390, "height": 844}
PASTE = """(element, html) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/html", html);
  clipboardData.setData("text/plain", "text");
  element.dispatchEvent(new ClipboardEvent("paste", {clipboardData, cancelable: true}));
}"""


async def look(user, name):
    await pictured(user.page, Path(f"artefacts/news-{name}.png"), full_page=True)
    assert await faults_on(user.page) == []
    assert await user.page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    assert await user.page.evaluate("window.hacked") is None


def text_box(user):
    return user.page.get_by_role("textbox", name="Nội dung")


async def test_from_word_to_a_phone(backoffice, public, user):
    page, lan = user.page, colleague(backoffice)
    await user.open(backoffice.clerk, "/office/news")
    await user.follow("Viết tin mới")
    await user.fill("Tiêu đề", "Kỳ họp thứ ba")
    await text_box(user).click()
    await text_box(user).evaluate(PASTE, WORD)
    await user.sees("1 ảnh không dán được")
    await user.press("Ảnh")
    await user.upload("Tệp ảnh", "a.jpg", camera_photo(), "image/jpeg")
    await user.fill("Mô tả ảnh", "Hội trường")
    await user.fill("Chú thích", "Phiên khai mạc")
    await look(user, "photo")
    await user.field("Chú thích").press("Enter")
    await expect(text_box(user)).to_be_focused(timeout=PATIENCE_MS)
    await expect(text_box(user).locator("figcaption")).to_be_in_viewport(timeout=PATIENCE_MS)
    await user.press("Đề mục nhỏ")
    await page.keyboard.type("Sau cùng\nHết.")
    await look(user, "editor")
    await user.follow("Lưu và xem trước")
    await user.follow("Gửi duyệt")

    await user.open(lan, "/office/news")
    await look(user, "list")
    await user.follow("Kỳ họp thứ ba")
    await look(user, "preview")
    await user.follow("Duyệt và đăng")

    await page.set_viewport_size(PHONE)
    await user.open(public.guest(), "/news")
    await look(user, "news-phone")
    await user.follow("Kỳ họp thứ ba")
    await look(user, "article-phone")
    for selector, text in {
        "h2": "Kết quả",
        "strong": "thông qua",
        "a[href^='https://quochoi.vn']": "nghị quyết",
        "ol ul": "Nhỏ",
        "p[data-level='2']": "đ) ≤ 3",
        "td[colspan='2']": "Vốn",
        "figcaption": "Phiên khai mạc",
        "h3": "Sau cùng",
    }.items():
        await user.sees(text, within=f"article {selector}")
    assert "zz" not in await page.inner_text("article")
    assert await page.get_by_alt_text("Hội trường").evaluate("it => it.naturalWidth") == 1280

    path = write(lan, "Nội quy", kind="pages")
    press(lan, path, "submit")
    press(backoffice.clerk, path, "approve")
    await user.open(public.guest(), "/pages")
    await look(user, "pages-phone")
    await user.follow("Nội quy")
    await look(user, "page-phone")


@pytest.mark.long
async def test_a_text_outlives_an_expired_sign_in_and_a_conflict(backoffice, user):
    page, lan = user.page, colleague(backoffice)
    path = write(lan)
    await user.open(backoffice.clerk, f"{path}/edit")
    await text_box(user).click()
    await page.keyboard.type(" Của Thu. ")
    await user.press("Liên kết")
    await user.fill("Địa chỉ trang web", "quochoi.vn")
    await user.press("Xong")
    edit(lan, path, body="<h2>Của Lan</h2>")
    await page.context.clear_cookies()
    await text_box(user).evaluate(PASTE, "<b>Dán</b>")
    await user.sees("Chưa gửi được", within="#editor")
    await user.press("Lưu và xem trước")
    await page.locator("[data-held=refused]").wait_for()

    again = backoffice.signed_in(CLERK, Door.DESK).browser.cookies
    await page.context.add_cookies(
        [{"name": name, "value": value, "url": lan.origin} for name, value in again.items()]
    )
    await text_box(user).evaluate(PASTE, "<b>Dán</b>")
    await user.sees("Dán", within=".ProseMirror strong")
    await user.press("Lưu và xem trước")
    await user.sees("Của Lan", within=".both ins h2")
    await user.sees("Của Thu.", within=".ProseMirror")
    await look(user, "conflict")
    await user.follow("Lưu và xem trước")
    ((body,),) = backoffice.rows(drafts, "body")
    assert 'Của Thu. <a href="https://quochoi.vn">quochoi.vn</a><strong>Dán</strong>' in body
