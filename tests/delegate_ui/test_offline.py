"""Documents on a tablet whose hub is really off."""

import asyncio
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from hatch_build import SCREENS
from hub.auth.certificates import authority_file
from hub.meeting.votes.vote_end import CloseVote
from tests.delegate_ui.conftest import Hall, Tablet
from tests.delegate_ui.keeping import (
    CACHED,
    RECORDS,
    counts,
    keeps_all,
    reloaded_without_hub,
    stores,
    switched_on,
    until,
)
from tests.delegate_ui.look_helpers import dressed, looked_over
from tests.delegate_ui.noting import OUTBOX, types
from tests.delegate_ui.offline_helpers import readable_in
from tests.delegate_ui.reading import DRAFT, TALKING, at_page, from_contents, paperless, reads, row
from tests.delegate_ui.sitting import DISCUSSION, HA, SON
from tests.hub.served import by_command
from tests.support.browsing import ROOT, WHOLE, looks
from tests.support.machine import needs

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]

WORKERS = "async () => (await navigator.serviceWorker.getRegistrations()).length"


async def reads_and_searches(tablet: Tablet) -> None:
    """Go by the draft's contents, then find a page of another document."""
    page = tablet.page
    await reads(tablet)
    await from_contents(tablet, "Điều 5. Hiệu lực")
    assert (
        await (await at_page(tablet, 5))
        .locator("img")
        .evaluate("(picture) => picture.decode().then(() => picture.naturalWidth)")
    )
    await tablet.other("Chữ lớn")
    await page.locator(".rd-flow").get_by_role("heading", name="Điều 5. Hiệu lực").wait_for()
    await tablet.key("Xem bản gốc").click()
    await from_contents(tablet, "Tìm trong tài liệu này")
    await tablet.key("Kỳ họp và thư viện").click()
    await page.get_by_role("searchbox").fill("mien hoc phi")
    await page.get_by_text("Kết quả 1 trong 1").wait_for()
    await tablet.key("Đọc trang này").click()
    await page.wait_for_url("**version=3*")


async def test_after_a_restart_with_the_hub_off_one_reads_and_searches_until_it_is_back(
    hall: Hall, tmp_path: Path
) -> None:
    async with paperless(hall):
        async with switched_on(hall, tmp_path / "profile", HA) as tablet:
            await keeps_all(tablet)
            await asyncio.to_thread(hall.hub.kill)
        assert readable_in(tmp_path / "profile", "10.000.000", "412/TTr", "WEBPVP8") == []
        async with switched_on(hall, tmp_path / "profile", path="/") as tablet:
            page = tablet.page
            await tablet.says("Mất kết nối từ")
            await looked_over(tablet, "offline-list")
            await reads_and_searches(tablet)
            (cached,) = (await page.evaluate(CACHED)).values()
            assert all(re.search(r"offline|/reflow-\w+\.js$|\.woff2$", url) for url in cached)
            async with page.expect_response("**/versions/1/opened*"):
                await asyncio.to_thread(hall.hub.start)
            await page.locator(".top .tm").wait_for()
            assert "miễn học phí" in " ".join(
                (await (await at_page(tablet, 1)).inner_text()).split()
            )
            assert "returning" not in page.url


@pytest.mark.long
async def test_notes_are_read_and_written_with_the_hub_off_and_reach_it_later(
    hall: Hall, tmp_path: Path
) -> None:
    profile, sent, unsent = tmp_path / "profile", "hoi lai so lieu", "viet khi mat mang"
    async with paperless(hall):
        async with switched_on(hall, profile, HA) as tablet:
            await reads(tablet)
            await tablet.other("Ghi chú")
            await types(tablet, sent)
            await until(tablet, f"async () => (await ({RECORDS})()).includes('notes/1')")
            await until(tablet, f"{OUTBOX} === 0")
            await tablet.page.locator(".rd-back").click()
            await keeps_all(tablet)
            await asyncio.to_thread(hall.hub.kill)
        async with switched_on(hall, profile) as tablet:
            await row(tablet, "1 ghi chú của tôi").click()
            await tablet.other("Ghi chú")
            await types(tablet, unsent)
            await tablet.page.get_by_text("sẽ gửi khi có mạng").wait_for()
            await looked_over(tablet, "offline-notes")
        assert readable_in(profile, sent, unsent) == []
        async with switched_on(hall, profile) as tablet:
            await row(tablet, "2 ghi chú của tôi").wait_for()
            await asyncio.to_thread(hall.hub.start)
            await row(await hall.tablet(device="phone"), "2 ghi chú của tôi").wait_for()


def upgraded(folder: Path) -> Path:
    """Return a folder with the screens of another build."""
    for screen in SCREENS:
        bundle = shutil.copytree(ROOT / screen, folder / screen) / "static/bundle"
        for script in (*bundle.glob("main-*.js"), *bundle.glob("offline-*.js")):
            script.rename(script.with_stem(f"{script.stem}-new"))
        named = json.loads((bundle / "manifest.json").read_text())
        named |= {"build": "new", "script": named["script"].replace(".js", "-new.js")}
        (bundle / "manifest.json").write_text(json.dumps(named))
    return folder


@pytest.mark.long
async def test_after_an_upgrade_both_pages_are_of_the_new_build(hall: Hall, tmp_path: Path) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await keeps_all(tablet)
        await asyncio.to_thread(hall.hub.kill)
        hall.hub.launch = by_command
        first = {"PYTHONPATH": str(upgraded(tmp_path / "new")), "PYTHONSAFEPATH": "1"}
        hall.hub.environment |= first
        await asyncio.to_thread(hall.hub.start)
        await tablet.page.locator("body[data-build=new] .top .tm").wait_for()
        await until(tablet, "async () => `${await caches.keys()}` === 'nghitruong-offline-new'")
        await keeps_all(tablet)
        await reloaded_without_hub(hall, tablet)
        await tablet.page.locator("script[src$='-new.js']").wait_for(state="attached")
        await reads(tablet)


@pytest.mark.long
async def test_a_worker_for_the_tablets_address_alone_is_replaced(
    hall: Hall, tmp_path: Path
) -> None:
    narrow = "navigator.serviceWorker.register('/tablet-worker.js', { scope: '/tablet' })"
    scopes = "(await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope).join()"
    async with paperless(hall), switched_on(hall, tmp_path, HA, "/help") as tablet:
        await tablet.page.evaluate(f"async () => {{ await {narrow}; }}")
        await tablet.page.goto(f"{hall.hub.url}/tablet")
        await keeps_all(tablet)
        await until(tablet, f"async () => {scopes} === `${{location.origin}}/`")
        await reloaded_without_hub(hall, tablet)
        await tablet.says("Mất kết nối từ")


@pytest.mark.long
async def test_a_silent_network_opens_the_copies_too(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await keeps_all(tablet)
        hall.wire.silence()
        await tablet.page.reload()
        await reads(tablet, 2)
        hall.wire.mend()
        await tablet.page.locator(".top .tm").wait_for()
        await at_page(tablet, 2)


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


async def invitee(hall: Hall) -> tuple[Tablet, list[str]]:
    """Return a filled tablet that no vote covers, and what it asks for from now on."""
    tablet = await hall.tablet("M01")
    await tablet.key("Tài liệu").click()
    await keeps_all(tablet)
    asked: list[str] = []
    tablet.page.on("request", lambda request: asked.append(request.url))
    return tablet, asked


@pytest.mark.long
async def test_nothing_is_fetched_during_a_vote_and_the_offline_page_says_what_is_old(
    hall: Hall,
) -> None:
    async with paperless(hall) as papers:
        tablet = await hall.tablet()
        await keeps_all(tablet)
        watcher, asked = await invitee(hall)
        vote = await hall.vote(600)
        await asyncio.to_thread(papers.revise, 1, DRAFT[:2])
        await counts(watcher, "đang lưu vào máy, xong 2 trong 3")
        await watcher.page.wait_for_event("response", lambda answer: "/shelf?" in answer.url)
        assert [url for url in asked if "/packs/" in url] == []
        await looked_over(watcher, "offline-saving")
        hall.wire.cut()
        await tablet.page.locator(".cover .away").wait_for()
        await tablet.choice("against").click()
        await asyncio.gather(tablet.page.reload(), watcher.page.reload())
        await row(watcher, "Đã có lần 2, máy này chỉ có lần 1").click()
        await at_page(watcher, 1)
        await looked_over(watcher, "offline-outdated")
        await tablet.says("Mất kết nối từ")
        assert await tablet.page.locator(".cover, .ch").count() == 0
        unsent = await tablet.page.locator(".of-vote").inner_text()
        assert "CHƯA được ghi nhận: Không tán thành" in unsent
        assert "giơ tay" in unsent
        assert await watcher.page.locator(".of-vote").count() == 0
        await tablet.page.set_viewport_size({"width": 360, "height": 640})
        await looked_over(tablet, "offline-unsent")
        async with watcher.page.expect_event("domcontentloaded"):  # the live screen returns
            hall.wire.mend()
        await tablet.mine("Đã ghi nhận lúc")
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
@needs("certutil")
async def test_over_https_with_the_hubs_own_authority_the_app_can_be_installed(
    hall: Hall, tmp_path: Path
) -> None:
    hall.hub.environment["NGHITRUONG_TLS"] = "true"
    hall.hub.url = hall.hub.url.replace("http:", "https:")
    async with paperless(hall):
        warned = WHOLE | {"ignore_https_errors": True}  # as after "continue to this site"
        async with switched_on(hall, tmp_path / "warned", SON, **warned) as tablet:
            await counts(tablet, "Khi mất mạng, đừng tải lại trang")
            await tablet.page.locator(".rd-all .key").click()
            await counts(tablet, "máy chưa tin chứng thư số")
        device = WHOLE | {
            "env": trusting(tmp_path / "home", authority_file(hall.hub.data / "keys"))
        }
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
        await tablet.page.locator(f"[data-item='{DISCUSSION}'] .rd-rows button").wait_for()
        await looked_over(tablet, f"offline-list-{size}")
        await tablet.page.locator(".rd-rows button").first.click()
        await tablet.page.locator("[data-page='1'] [data-word]").first.wait_for()
        await looked_over(tablet, f"offline-reader-{size}")
