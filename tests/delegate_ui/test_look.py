"""The tablet fits every size, both languages and themes, and axe finds nothing grave."""

import pytest
from msgspec.structs import replace

from hub.addresses import lan_addresses
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import RequestKind
from hub.meeting.sitting.sittings import SuspendSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from tests.delegate_ui.conftest import (
    Hall,
    Tablet,
)
from tests.delegate_ui.look_helpers import (
    SIZES,
    TALKING,
    VOTING,
    dressed,
    looked_over,
)
from tests.delegate_ui.sitting import HA, SECRETARY, SITTING, SON, YEN, council
from tests.support.browsing import grave, looks
from tests.support.machine import needs

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


LOOKS = looks(
    ("landscape", "light", "vi"),
    ("phone", "dark", "en"),
    seldom=[
        ("portrait", "dark", "vi"),
        ("landscape", "dark", "en"),
        ("portrait", "light", "en"),
        ("phone", "light", "vi"),
    ],
)


@pytest.mark.parametrize(("size", "theme", "language"), LOOKS)
async def test_the_sitting_fits_every_tablet(
    hall: Hall, size: str, theme: str, language: str
) -> None:
    await hall.open(*TALKING, demonstration=True)
    look = f"{size}-{theme}-{language}"
    tablet = await dressed(hall, size, theme, language)
    await hall.ask(GiveFloorTo(person=SON, kind=RequestKind.DISCUSSION))
    await hall.ask(AskFor(person=YEN), SECRETARY)
    await tablet.page.locator(".ps").first.wait_for()
    await looked_over(tablet, f"agenda-{look}")
    await hall.ask(AskFor(person=HA), SECRETARY)
    await tablet.page.locator(".ps.me").wait_for()
    await looked_over(tablet, f"queue-{look}")
    await hall.ask(GiveFloorTo(person=HA, kind=RequestKind.DISCUSSION))
    await tablet.page.locator(".sp.me").wait_for()
    await looked_over(tablet, f"speaking-{look}")
    await hall.ask(SuspendSitting(sitting=SITTING))
    await tablet.page.locator(".arches").wait_for()
    await looked_over(tablet, f"break-{look}")


@pytest.mark.parametrize(("size", "theme", "language"), LOOKS)
async def test_the_vote_fits_every_tablet(hall: Hall, size: str, theme: str, language: str) -> None:
    await hall.open(*VOTING, demonstration=True)
    look = f"{size}-{theme}-{language}"
    tablet = await dressed(hall, size, theme, language)
    vote = await hall.vote(seconds=600)
    await tablet.page.locator(".cover .bs.none").wait_for()
    await looked_over(tablet, f"vote-{look}")
    await equal_choices(tablet, size)
    await tablet.choice("for").click()
    await tablet.page.locator(".cover .bs.recorded").wait_for()
    await looked_over(tablet, f"vote-recorded-{look}")
    hall.wire.cut()
    await tablet.page.locator(".cover .away").wait_for()
    await tablet.choice("against").click()
    await tablet.page.locator(".cover .bs.unrecorded").wait_for()
    await looked_over(tablet, f"vote-offline-{look}")
    await equal_choices(tablet, size)
    hall.wire.mend()
    await tablet.page.locator(".cover .bs.changed").wait_for()
    await hall.ask(CloseVote(vote=vote))
    await hall.ask(DeclareResult(vote=vote))
    await tablet.page.locator(".vd").wait_for()
    await looked_over(tablet, f"result-{look}")


async def equal_choices(tablet: Tablet, size: str) -> None:
    """Find the three choices of one size, high enough, and wholly on the screen."""
    boxes = [await one.bounding_box() for one in await tablet.page.locator(".ch").all()]
    widths, heights = zip(*((box["width"], box["height"]) for box in boxes if box), strict=True)
    # Chromium lays out in 64ths of a pixel.
    assert max(widths) - min(widths) <= 1 / 32
    assert max(heights) - min(heights) <= 1 / 32
    assert min(heights) >= (150 if size == "phone" else 240)
    edge = await tablet.page.locator(".cover .edge").bounding_box()
    assert edge is not None
    assert all(box is not None and box["y"] + box["height"] <= edge["y"] for box in boxes)
    assert edge["y"] + edge["height"] == pytest.approx(SIZES[size][1], abs=1)


@pytest.mark.parametrize("sizes", [("phone",), pytest.param(tuple(SIZES), marks=pytest.mark.soak)])
@pytest.mark.parametrize("view", ["Sơ đồ chỗ ngồi", "Cài đặt máy này", "Báo về sớm", "write"])
async def test_what_stands_behind_the_list_is_accessible(
    hall: Hall, view: str, sizes: tuple[str, ...]
) -> None:
    await hall.open(*TALKING)
    for size in sizes:
        tablet = await dressed(hall, size, "light", "vi")
        if view == "write":
            await tablet.key("Gửi ý kiến bằng văn bản").click()
        else:
            await tablet.other(view)
        await tablet.page.locator(".view").wait_for()
        await looked_over(tablet, f"view-{view.split()[0]}-{size}")


async def test_language_and_look_are_chosen_on_the_tablet_and_kept(hall: Hall) -> None:
    await hall.open(*TALKING)
    tablet = await hall.tablet()
    await tablet.other("Cài đặt máy này")
    await tablet.key("English").click()
    await tablet.key("Dark").click()
    await tablet.key("Off").click()
    await tablet.page.reload()
    await tablet.gold.get_by_text("Ask to speak").wait_for()
    root = tablet.page.locator("html")
    assert await root.get_attribute("lang") == "en"
    assert await root.get_attribute("data-theme") == "dark"
    assert await tablet.page.evaluate("localStorage.getItem('nghitruong.sound')") == "off"


@needs("address")
async def test_a_vote_needs_no_secure_context(hall: Hall) -> None:
    own = lan_addresses()[0]
    await hall.open(*VOTING, host=own)
    await hall.vote()
    tablet = await hall.tablet()
    assert await tablet.page.evaluate("isSecureContext") is False
    await tablet.choice("for").click()
    await tablet.mine("Đã ghi nhận lúc")


async def test_the_menu_says_what_the_header_has_no_room_for(hall: Hall) -> None:
    plan, title = council(), "Nhân sự, biểu quyết thông qua nghị quyết và bế mạc"
    sittings = tuple(replace(one, title=title) for one in plan.sittings)
    await hall.open(*TALKING, plan=replace(plan, sittings=sittings))
    page = (await hall.tablet()).page
    facts = ("Tổ đại biểu số 7", "Có mặt từ", title, "Đã kết nối")
    await page.locator(".top", has_text="Nguyễn Minh Kim Hà").wait_for()
    header = await page.locator(".top").inner_text()
    assert not [fact for fact in facts if fact in header]
    assert await page.locator(".top a").count() == 0  # this hub has no start page of a demo
    await page.locator(".top .menu > button").click()
    note = await page.locator(".menu-note").inner_text()
    assert all(fact in note for fact in facts), note
    assert await grave(page) == []


@pytest.mark.long
async def test_the_result_of_another_items_vote_stands_until_the_next_item(hall: Hall) -> None:
    await hall.open(*TALKING)
    page, vote = (await hall.tablet()).page, await hall.vote()
    await hall.ask(CloseVote(vote=vote))
    await hall.ask(DeclareResult(vote=vote))
    result = page.locator(".now.votes").get_by_text("Không thông qua").first
    await result.wait_for()
    await hall.ask(StartItem(item="29"))
    await page.locator(".now.going").wait_for()
