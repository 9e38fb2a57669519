"""An A0 map, from its file to legible labels on a tablet."""

import asyncio

import pytest

from office.kit.files.tables import files
from office.sessions.documents.operations import Facts, add_document, issue
from office.sessions.documents.pipeline import erase
from office.sessions.documents.tables import tiles
from tests.delegate_ui.keeping import keeps_all, until
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.reading import TALKING, at_page, row
from tests.delegate_ui.sitting import DISCUSSION
from tests.office.sessions.documents.intake.files import until as wait_until
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.documents.pipeline.mill import Mill
from tests.office.sessions.documents.pipeline.samples import map_pdf
from tests.office.sessions.documents.rendering.tiles_helpers import text_on
from tests.support.machine import needs

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180), needs("tesseract")]

LOADED = """['5-3', '5-4'].every(
  (name) => document.querySelector(`[data-tile='${name}'] img`)?.naturalWidth)"""
HALFWAY_DOWN = "(frame) => { frame.scrollTop = (frame.scrollHeight - frame.clientHeight) / 2; }"


def _issue_map(papers):
    """Return its rendition. The hub's own worker may take the job."""
    mill = Mill(papers.office, papers.settings)
    rendition = mill.start(map_pdf())
    wait_until(lambda: not mill.work() and mill.row(rendition).state == "ready")
    with papers.change() as tx:
        _, version = add_document(tx, Facts(session=1, title="Bản đồ", item=DISCUSSION), rendition)
        issue(tx, version)
    return rendition


async def test_a_label_is_legible_from_the_offline_copy_and_erasing_leaves_no_tile(hall):
    await hall.open(*TALKING)
    with papers_in(hall.hub.data) as papers:
        rendition = await asyncio.to_thread(_issue_map, papers)
        tablet = await hall.tablet()
        page = tablet.page
        await keeps_all(tablet, 1)
        await page.route("**/tiles/*", lambda route: route.abort())
        await row(tablet, "Bản đồ").click()
        await at_page(tablet, 1)
        assert await page.locator("[data-tile]").count() == 0
        for _ in range(6):
            await tablet.key("Phóng to").click()
        await page.locator(".rd-pages").evaluate(HALFWAY_DOWN)
        await until(tablet, LOADED)
        await looked_over(tablet, "reader-map")
        assert await page.locator("[data-tile] img").count() <= 6
        seen = await page.locator(".rd-pages").screenshot()
        assert {"Thửa", "161", "760"} <= {*(await asyncio.to_thread(text_on, seen)).split()}
        await asyncio.to_thread(_erases, Mill(papers.office, papers.settings), rendition)


def _erases(mill, rendition):
    assert len(mill.rows(tiles)) > 50
    erase(mill.office, mill.settings, rendition)
    assert mill.rows(tiles) == mill.rows(files) == [*mill.settings.files_dir.glob("??/*")] == []
