"""Two people use one browser in turn."""

from pathlib import Path

import pytest
from playwright.async_api import expect

from hub.auth.service import Door
from hub.meeting.people import Role
from office.casework.petitions.tables import petitions
from tests.hub.auth.hall import ADMIN, CLERK, HA, SON
from tests.journeys.shared_pc_helpers import IN_STORAGE, SECRET, new_tab, sign_in
from tests.journeys.user import User
from tests.office.casework.petitions.meetings.planning import TYPING, add_communes, plan
from tests.office.decisions.opinions.decisions.bodies import Bodies, own, said
from tests.support.browsing import faults_on, pictured
from tests.support.pace import PATIENCE_MS

pytestmark = pytest.mark.slow
PICTURES = Path(__file__).resolve().parents[2] / "artefacts/shared-pc"
LETTER = "/office/letters/new"
FIELDS = "main :is(textarea, input[type=text], input:not([type])):visible"
IN_PAGE = """() => document.documentElement.outerHTML
  + [...document.querySelectorAll("input, textarea")].map((it) => it.value)"""


@pytest.fixture
def house(backoffice):
    backoffice.roles[ADMIN] = frozenset({Role.CLERK})
    return backoffice


async def press_sign_out(user: User) -> None:
    if await user.page.locator(".me:not([open])").count():
        await user.page.click(".me summary")
    await user.press("Đăng xuất")


async def test_a_ballot_waits_for_its_member_while_the_chair_is_signed_in(house, user):
    bodies, other = Bodies(house), await new_tab(user)
    path = bodies.sent()
    await sign_in(house, user.page, SON, Door.SEAT)
    await user.page.goto(house.origin + own(path))
    await user.page.check("[value=against]")
    await user.page.fill("[name=remark]", SECRET)

    await sign_in(house, other.page, HA, Door.SEAT)
    await user.sees("trên máy này là Nguyễn Minh Kim Hà")
    assert SECRET not in await user.page.evaluate(IN_PAGE)
    assert await faults_on(user.page) == []
    await pictured(user.page, PICTURES / "covered.png")

    await sign_in(house, other.page, SON, Door.SEAT)
    await user.page.click(".gold")
    await user.sees("Đã ghi nhận phiếu: Không tán thành")
    assert SECRET in said(bodies.phone(SON), own(path))
    assert "Đã ghi nhận phiếu" not in said(bodies.phone(HA), own(path))


async def test_a_tab_that_has_missed_the_change_is_refused_by_the_hub(house, user):
    await user.open(house.clerk, "/office/guests/new")
    await user.page.locator(FIELDS).first.fill(SECRET)
    cookie = house.signed_in(ADMIN, Door.DESK).cookie("nt-desk")
    await user.page.context.add_cookies([{"name": "nt-desk", "value": cookie, "url": house.origin}])
    await user.page.click(".gold")
    await user.sees("trên máy này là Trần Quản Trị")
    assert SECRET not in said(house.clerk, "/office/guests")


async def test_a_form_names_who_holds_the_browsers_other_door(house, user):
    bodies, other = Bodies(house), await new_tab(user)
    path = bodies.sent()
    await sign_in(house, user.page, HA)
    await user.page.goto(house.origin + own(path))
    await user.page.check("[value=against]")
    await user.page.fill("[name=remark]", SECRET)

    await sign_in(house, other.page, SON, Door.SEAT)
    await user.page.click(".gold")
    await user.sees("trên máy này là", within="#not-sent-note")
    await expect(user.page.locator("[name=remark]")).to_have_value(SECRET)
    assert "Đã ghi nhận phiếu" not in said(bodies.phone(SON), own(path))


async def test_back_and_other_tabs_show_the_next_user_nothing(house, user):
    page, reading, typing = user.page, await new_tab(user), await new_tab(user)
    page.on("dialog", lambda dialog: dialog.accept())
    await sign_in(house, page, CLERK)
    await reading.page.goto(f"{house.origin}/office/letters")
    await typing.page.goto(house.origin + LETTER)
    await typing.page.locator("textarea").first.fill(SECRET)
    await page.goto(house.origin + LETTER)
    await page.locator("textarea").first.fill(SECRET)
    await page.goto(f"{house.origin}/office/guests")

    await press_sign_out(user)
    await user.sees("Thẻ khác đang nhập dở: 1", within="dialog")
    await user.press("Ở lại")
    await expect(typing.page.locator("textarea").first).to_have_value(SECRET)
    await press_sign_out(user)
    await user.press("Xóa và đăng xuất")
    for tab in (user, reading, typing):
        await tab.page.wait_for_url("**/sign-in/staff")

    await sign_in(house, page, ADMIN)
    while not page.url.endswith(LETTER):
        await page.go_back()
        assert SECRET not in await page.evaluate(IN_PAGE), page.url
    assert SECRET not in await page.evaluate(IN_STORAGE)


async def type_while_lines_cannot_be_sent(house, user: User) -> None:
    await user.page.route("**/lines", lambda route: route.abort())
    await user.page.goto(house.origin + TYPING)
    await user.sees("Không tới được máy chủ")
    await user.page.fill("#line [name=text]", SECRET)
    await user.page.keyboard.press("Enter")
    await user.page.fill("#line [name=text]", f"Dở dang: {SECRET}")
    assert (await user.page.evaluate(IN_STORAGE)).count(SECRET) == 2
    await user.page.goto(f"{house.origin}/office/guests")
    await user.page.unroute("**/lines")


async def test_unsent_petitions_wait_for_their_typist_or_go_with_her(house, user):
    add_communes(house.office)
    plan(house.clerk)
    await sign_in(house, user.page, CLERK)
    await type_while_lines_cannot_be_sent(house, user)

    await sign_in(house, user.page, ADMIN)
    await user.page.goto(house.origin + TYPING)
    await user.sees("Trang này đã sẵn trên máy")
    assert SECRET not in await user.page.evaluate(IN_PAGE)
    assert house.rows(petitions, "text") == []

    await sign_in(house, user.page, CLERK)
    await user.page.goto(f"{house.origin}/office/guests")
    await press_sign_out(user)
    await user.sees("Mục chỉ có trên máy này: 2", within="dialog")
    assert await faults_on(user.page) == []
    await pictured(user.page, PICTURES / "warning.png")
    await user.follow("Mục chỉ có trên máy này")
    await user.sees("Trang này đã sẵn trên máy")
    await expect(user.page.locator("li.waits")).to_have_count(0, timeout=PATIENCE_MS)
    assert house.rows(petitions, "text") == [(SECRET,)]

    await press_sign_out(user)
    await user.follow("Xóa và đăng xuất")
    left = await user.page.evaluate(IN_STORAGE)
    assert SECRET not in left
    assert "nghitruong.typing" not in left
