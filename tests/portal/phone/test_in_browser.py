"""A report goes from a phone to its receipt, though the network is lost twice."""

import io
import re
import subprocess
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import expect

from office.casework.feedback import answers, dispatch
from office.casework.feedback.rules import Mark
from office.casework.feedback.tables import cases, photos
from office.kit.files.content import read_stored_file
from tests.office.casework.feedback.street import SCHOOL
from tests.office.kit.helpers import phone_photo
from tests.portal.phone.land import RED, from_camera, rows, settled
from tests.support.pace import PATIENCE, PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]
ROOT = Path(__file__).parents[3]
COVER = (0xD9, 0xCF, 0xBD)
FORM_IS_KEPT = """async () => {
  await navigator.serviceWorker.ready;
  while (!await caches.match("/feedback", {ignoreVary: true}))
    await new Promise(requestAnimationFrame);
}"""


class Line:
    """Stands before the portal, so that it fails for the service worker too."""

    def __init__(self, app) -> None:
        self.app, self.close, self.state = app, app.close, "up"

    async def __call__(self, scope, receive, send) -> None:
        async def lose(_message) -> None:
            pass

        if self.state == "up":
            return await self.app(scope, receive, send)
        if self.state == "deaf":
            await self.app(scope, receive, lose)
        await send({"type": "http.response.start", "status": 502, "headers": []})
        return await send({"type": "http.response.body", "body": b""})


def press(page, name: str) -> None:
    page.get_by_role("link", name=name).or_(page.get_by_role("button", name=name)).click()


def sees(page, words: str) -> None:
    expect(page.locator("main:visible")).to_contain_text(words, timeout=PATIENCE_MS)


def is_about(colour, wanted) -> bool:
    return all(abs(a - b) < 30 for a, b in zip(colour, wanted, strict=True))


@pytest.fixture
def page(chromium, public):
    where = {"latitude": SCHOOL[0], "longitude": SCHOOL[1], "accuracy": 12}
    with chromium.new_context(viewport={"width": 390, "height": 844}, geolocation=where) as phone:
        phone.set_default_timeout(PATIENCE_MS)
        opened = phone.new_page()
        yield opened


def reports_with_a_photo(page) -> None:
    with page.expect_file_chooser() as chooser:
        press(page, "Chụp ảnh")
    chooser.value.set_files({"name": "a.jpg", "mimeType": "image/jpeg", "buffer": from_camera()})
    page.locator("canvas").click()
    sees(page, "Đã che 1 chỗ")
    press(page, "Tiếp: chỗ nào")
    sees(page, "12 m")
    press(page, "Tiếp: việc gì")
    page.get_by_text("Đường, cầu, cống").click()
    press(page, "Gửi phản ánh")


def waits_without_a_network(page, line: Line) -> None:
    line.state = "down"
    page.context.set_offline(True)
    page.reload()
    reports_with_a_photo(page)
    sees(page, "CHƯA được gửi")
    page.reload()
    sees(page, "CHƯA được gửi")
    assert re.match(r"sms:8022\?body=.*16\.41", page.get_attribute("#text", "href"))


def is_small_upright_and_covered(sent: bytes) -> None:
    image = Image.open(io.BytesIO(sent))
    assert len(sent) <= 190_000
    assert b"Galaxy" not in sent
    assert image.height > image.width
    assert is_about(image.getpixel((image.width - 20, 20)), RED)
    assert is_about(image.getpixel((image.width // 2, image.height // 2)), COVER)


def confirms(page, street, case: int) -> None:
    street.do(dispatch.route, case, street.health)
    street.answer(case)
    street.do(answers.publish, case)
    press(page, "Báo thêm")
    sees(page, "Đã trả lời, chờ xác nhận")
    page.click("#mine a")
    press(page, "Đã xong")
    sees(page, "Đã xong, người báo xác nhận")
    assert street.mark(case) == Mark.CONFIRMED


def test_a_report_through_two_losses_makes_one_case(page, public, street):
    settled(street)
    public.switch(text_number="8022")
    line = public.app = Line(public.app)
    page.context.grant_permissions(["geolocation"])
    page.goto(f"{public.origin}/feedback")
    page.evaluate(FORM_IS_KEPT)
    waits_without_a_network(page, line)
    assert not rows(street, cases)
    line.state = "deaf"
    with page.expect_response("**/feedback/new"):
        page.context.set_offline(False)
    sees(page, "CHƯA được gửi")
    assert len(rows(street, cases)) == 1
    line.state = "up"
    sees(page, "Đã nhận phản ánh")
    (case,), (photo,) = rows(street, cases), rows(street, photos)
    assert page.inner_text(".code").replace(" ", "") == case["code"]
    assert case["place"] == "xã Phúc Lĩnh"
    is_small_upright_and_covered(read_stored_file(public.portal.settings, photo["file"]))
    confirms(page, street, case["id"])


def test_the_same_thing_near_by_is_joined(page, public, street):
    case = street.routed()
    page.context.grant_permissions(["geolocation"])
    page.goto(f"{public.origin}/feedback")
    press(page, "Không có ảnh")
    sees(page, "Ổ gà <i>")
    press(page, "Đúng việc này")
    sees(page, "Đã ghi thêm một người")
    assert [(it["id"], it["people"]) for it in rows(street, cases)] == [(case, 2)]


def test_a_phone_is_reminded_of_its_report_and_adds_to_it(page, public, street):
    settled(street)
    page.set_viewport_size({"width": 320, "height": 568})
    page.context.grant_permissions(["geolocation"])
    page.goto(f"{public.origin}/feedback")
    reports_with_a_photo(page)
    press(page, "Báo thêm")
    press(page, "Không có ảnh")
    sees(page, "12 m")
    press(page, "Tiếp: việc gì")
    page.get_by_text("Rác, ô nhiễm").click()
    expect(page.locator("#sent-before-box")).to_be_hidden()
    page.locator("[name=kind][value=road]").check()
    page.click("#sent-before a")
    page.get_by_text("Bổ sung", exact=True).click()
    press(page, "Gửi bổ sung")
    sees(page, "Hãy viết vài chữ")
    page.get_by_label("Nói thêm").fill("Hố to thêm")
    shot = {"name": "b.jpg", "mimeType": "image/jpeg", "buffer": from_camera(400)}
    page.set_input_files("#addition [type=file]", shot)
    page.locator("canvas").click()
    assert page.evaluate("document.documentElement.scrollWidth") == 320
    press(page, "Gửi bổ sung")
    sees(page, "Đã nhận phần bổ sung")
    assert (len(rows(street, cases)), len(rows(street, photos))) == (1, 2)


def test_without_a_position_names_do_and_a_refused_report_is_changed(page, public, street):
    settled(street)
    page.goto(f"{public.origin}/feedback")
    press(page, "Không có ảnh")
    sees(page, "Việc ở xóm nào?")
    press(page, "Tiếp: việc gì")
    sees(page, "Chọn xã, phường hoặc")
    page.select_option("[name=commune]", label="xã Phúc Lĩnh")
    page.get_by_text("Bến Đò").click()
    press(page, "Tiếp: việc gì")
    page.get_by_text("Việc khác").click()
    page.fill("[name=telephone]", "1234567890")
    press(page, "Gửi phản ánh")
    expect(page.locator("#kept-why")).to_contain_text("chưa đúng", timeout=PATIENCE_MS)
    press(page, "Sửa")
    page.fill("[name=telephone]", "")
    press(page, "Gửi phản ánh")
    sees(page, "Đã nhận phản ánh")
    assert [(it["kind"], it["village"]) for it in rows(street, cases)] == [("other", "Bến Đò")]


def test_the_scripts_need_no_syntax_after_es2017():
    def written_for(target: str, script: Path) -> bytes:
        command = [ROOT / "node_modules/.bin/esbuild", script, f"--target={target}"]
        return subprocess.run(command, capture_output=True, check=True, timeout=PATIENCE).stdout

    for script in (ROOT / "portal/phone/static").glob("*.js"):
        if script.name != "importing.js":
            assert written_for("es2017", script) == written_for("esnext", script), script.name


def test_a_heic_that_the_browser_cannot_draw_is_sent(page, public, street):
    settled(street)
    page.context.grant_permissions(["geolocation"])
    page.goto(f"{public.origin}/feedback")
    with page.expect_file_chooser() as chooser:
        press(page, "Chụp ảnh")
    chooser.value.set_files(
        {"name": "a.heic", "mimeType": "image/heic", "buffer": phone_photo("HEIF")}
    )
    expect(page.locator("#no-preview")).to_be_visible(timeout=PATIENCE_MS)
    expect(page.locator("#photo-facts")).to_be_hidden()
    press(page, "Tiếp: chỗ nào")
    sees(page, "12 m")
    press(page, "Tiếp: việc gì")
    page.get_by_text("Đường, cầu, cống").click()
    with page.expect_response(lambda response: response.request.method == "POST"):
        press(page, "Gửi phản ánh")
    assert len(rows(street, photos)) == 1
