"""Every sample file from the clerk's desktop to a tablet whose hub is off, in real browsers."""

import asyncio
import re
import subprocess
from collections.abc import AsyncIterator
from itertools import groupby
from pathlib import Path

import docx
import pytest
from playwright.async_api import Page
from sqlalchemy import select

from hub.auth.service import Door
from nghitruong.__main__ import main
from office.sessions.documents.tables import renditions, versions
from tests.delegate_ui.conftest import Hall, Tablet, hall
from tests.delegate_ui.keeping import keeps_all, switched_on
from tests.delegate_ui.reading import at_page, turn
from tests.office.sessions.documents.intake.files import INTAKE
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.documents.pipeline.samples import share_found
from tests.office.sessions.session.reading.office_files import real_path
from tests.support.machine import needs
from tests.support.pace import PATIENCE_MS

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(900),
    needs("bubblewrap", "libreoffice", "tesseract", "pdftotext"),
]
__all__ = ["hall"]

SECRETARY, DELEGATE = "NA006", "NA002"
READING_MS = 15 * PATIENCE_MS
DRAWN = "(picture) => picture.decode().then(() => picture.naturalWidth)"


def samples() -> list[Path]:
    folder = real_path("session.json").parent
    every = [*folder.glob("documents/*"), *folder.glob("legacy/*")]
    return sorted(one for one in every if one.suffix not in (".txt", ".md"))


def truth_of(file: Path) -> tuple[str, float]:
    """Return what a file says, by its transcript or another reader, and the share that is due."""
    if (transcript := file.with_suffix(".truth.txt")).exists():
        # Word hides the code of a field too.
        told = transcript.read_text("utf-8").replace("EMBED Excel.Sheet.8", "")
        return told, 0.97 if file.suffix == ".pdf" else 1
    if file.suffix == ".pdf":
        return subprocess.check_output(["pdftotext", "-raw", file, "-"], timeout=60).decode(), 1
    paragraphs = docx.Document(str(file)).element.body.xpath(".//w:p")
    return " ".join(one.text for one in paragraphs), 0.995


def comparable(text: str) -> str:
    """Undo what a page adds: dots in a sheet's numbers, capitals, a break after a hyphen."""
    return re.sub(r"(?<=\d)\.(?=\d{3})|(?<=\S-)\s+", "", text).lower()


def phrase_of(file: Path) -> str:
    """Return six words from within a sentence."""
    words = truth_of(file)[0].replace("\n", " . ").split()
    runs = groupby(words, lambda word: word.isalpha() and word.islower())
    return " ".join(max(([*run] for plain, run in runs if plain), key=len)[:6])


async def press(page: Page, key: str) -> None:
    async with page.expect_navigation():
        await page.locator(f"{key}:visible").first.click()


async def drops(page: Page, files: list[Path]) -> None:
    browser = await page.context.new_cdp_session(page)
    data = {"items": [], "files": [*map(str, files)], "dragOperationsMask": 1}
    for step in ("dragEnter", "dragOver", "drop"):
        at = {"type": step, "x": 700, "y": 400, "data": data}
        await browser.send("Input.dispatchDragEvent", at)
    await page.get_by_role("button", name="Không chứa bí mật nhà nước").click()
    await page.get_by_text(f"Đã gửi: {files[-1].name}").wait_for(timeout=READING_MS)
    await page.get_by_role("heading", name=f"{len(files)} tệp").wait_for(timeout=READING_MS)
    await page.locator("#intake-top:not([data-working])").wait_for(timeout=READING_MS)


async def confirms(page: Page) -> None:
    """Accept each guess, but keep a PDF apart from its source: both are to reach the tablet."""
    await page.goto(f"{INTAKE}?view=review")
    assert await page.locator("#view-failed b").inner_text() == "0"
    for left in reversed(range(int(await page.locator("#view-review b").inner_text()))):
        for apart in await page.locator("[name=way][value=document]").all():
            await apart.check()
        await page.get_by_role("button", name="Đúng, sang tệp sau").click()
        await page.get_by_role("link", name=f"Cần người xem lại {left}", exact=True).wait_for()


async def issues(page: Page, count: int) -> None:
    await press(page, ".gold")
    await page.locator("[data-page]").check()
    await press(page, "[name=act][value=issue][form=chosen]")
    await page.get_by_role("heading", name=f"{count} tài liệu").first.wait_for()
    await press(page, ".gold")


def files_by_version(hall: Hall) -> dict[int, Path]:
    named = {file.name: file for file in samples()}
    issued = select(versions.c.id, renditions.c.name).join_from(versions, renditions)
    with papers_in(hall.hub.data) as papers, papers.office.connect() as connection:
        rows = connection.execute(issued.where(versions.c.state == "issued")).all()
    assert sorted(name for _, name in rows) == sorted(named)
    return {version: named[name] for version, name in rows}


async def closes(page: Page) -> None:
    await page.locator(".rd-back").click()
    await page.wait_for_url(lambda url: "version=" not in url)  # the address follows a moment later


async def opens_each(tablet: Tablet) -> AsyncIterator[tuple[int, int]]:
    """Open the list's rows one by one; yield the version and its number of pages."""
    page, rows = tablet.page, tablet.page.locator(".rows .rd-rows button")
    await rows.first.wait_for()
    for row in await rows.all():
        count = int((await row.locator("> small").inner_text()).split()[0])
        await row.click()
        await page.wait_for_url("**version=*")
        yield int(re.findall(r"version=(\d+)", page.url)[0]), count
        await closes(page)


async def text_on(tablet: Tablet, number: int) -> str:
    leaf = await at_page(tablet, number)
    assert await leaf.locator("img").first.evaluate(DRAWN)
    return await leaf.locator(".leaf-text").text_content() or ""


async def reads_through(tablet: Tablet, file: Path, count: int) -> None:
    texts = [await text_on(tablet, 1)]
    for number in range(2, count + 1):
        await turn(tablet, number)
        texts.append(await text_on(tablet, number))
    truth, due = truth_of(file)
    assert share_found(comparable(truth), comparable(" ".join(texts))) >= due, file.name


async def finds(tablet: Tablet, version: int, file: Path) -> None:
    """Search the whole session, and jump to the hit that is in this version."""
    page, phrase = tablet.page, phrase_of(file)
    await page.locator(".rd-seek:visible").last.click()
    async with page.expect_response("**/search?*") as answered:
        await page.get_by_role("searchbox").fill(f'"{phrase}"')
    hits = (await (await answered.value).json())["hits"]
    found = [hit["version"] for hit in hits]
    assert version in found, (file.name, phrase)
    await page.get_by_text(f"Kết quả 1 trong {len(hits)}").wait_for()
    for _ in range(found.index(version)):
        await page.locator(".rd-hits .rd-keys button").nth(1).click()
    await tablet.key("Đọc trang này").click()
    await page.wait_for_url(re.compile(rf"version={version}\b"))
    assert phrase.lower() in (await text_on(tablet, hits[found.index(version)]["page"])).lower()
    await closes(page)


async def clerks_evening(hall: Hall) -> None:
    context = await hall.browser.new_context(base_url=hall.hub.url, reduced_motion="reduce")
    ((name, value),) = (await asyncio.to_thread(hall.hub.cookies, SECRETARY, Door.DESK)).items()
    await context.add_cookies([{"name": name, "value": value, "url": hall.hub.url}])
    context.set_default_timeout(PATIENCE_MS)
    await (page := await context.new_page()).goto(INTAKE)
    await drops(page, samples())
    await confirms(page)
    await issues(page, len(samples()))
    await context.close()


async def test_every_file_is_dropped_issued_read_found_and_opened_with_the_hub_off(
    hall: Hall, tmp_path: Path
) -> None:
    session = ["import", str(real_path("session.json")), "--accept", "--data", str(hall.hub.data)]
    assert await asyncio.to_thread(main, session) == 0
    await asyncio.to_thread(hall.hub.start)
    await clerks_evening(hall)
    files, read, kept = files_by_version(hall), [], []
    async with switched_on(hall, tmp_path / "profile", DELEGATE) as tablet:
        await tablet.key("Tài liệu").click()
        await keeps_all(tablet, len(files))
        async for version, count in opens_each(tablet):
            await reads_through(tablet, files[version], count)
            read.append(version)
        for version, file in files.items():
            await finds(tablet, version, file)
        await asyncio.to_thread(hall.hub.kill)
    async with switched_on(hall, tmp_path / "profile") as tablet:
        await tablet.says("Mất kết nối từ")
        async for version, _ in opens_each(tablet):
            shown = await tablet.page.locator(".leaf").first.get_attribute("data-page")
            seen = await text_on(tablet, int(shown or ""))
            assert share_found(comparable(seen), comparable(truth_of(files[version])[0])) > 0.8
            kept.append(version)
    assert sorted(read) == sorted(kept) == sorted(files)
