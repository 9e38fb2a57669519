"""A clerk blacks out passages with the mouse and the keyboard."""

import asyncio

import pytest

from office.sessions.documents.dossiers.paths import public_copy_path
from office.sessions.documents.redaction.copies import MAKE_COPY
from tests.journeys.conftest import office, user
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.redaction.files import build, line, text_of
from tests.office.sessions.documents.redaction.importing import issue_file
from tests.support.browsing import faults_on

__all__ = ["office", "user"]


@pytest.mark.slow
async def test_bars_are_dragged_pressed_typed_and_removed(office, papers, user):
    words = ("dragged", "pressed", "typed", "restored")
    content = build("".join(line(word, y=730 - 30 * n) for n, word in enumerate(words)))
    clerk = office.opens().visitor("C1")
    path, page = public_copy_path(issue_file(papers, content)), user.page
    await user.open(clerk, path)
    sheet = await page.locator("#bars").bounding_box()

    def at(x, y):
        return sheet["x"] + x / 595 * sheet["width"], sheet["y"] + (1 - y / 842) * sheet["height"]

    async with page.expect_navigation():
        await page.mouse.move(*at(140, 725))
        await page.mouse.down()
        await page.mouse.move(*at(65, 745))
        await page.mouse.up()
    async with page.expect_navigation():
        await page.mouse.click(*at(65, 715))
        await page.mouse.click(*at(140, 695))
    await user.search("Cụm từ cần che", "typed")
    await user.search("Cụm từ cần che", "restored")
    await user.sees(*words)
    await user.follow("Bỏ che")
    assert await faults_on(page) == []
    await user.follow("Tạo bản công khai")
    await asyncio.to_thread(work_off, papers, MAKE_COPY)
    await user.sees("Mở bản công khai")
    public = text_of(clerk.open(f"{path}/pdf").content)
    assert [word for word in words if word in public] == ["restored"]
