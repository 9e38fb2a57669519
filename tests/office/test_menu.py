"""The menu stays short, and neither it nor the search box loses a page."""

import re
from urllib.parse import urlencode, urlsplit

import pytest
from lxml import html

from office.kit.registry import KIT, slices
from office.kit.slice import Area
from tests.office.administration.profile.helpers import save_profile

ENTRIES = [entry for office_slice in slices() for entry in office_slice.entries]
MENU = [entry for entry in ENTRIES if not (entry.parent or entry.period or entry.action)]
SESSION = "/office/sessions/1"
# Their buttons appear with the first body that can meet, and the first report that waits.
NEED_DATA = {"/office/centre/list", "/office/meetings/new", "/office/feedback/screen"}
# What a clerk types, and the start of an address that does the job.
JOBS = {
    "tạo kỳ họp mới": "/office/next-session",
    "gửi giấy triệu tập": f"{SESSION}/convening",
    "tai tai lieu len": f"{SESSION}/documents",
    "xếp chỗ ngồi": f"{SESSION}/seats",
    "in thẻ đăng nhập": f"{SESSION}/cards",
    "làm biên bản": f"{SESSION}/minutes",
    "mời họp Ban": "/office/meetings",
    "in lịch công tác tuần": "/office/calendar",
    "vào sổ văn bản đến": "/office/incoming",
    "cấp số văn bản": "/office/outgoing",
    "nhận kiến nghị cử tri": "/office/petitions",
    "lịch tiếp công dân": "/office/reception",
    "đơn khiếu nại": "/office/letters",
    "giao nhiệm vụ": "/office/tasks",
    "đăng tin": "/office/news",
    "tôi muốn thêm đại biểu": "/office/roster",
    "quên mã PIN": "/office/roster",
    "ghép màn hình": "/office/devices#displays",
    "kế hoạch chất vấn": "/office/written-questions",
    "soạn phiếu xin ý kiến": "/office/decisions",
    "xin vắng": f"{SESSION}/convening/answers",
    "nghỉ Tết": "/office/deadlines",
    "bật phân hệ": "/office/council",
}


def links(visitor, path, within):
    response = visitor.open(path)
    if response.is_redirect:
        visitor.follow(response)
    return html.fromstring(visitor.page).xpath(f"{within}//a/@href")


def menu_of(visitor):
    areas = links(visitor, "/office", "//nav[@id='areas']")
    return {path for area in areas for path in links(visitor, area, "//nav[@id='areas']")}


def test_the_menu_has_at_most_eight_areas_and_forty_entries():
    assert len(Area) <= 8
    assert len([entry for entry in MENU if entry.area is not Area.TODAY]) <= 40


def test_every_tab_belongs_to_a_menu_entry():
    assert {entry.parent for entry in ENTRIES if entry.parent} <= {entry.path for entry in MENU}


@pytest.mark.slow
def test_drafts_questioning_and_asking_in_writing_have_one_entry_each(backoffice):
    menu = menu_of(backoffice.clerk)
    assert {"/office/drafts", "/office/written-questions", "/office/decisions"} <= menu
    assert "/office/opinions" not in menu


@pytest.mark.slow
def test_questioning_leads_to_the_sessions_page(office):
    clerk = office.opens().visitor("C1")
    assert f"{SESSION}/questioning" in links(clerk, "/office/written-questions", "//main")


def test_a_commune_sees_fewer_entries(backoffice):
    every = menu_of(backoffice.clerk)
    save_profile(backoffice.clerk)
    assert {"/office/petitions"} < menu_of(backoffice.clerk) < every


def test_the_search_box_finds_ordinary_jobs(office):
    clerk = office.opens().visitor("C1")
    clerk.browser.cookies.set("nt-language", "vi")
    missed = {}
    for job, address in JOBS.items():
        found = links(clerk, f"/office/search?{urlencode({'q': job})}", "//ul[@class='rows hits']")
        if not any(path.startswith(address) for path in found[:3]):
            missed[job] = found[:3]
    assert missed == {}


def test_the_search_box_helps_a_commune_without_a_session(office):
    office.hub.start()
    admin = office.visitor("admin")
    admin.browser.cookies.set("nt-language", "vi")
    save_profile(admin)

    def found(job):
        return links(admin, f"/office/search?{urlencode({'q': job})}", "//ul[@class='rows hits']")

    for job in ("biên bản", "gửi tài liệu"):
        assert "/office/next-session" in found(job)[:3]
        assert "Cần tạo kỳ họp trước" in admin.text()
    assert found("tổng hợp ý kiến cử tri")[0] == "/office/petitions"
    assert found("tra nghị quyết")[0] == "/office/library"
    assert found("xem lịch công tác")[0] == "/office/calendar"
    assert found("Văn Công Danh") == found("kỳ họp 99") == []


@pytest.mark.slow
@pytest.mark.parametrize("person", ["C1", "T1", "A1"])
def test_every_action_has_a_link_near_the_menu(office, person):
    visitor = office.opens().visitor(person)
    pages = menu_of(visitor)
    near = "//*[@class='head' or self::nav][ancestor::main]"
    if visitor.open(SESSION).is_success:
        pages.add(SESSION)
    pages |= {link for path in pages for link in links(visitor, path, near)}
    linked = {
        urlsplit(link).path
        for path in pages
        if path.startswith("/office")
        for link in (path, *links(visitor, path, "//main"))
    }
    actions = {urlsplit(entry.path.format(session=1)).path for entry in ENTRIES if not entry.shown}
    assert [
        path for path in sorted(actions - linked - NEED_DATA) if visitor.open(path).is_success
    ] == []


def test_the_architecture_names_every_layer_and_each_layer_its_packages():
    def packages_in(folder):
        return {file.parent.name for file in folder.glob("*/__init__.py")}

    architecture = (KIT.parents[1] / "ARCHITECTURE.md").read_text()
    layers = set(re.findall(r"^  (\w+)/", architecture, re.M))
    assert layers == packages_in(KIT.parent)
    for layer in layers - {"kit"}:
        summary = (KIT.parent / layer / "__init__.py").read_text()
        assert set(re.findall(r"^- `(\w+)`", summary, re.M)) == packages_in(KIT.parent / layer)
