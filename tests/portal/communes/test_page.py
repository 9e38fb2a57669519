"""A citizen finds their commune's portal from the province's."""

import msgspec
import pytest
from msgspec.structs import replace
from playwright.sync_api import expect

from db.engine import write
from office.kit.jobs import enqueue
from office.papers.exchange.axis_list import REFRESH
from office.papers.exchange.ends.folder import DIRECTORY
from tests.office.in_browser_helpers import look_at
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.province import AN_HOA, PROVINCE, STRANGER, TAN_PHU
from tests.support.pace import PATIENCE_MS


def list_communes(house, folder) -> None:
    agencies = [
        PROVINCE,
        TAN_PHU,
        replace(AN_HOA, portal="javascript:alert(1)"),
        replace(STRANGER, portal="https://xa-xoi.example"),
    ]
    (folder / DIRECTORY).write_bytes(msgspec.json.encode(agencies))
    house.set(exchange_organ_id=PROVINCE.code, exchange_folder=str(folder))
    with write(house.office) as connection:
        enqueue(connection, REFRESH)
    house.work()


@pytest.mark.both_databases
def test_the_page_appears_with_the_list_and_is_searched_without_accents(public, tmp_path):
    citizen = public.guest()
    assert 'href="/communes"' not in citizen.open("/").text
    assert citizen.open("/communes").status_code == 404
    assert "/communes<" not in citizen.open("/sitemap.xml").text

    list_communes(public.street.house, tmp_path)
    assert citizen.open("/").text.count('href="/communes"') == 3  # menu, home page and footer
    assert "/communes<" in citizen.open("/sitemap.xml").text
    page = citizen.open("/communes").text
    assert '<a href="https://tan-phu.example" lang="vi">Xã Tân Phú</a>' in page
    assert "Phường An Hòa" in page
    assert "javascript:" not in page
    assert "Xa Xôi" not in page
    for typed in ("tan phu", "HĐND xã Tân Phú", "x. tân phú", "tanphu"):
        found = citizen.open(f"/communes?q={typed}").text
        assert 'lang="vi">Xã Tân Phú' in found, typed
        assert "An Hòa" not in found
    assert "Không có xã" in citizen.open("/communes?q=<i>").text


@pytest.mark.slow
@on_sqlite
def test_a_citizen_finds_it_from_the_home_page(chromium, public, tmp_path):
    list_communes(public.street.house, tmp_path)
    with chromium.new_context(viewport={"width": 390, "height": 844}) as phone:
        page = phone.new_page()
        page.goto(public.origin)
        page.get_by_role("link", name="Tìm xã, phường của bạn").click()
        expect(page.locator(".communes li")).to_have_count(2, timeout=PATIENCE_MS)
        look_at(page, "levels-portal")
        page.fill("main [name=q]", "tan phu")
        page.keyboard.press("Enter")
        expect(page.locator(".communes li")).to_have_text(["Xã Tân Phú"], timeout=PATIENCE_MS)
