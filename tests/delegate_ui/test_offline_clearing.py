"""Each way in which copies of documents leave a tablet."""

import asyncio
from pathlib import Path

import pytest

from hub.auth import accounts, sessions
from hub.auth.audit import ActingUser
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from tests.delegate_ui.conftest import Hall, Tablet
from tests.delegate_ui.keeping import (
    counts,
    keeps_all,
    reloaded_without_hub,
    stores,
    switched_on,
)
from tests.delegate_ui.reading import at_page, paperless, reads, row
from tests.delegate_ui.sitting import HA, SITTING, SON
from tests.support.browsing import CHROMIUM, ROOT, WHOLE
from tests.support.days import day_ahead
from tests.support.machine import require

pytestmark = [pytest.mark.long, pytest.mark.timeout(180)]

CLERKS = ActingUser("VP1", "")
NOTHING = "Máy này không giữ tài liệu nào"


async def test_what_is_kept_for_the_session_goes_when_it_closes(hall: Hall) -> None:
    async with paperless(hall) as papers:
        papers.keep(1, "session")
        tablet = await hall.tablet()
        await keeps_all(tablet)
        await hall.ask(CloseSitting(sitting=SITTING))
        await hall.ask(CloseSession())
        await stores(tablet, {2, 3})


async def test_withdrawal_the_issuers_rule_and_a_closed_sitting_delete_copies(hall: Hall) -> None:
    async with paperless(hall) as papers:
        extra = await asyncio.to_thread(papers.add)
        tablet = await hall.tablet()
        await keeps_all(tablet, 4)
        papers.withdraw(extra)
        papers.keep(2, "never")
        await counts(tablet, "3 tài liệu, 2 tài liệu đọc được khi mất mạng")
        await stores(tablet, {1, 3})
        await tablet.key("Tài liệu").click()
        await row(tablet, "Chỉ đọc khi có mạng").click()
        await at_page(tablet, 1)
        await hall.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="Nội dung mật"))
        await stores(tablet, {3})
        await reloaded_without_hub(hall, tablet)
        await row(tablet, "Mức thu học phí").wait_for()
        assert await tablet.page.locator(".rd-rows button").count() == 1
        await tablet.page.goto(f"{hall.wire.url}/tablet?version=1")
        await tablet.page.get_by_text("Tài liệu này không có").wait_for()


async def signs_in(hall: Hall, tablet: Tablet, person: str) -> None:
    doors, page = hall.hub.doors, tablet.page
    pin = accounts.new_pin(doors, person, CLERKS, hall.hub.clock.now())
    await page.goto(f"{hall.wire.url}/sign-in")
    for name, typed in (("number", accounts.find(doors, person).number), ("pin", pin)):
        await page.locator(f"input[name={name}]").fill(str(typed))
        await page.keyboard.press("Enter")
    await page.wait_for_url("**/tablet")


async def test_signing_out_revoking_and_another_person_clear_the_tablet(hall: Hall) -> None:
    async with paperless(hall) as papers:
        private = await asyncio.to_thread(papers.add, to=[HA])
        tablet = await hall.tablet()
        page = tablet.page
        await keeps_all(tablet, 4)
        await stores(tablet, {1, 2, 3, private})
        await signs_in(hall, tablet, SON)
        await keeps_all(tablet)
        await stores(tablet, {1, 2, 3})
        await page.goto(f"{hall.wire.url}/account")
        await tablet.key("Đăng xuất").last.click()
        await page.wait_for_url("**/sign-in")
        await stores(tablet, None)
        await signs_in(hall, tablet, HA)
        await keeps_all(tablet, 4)
        sessions.revoke_person(hall.hub.doors, HA, CLERKS, hall.hub.clock.now())
        await stores(tablet, None)
        await reloaded_without_hub(hall, tablet)
        await page.get_by_text(NOTHING).wait_for()


async def test_a_tablet_revoked_while_away_is_cleared_at_its_next_contact(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await keeps_all(tablet)
        await reloaded_without_hub(hall, tablet)
        await reads(tablet)
        sessions.revoke_person(hall.hub.doors, HA, CLERKS, hall.hub.clock.now())
        await asyncio.to_thread(hall.hub.start)
        await tablet.page.wait_for_url("**/sign-in")
        await stores(tablet, None)


async def test_a_sign_in_that_runs_out_locks_the_copies_and_the_next_needs_no_fetching(
    hall: Hall,
) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await signs_in(hall, tablet, HA)
        await keeps_all(tablet)
        await tablet.page.context.clear_cookies(name="nt-seat")
        await tablet.page.reload()
        hall.wire.cut()
        await tablet.page.goto(f"{hall.wire.url}/tablet")
        await tablet.page.get_by_text(NOTHING).wait_for()
        await tablet.page.goto("about:blank")
        hall.wire.mend()
        asked: list[str] = []
        tablet.page.on("request", lambda request: asked.append(request.url))
        await signs_in(hall, tablet, HA)
        await keeps_all(tablet)
        assert [url for url in asked if "/packs/" in url] == []


def on_day(folder: Path, day: str) -> Path:
    """Return a Chromium whose clock shows another day."""
    require("cc")
    script = folder / f"chromium-{day}"
    command = f"{ROOT}/scripts/on-day '{day} 12:00' {CHROMIUM}"
    script.write_text(f'#!/bin/sh\nunset ON_DAY_AHEAD LD_PRELOAD\nexec {command} "$@"\n')
    script.chmod(0o700)
    return script


async def test_without_any_contact_copies_end_with_the_session_and_then_with_their_time(
    hall: Hall, tmp_path: Path
) -> None:
    hall.hub.environment["NGHITRUONG_OFFLINE_HOURS"] = str(24 * 6)
    profile = tmp_path / "profile"
    async with paperless(hall) as papers:
        papers.keep(1, "session")
        async with switched_on(hall, profile, HA, **WHOLE) as tablet:
            await keeps_all(tablet)
            await asyncio.to_thread(hall.hub.kill)
    for days, left in ((4, {2, 3}), (8, None)):
        day = day_ahead(days)
        async with switched_on(hall, profile, executable_path=on_day(tmp_path, day)) as tablet:
            await tablet.page.get_by_text("1 tài liệu khác" if left else NOTHING).wait_for()
            await stores(tablet, left)
