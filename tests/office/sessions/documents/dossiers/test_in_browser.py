"""The clerk's way through the dossiers in a real browser."""

import zipfile
from collections.abc import Iterator
from datetime import date

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from hub.auth.service import Door
from office.sessions.documents.dossiers.bundle.jobs import PACK
from office.sessions.documents.rules import Kind
from tests.office.in_browser_helpers import LOOKS, context, look_at, signed_in
from tests.office.kit.register.in_browser_helpers import press
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.dossiers.sittings import (
    LIST,
    PAGE,
    on_tablet,
    programme,
    states,
    work_off,
)
from tests.office.sessions.documents.papers import TEXT, Papers

pytestmark = [pytest.mark.slow, pytest.mark.timeout(300)]
__all__ = ["context"]


def file_some(papers: Papers) -> None:
    facts = {"item": "3", "body": "UBND tỉnh", "day": date(2026, 11, 12)}
    title = "Quy định mức hỗ trợ khôi phục sản xuất nông nghiệp tại các vùng bị thiệt hại do bão"
    draft = papers.add(kind=Kind.DRAFT_RESOLUTION, title=title, **facts)
    papers.revise(draft, TEXT[::-1], issued=False)
    papers.add(PAGE, kind=Kind.SUBMISSION, number="1402/TTr-UBND", issued=False, **facts)
    papers.add(PAGE, item="2", kind=Kind.REPORT, title="Tình hình kinh tế - xã hội", to=["A2"])


def issues(page: Page) -> Iterator[str]:
    page.goto(LIST)
    for version in (2, 3):
        page.check(f'[name=row][value="{version}"]')
    yield "list"
    press(page, ".gold")
    page.check("[name=vouched]")
    page.check("[name=to][value=named]")
    page.check("[name=group][value=G5]")
    page.click(".group:has([value=G5]) summary")
    page.uncheck("[name=person][value=A13]")
    yield "issue"
    press(page, ".gold")
    page.goto(f"{LIST}/items/3")
    page.locator(".files summary").last.click()
    yield "dossier"
    press(page, "[href$='3/withdraw']")
    expect(page.locator("dialog [autofocus]")).to_be_focused()
    page.fill("#reason", "Trang 7 và trang 12 mờ, sẽ gửi lại bản rõ trong sáng nay.")
    yield "withdraw"
    press(page, "dialog .danger")


def test_the_clerk_issues_to_most_of_a_group_and_withdraws(
    context: BrowserContext, office: Secretariat, papers: Papers
) -> None:
    file_some(papers)
    page = signed_in(context, office.opens(programme()), "C1")
    for screen in issues(page):
        if screen == "dossier":
            look_at(page, "dossiers_main")
    assert states(papers) == ["issued", "issued", "withdrawn", "issued"]
    assert [on_tablet(office.visitor(who, Door.SEAT)) for who in ("A5", "A13")] == [[1, 2], []]


@pytest.mark.long
def test_a_click_enlarges_that_part_of_a_map(
    context: BrowserContext, office: Secretariat, papers: Papers
) -> None:
    papers.tile(version := papers.add(), 1)
    page = signed_in(context, office.opens(programme()), "C1")
    page.goto(f"/office/documents/versions/{version}")
    look_at(page, "dossiers_map")
    press(page, "a[href$='#tile-3-2']")
    expect(page.locator("#tile-3-2")).to_be_in_viewport()
    expect(page.locator("#tile-3-2")).to_have_js_property("naturalWidth", 640)
    expect(page.locator("#tile-1-1")).not_to_be_in_viewport()
    look_at(page, "dossiers_map_enlarged")


def every_screen(page: Page, papers: Papers) -> Iterator[str]:
    page.goto(LIST)
    yield "empty"
    file_some(papers)
    page.goto(f"{LIST}/versions/1/unopened")
    yield "unopened"
    page.goto(f"{LIST}/items/3")
    yield "waiting"
    yield from issues(page)
    page.goto("/office/documents/versions/2?q=ho+tro")
    yield "read"
    page.goto(f"{LIST}/versions/2/edit")
    yield "edit"
    page.goto(f"{LIST}/zip")
    with page.expect_navigation():
        page.check("#restricted")
    press(page, ".gold")
    yield "packing"
    work_off(papers, PACK)
    with page.expect_download() as download:
        page.click("a.gold")
    assert len(zipfile.ZipFile(download.value.path()).namelist()) == 3
    yield "zip"


@pytest.mark.long
@pytest.mark.parametrize("look", LOOKS, ids="-".join)
def test_every_screen_can_be_read_and_used(
    context: BrowserContext, office: Secretariat, papers: Papers, look: tuple[str, str, str]
) -> None:
    page = signed_in(context, office.opens(programme()), "C1", *look)
    for screen in every_screen(page, papers):
        look_at(page, f"dossiers_{screen}_{look[0]}")
    page.goto(f"{LIST}/versions/4/secret")
    look_at(page, f"dossiers_secret_{look[0]}")
    with page.expect_navigation():
        page.keyboard.press("Escape")
    expect(page.locator("dialog.ask")).to_have_count(0)
