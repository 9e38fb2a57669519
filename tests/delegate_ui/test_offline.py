"""Documents on a tablet whose hub is really off, and how they leave the tablet again."""

from __future__ import annotations

import asyncio
import os
import shutil
import subprocess
from typing import TYPE_CHECKING

import pytest

from hub.auth import accounts, sessions
from hub.auth.audit import By
from hub.auth.certificates import authority_file
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.votes.vote_closing import CloseVote
from tests.browsing import CHROMIUM, ROOT, WHOLE, looks
from tests.days import day_ahead
from tests.delegate_ui.keeping import CACHED, RECORDS, counts, keeps_all, stores, switched_on
from tests.delegate_ui.reading import DRAFT, TALKING, at_page, paperless, reads, row
from tests.delegate_ui.sitting import DISCUSSION, HA, SITTING, SON
from tests.delegate_ui.test_look import dressed, looked_over

if TYPE_CHECKING:
    from pathlib import Path

    from tests.delegate_ui.conftest import Hall, Tablet

pytestmark = [pytest.mark.browser, pytest.mark.timeout(180)]

CLERKS = By("VP1", "")
NOTHING = "Máy này không giữ tài liệu nào"
WORKERS = "async () => (await navigator.serviceWorker.getRegistrations()).length"


async def reloaded_without_hub(hall: Hall, tablet: Tablet) -> None:
    await asyncio.to_thread(hall.hub.kill)
    await tablet.page.reload()


def readable_in(profile: Path, *texts: str) -> list[Path]:
    """Return the files of a browser's stores in which one of the texts stands in the clear."""
    sought = [text.encode(code) for text in texts for code in ("utf-8", "utf-16-le")]
    files = [file for file in profile.rglob("*") if file.is_file() and "Session" not in str(file)]
    assert any("IndexedDB" in str(file) for file in files)
    return [file for file in files if any(text in file.read_bytes() for text in sought)]


async def test_after_a_restart_with_the_hub_off_one_reads_and_searches_until_it_is_back(
    hall: Hall, tmp_path: Path
) -> None:
    async with paperless(hall):
        async with switched_on(hall, tmp_path / "profile", HA) as tablet:
            await keeps_all(tablet)
            await asyncio.to_thread(hall.hub.kill)
        assert readable_in(tmp_path / "profile", "10.000.000", "412/TTr", "WEBPVP8") == []
        async with switched_on(hall, tmp_path / "profile") as tablet:
            page = tablet.page
            await tablet.says("Mất kết nối từ")
            await looked_over(tablet, "offline-list")
            await reads(tablet)
            await page.get_by_role("button", name="Điều 5. Hiệu lực").click()
            assert (
                await (await at_page(tablet, 5))
                .locator("img")
                .evaluate("(picture) => picture.decode().then(() => picture.naturalWidth)")
            )
            await tablet.key("Tìm").click()
            await tablet.key("Cả kỳ họp").click()
            await page.get_by_role("searchbox").fill("mien hoc phi")
            await page.get_by_text("Kết quả 1 trong 1").wait_for()
            await tablet.key("Đọc trang này").click()
            await page.wait_for_url("**version=3*")
            (cached,) = (await page.evaluate(CACHED)).values()
            assert all("offline" in url or url.endswith(".woff2") for url in cached)
            async with page.expect_response("**/versions/1/opened*"):
                await asyncio.to_thread(hall.hub.start)
            await page.locator(".top .tm").wait_for()
            assert "miễn học phí" in " ".join(
                (await (await at_page(tablet, 1)).inner_text()).split()
            )
            assert "returning" not in page.url


@pytest.mark.long
async def test_a_session_without_documents_costs_nothing(hall: Hall) -> None:
    await hall.open(*TALKING)
    context = await hall.context(HA)
    asked: list[str] = []
    context.on("request", lambda request: asked.append(request.url))
    page = (await hall.page(context)).page
    await page.wait_for_event("response", lambda answer: "/shelf?" in answer.url)
    await page.wait_for_event("response", lambda answer: "/shelf?" in answer.url)
    assert [url for url in asked if "lease" in url or "/tablet-" in url or "manifest" in url] == []
    assert (await page.evaluate(RECORDS), await page.evaluate(WORKERS)) == (None, 0)


@pytest.mark.long
async def test_withdrawal_the_issuers_rule_and_a_closed_sitting_delete_copies(hall: Hall) -> None:
    async with paperless(hall) as papers:
        extra = await asyncio.to_thread(papers.add)
        tablet = await hall.tablet()
        await keeps_all(tablet, 4)
        papers.withdraw(extra)
        papers.keep(2, "never")
        await counts(tablet, "3 tài liệu, 2 tài liệu đọc được khi mất mạng")
        await stores(tablet, {1, 3})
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


@pytest.mark.long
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


@pytest.mark.long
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


@pytest.mark.long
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
    script = folder / f"chromium-{day}"
    command = f"{ROOT}/scripts/on-day '{day} 12:00' {CHROMIUM}"
    script.write_text(f'#!/bin/sh\nunset ON_DAY_AHEAD LD_PRELOAD\nexec {command} "$@"\n')
    script.chmod(0o700)
    return script


@pytest.mark.long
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


@pytest.mark.long
async def test_nothing_is_fetched_during_a_vote_and_the_offline_page_says_what_is_old(
    hall: Hall,
) -> None:
    async with paperless(hall) as papers:
        tablet = await hall.tablet()
        await keeps_all(tablet)
        watcher = await hall.tablet("M01")  # an invitee's screen is not covered by a vote
        await watcher.other("Tài liệu")
        await keeps_all(watcher)
        asked: list[str] = []
        watcher.page.on("request", lambda request: asked.append(request.url))
        vote = await hall.vote(600)
        await asyncio.to_thread(papers.revise, 1, DRAFT[:2])
        await counts(watcher, "đang lưu vào máy, xong 2 trong 3")
        await watcher.page.wait_for_event("response", lambda answer: "/shelf?" in answer.url)
        assert [url for url in asked if "/packs/" in url] == []
        await looked_over(watcher, "offline-saving")
        hall.wire.cut()
        for one in (tablet, watcher):
            await one.page.reload()
        await row(watcher, "Đã có lần 2, máy này chỉ có lần 1").click()
        await at_page(watcher, 1)
        await looked_over(watcher, "offline-outdated")
        await tablet.says("Mất kết nối từ")
        assert await tablet.page.locator(".cover, .ch").count() == 0
        hall.wire.mend()
        await tablet.choice("for").wait_for()
        await hall.ask(CloseVote(vote=vote))
        await stores(watcher, {1, 2, 3, 4})


@pytest.mark.long
async def test_a_full_device_keeps_what_fits_and_says_so(hall: Hall, tmp_path: Path) -> None:
    async with paperless(hall) as papers:
        await asyncio.to_thread(papers.add, [" ".join([DRAFT[3]] * 14)] * 24, item="50")
        async with switched_on(hall, tmp_path / "profile", HA, "/help") as tablet:
            tools = await tablet.page.context.new_cdp_session(tablet.page)
            room = {"origin": hall.hub.url, "quotaSize": 1_800_000}
            await tools.send("Storage.overrideQuotaForOrigin", room)
            await tablet.page.goto(f"{hall.hub.url}/tablet")
            await counts(tablet, "máy hết chỗ, chỉ lưu được 3 tài liệu")
            await reloaded_without_hub(hall, tablet)
            await row(tablet, "trong 24 trang").wait_for()
            await reads(tablet, 2)


@pytest.mark.long
async def test_over_plain_http_one_reads_as_before_and_is_told_why_nothing_is_kept(
    hall: Hall, tmp_path: Path
) -> None:
    url = f"http://hall.test:{hall.hub.port}"
    async with paperless(hall, other_origin=url):
        named = [*WHOLE["args"], "--host-resolver-rules=MAP hall.test 127.0.0.1"]
        async with switched_on(hall, tmp_path / "profile", path="/help", args=named) as tablet:
            ((name, value),) = hall.hub.cookies(HA).items()
            await tablet.page.context.add_cookies([{"name": name, "value": value, "url": url}])
            await tablet.page.goto(f"{url}/tablet")
            await counts(tablet, "không lưu vào máy vì địa chỉ này không dùng HTTPS")
            await reads(tablet, 2)
            assert await tablet.page.evaluate("localStorage['nghitruong.copies']") is None


def trusting(home: Path, authority: Path) -> dict[str, str]:
    """Return the environment of a device on which the hub's authority is installed."""
    (store := home / ".pki/nssdb").mkdir(parents=True)
    add = ["-A", "-n", "hub", "-t", "C,,", "-i", str(authority)]
    for step in (["-N", "--empty-password"], add):
        subprocess.run(["certutil", "-d", f"sql:{store}", *step], check=True, timeout=30)
    return os.environ | {"HOME": str(home)}


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("certutil"), reason="needs libnss3-tools")
async def test_over_https_with_the_hubs_own_authority_the_app_can_be_installed(
    hall: Hall, tmp_path: Path
) -> None:
    hall.hub.environment["NGHITRUONG_TLS"] = "true"
    hall.hub.url = hall.hub.url.replace("http:", "https:")
    async with paperless(hall):
        device = WHOLE | {"env": trusting(tmp_path / "home", authority_file(hall.hub.data / "keys"))}
        async with switched_on(hall, tmp_path / "profile", HA, **device) as tablet:
            await keeps_all(tablet)
            tools = await tablet.page.context.new_cdp_session(tablet.page)
            assert await tools.send("Page.getInstallabilityErrors") == {"installabilityErrors": []}
            await asyncio.to_thread(hall.hub.kill)
        async with switched_on(hall, tmp_path / "profile", **device) as tablet:
            await reads(tablet, 2)


@pytest.mark.long
@pytest.mark.parametrize(
    ("size", "theme", "language"),
    looks(("phone", "dark", "en"), ("portrait", "light", "vi"), seldom=[]),
)
async def test_the_offline_page_fits(hall: Hall, size: str, theme: str, language: str) -> None:
    async with paperless(hall) as papers:
        papers.keep(2, "never")
        tablet = await dressed(hall, size, theme, language)
        await counts(tablet, "2 readable" if language == "en" else "2 tài liệu đọc được")
        await looked_over(tablet, f"offline-count-{size}")
        await reloaded_without_hub(hall, tablet)
        await tablet.page.locator(f"[data-item='{DISCUSSION}'] button").wait_for()
        await looked_over(tablet, f"offline-list-{size}")
        await tablet.page.locator(".rd-rows button").first.click()
        await at_page(tablet, 1)
        await looked_over(tablet, f"offline-reader-{size}")
