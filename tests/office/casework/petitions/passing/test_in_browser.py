"""Two clerks take a petition from a commune to its province and back, in a browser."""

from contextlib import contextmanager

import pytest
from playwright.sync_api import expect

from hub.auth.service import Door
from office.casework.petitions.store import PATH
from office.oversight.centre.sharing.views import PATH as SHARING
from tests.hub.auth.hall import ADMIN, CLERK
from tests.hub.web.in_browser_helpers import SIZES
from tests.office.casework.petitions.sending.desk import HEALTH
from tests.office.in_browser_helpers import look_at
from tests.office.kit.register.in_browser_helpers import press
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import rounds
from tests.office.papers.exchange.province import PROVINCE, ROAD, TAN_PHU, province
from tests.support.pace import PATIENCE_MS

__all__ = ["province"]
pytestmark = [pytest.mark.slow, pytest.mark.timeout(300), on_sqlite]
ANSWER = "Đoạn đường đã có trong kế hoạch bảo trì, vá xong trước ngày 30/6."


@contextmanager
def browsing(chromium, council, person: str, size: str):
    """Each has its own context, because cookies do not tell ports apart."""
    viewport = dict(zip(("width", "height"), SIZES[size], strict=True))
    cookies = council.signed_in(person, Door.DESK).browser.cookies
    with chromium.new_context(base_url=council.origin, viewport=viewport) as context:
        context.set_default_timeout(PATIENCE_MS)
        context.add_cookies(
            [{"name": it, "value": cookies[it], "url": council.origin} for it in cookies]
        )
        yield context.new_page()


def passes_up(page, commune) -> None:
    page.goto(f"{PATH}/{commune.add_petition(f'{ROAD} Gọi 0912 345 678.')}")
    look_at(page, "levels-offer")
    press(page, "[href$=pass-up]")
    expect(page.locator("#personal-data")).to_contain_text("0912 345 678")
    look_at(page, "levels-pass-up")
    page.fill("[name=text]", ROAD)
    press(page, ".gold")
    expect(page.locator("#passing")).to_contain_text("Chờ gửi")


def answers(page, upper) -> None:
    page.goto(f"{PATH}/1")
    expect(page.locator(".said")).to_have_text(ROAD)
    expect(page.locator("#passing")).to_contain_text(TAN_PHU.name)
    look_at(page, "levels-arrived")
    upper.desk.amend(1, state="classified", level="province", body=HEALTH)
    upper.desk.send(1)
    page.goto(f"{PATH}/1/answer")
    page.fill("[name=text]", ANSWER)
    page.fill("[name=day]", f"{upper.desk.today:%d/%m/%Y}")
    page.check("[name=claim][value=explained]")
    press(page, ".gold")
    evaluates(page)


def evaluates(page) -> None:
    page.goto(f"{PATH}/1/evaluate")
    page.check("[name=result][value=explained]")
    press(page, ".gold")


def test_a_petition_goes_up_and_its_answer_comes_back(chromium, province):
    upper, commune = province.open(PROVINCE), province.open(TAN_PHU)
    with (
        browsing(chromium, commune, CLERK, "desktop") as below,
        browsing(chromium, upper, CLERK, "desktop") as above,
    ):
        passes_up(below, commune)
        rounds(commune, upper, commune)
        below.reload()
        expect(below.locator("#passing")).to_contain_text("Cấp tỉnh đã nhận")
        answers(above, upper)
        rounds(upper, commune)
        below.goto("/office/notices")
        press(below, "a:has-text('đã trả lời kiến nghị KN-0001')")
        expect(below.locator(".answer")).to_contain_text(ANSWER)
        look_at(below, "levels-answered")
        evaluates(below)
        assert commune.desk.read(1, "state", "result") == ("evaluated", "explained")


def test_shared_totals_reach_the_command_centre(chromium, province):
    upper, commune = province.open(PROVINCE), province.open(TAN_PHU)
    commune.add_petition()
    with browsing(chromium, commune, ADMIN, "phone") as page:
        page.goto(SHARING)
        page.check("[value=petitions]")
        page.check("[value=overdue]")
        press(page, ".gold")
        look_at(page, "levels-sharing")
    rounds(commune, upper)
    with browsing(chromium, upper, CLERK, "desktop") as page:
        page.goto("/office/centre")
        cells = page.locator("#communes tr:has-text('Tân Phú') td")
        expect(cells).to_contain_text(["Không chia sẻ", "Không chia sẻ", "1", "0"])
        look_at(page, "levels-communes")
