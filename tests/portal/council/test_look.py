"""What a clerk says of the council stands on its portal."""

import io

import pytest
from lxml import html
from PIL import Image, PngImagePlugin

from office.kit.council.profile import LOOK_PAGE as PATH
from tests.office.forms import filled


def found(visitor, path: str, xpath: str) -> list[str]:
    return html.fromstring(visitor.open(path).text).xpath(xpath)


def save(clerk, path: str, **fields: str) -> None:
    clerk.open(path)
    clerk.follow(clerk.fill_in(path, **fields))


@pytest.mark.both_databases
def test_names_address_and_statement_are_shown_as_typed(public, backoffice) -> None:
    clerk, citizen = backoffice.clerk, public.guest()
    assert "chưa công bố lần kiểm tra" in citizen.open("/accessibility").text
    save(clerk, PATH, name="HĐND", lacks="- Bản đồ <b>\r\n\r\n• Phụ đề", tested_on="20.11.2026")
    save(clerk, PATH, name=" HĐND  xã <Ưu Lộc>", title_en="Our council", phone="(0238) 384.1022")
    assert found(citizen, "/accessibility", "//li[@lang='vi']/text()") == ["Bản đồ <b>", "Phụ đề"]
    assert "20/11/2026" in citizen.page
    assert found(citizen, "/", "//h1/text()") == ["HĐND xã <Ưu Lộc>"]
    assert 'href="tel:02383841022"' in citizen.page
    citizen.open("/choose?language=en&back=/")
    assert found(citizen, "/", "//a[@class='brand']//b/text()") == ["Our council"]


def test_the_portal_names_who_is_responsible_and_carries_dublin_core(public, backoffice) -> None:
    clerk, citizen = backoffice.clerk, public.guest()
    save(clerk, PATH, name='HĐND "xã"', responsible="Bà <Thu>", data_protection="Phòng Hành chính")
    assert "Bà <Thu>" in found(citizen, "/", "//footer//span/text()")
    assert "Phòng Hành chính" in found(citizen, "/privacy", "//main//span/text()")
    tags = found(citizen, "/resolutions", "//meta[starts-with(@name, 'DC.')]")
    described = {tag.get("name"): tag.get("content") for tag in tags}
    assert described.pop("DC.Identifier").endswith("/resolutions")
    assert described == {
        "DC.Title": "Nghị quyết",
        "DC.Date": "2026-11-30",
        **dict.fromkeys(("DC.Creator", "DC.Publisher", "DC.Description"), 'HĐND "xã"'),
    }


def hand_in(clerk, file: bytes, **fields: str):
    clerk.open(PATH)
    sent = {"data": filled(clerk.page, PATH) | fields, "files": {"file": ("quốc huy.JPG", file)}}
    return clerk.browser.post(PATH, headers={"origin": clerk.origin}, **sent)


@pytest.mark.slow
def test_an_emblem_is_saved_with_the_name_shrunk_and_without_its_notes(public, backoffice) -> None:
    clerk, citizen, notes = backoffice.clerk, public.guest(), PngImagePlugin.PngInfo()
    notes.add_text("Author", "somebody")
    Image.new("RGBA", (900, 600)).save(file := io.BytesIO(), "PNG", pnginfo=notes)
    refused = hand_in(clerk, b"<svg><script/></svg>", name="HĐND xã Một")
    assert (refused.status_code, "không phải ảnh" in refused.text) == (400, True)
    assert 'value="HĐND xã Một"' in refused.text
    assert "chọn lại ảnh" in hand_in(clerk, file.getvalue(), name="").text
    assert found(citizen, "/", "//header//img") == []
    clerk.follow(hand_in(clerk, file.getvalue(), name="HĐND xã Hai"))
    assert "HĐND xã Hai" in citizen.open("/").text
    save(clerk, PATH, phone="1022")
    (address,) = found(citizen, "/", "//header//img/@src")
    shown = Image.open(io.BytesIO(citizen.open(address).content))
    assert (shown.size, shown.mode, shown.info) == ((96, 64), "RGBA", {})
    save(clerk, PATH, remove="on")
    assert citizen.open(address).status_code == 404


def test_a_commune_has_a_shorter_menu_and_loses_no_page(public, backoffice) -> None:
    clerk, citizen = backoffice.clerk, public.guest()
    menu = found(citizen, "/", "//header//nav//a/@href")
    save(clerk, PATH, name="HĐND xã Ưu Lộc", size="commune")
    assert len(found(citizen, "/", "//header//nav//a")) == 4 < len(menu)
    assert set(menu) < set(found(citizen, "/", "//footer//a/@href"))


@pytest.mark.both_databases
def test_the_first_page_leads_everywhere_and_has_a_link_preview(public) -> None:
    citizen = public.guest()
    ways = {"/contact", "/news", "/drafts", "/pages", "/subscribe", "/sent", "/privacy"}
    assert ways <= set(found(citizen, "/", "//footer//a/@href"))
    assert {"/contact", "/sent"} <= set(found(citizen, "/", "//main//a/@href"))
    tags = "//meta[@property='og:title' or @property='og:url']/@content"
    assert found(citizen, '/search?q=a"b', tags) == ['Tìm a"b', f"{public.origin}/search?q=a%22b"]
