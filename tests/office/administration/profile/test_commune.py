"""A commune's installation has no provincial words and no dead links."""

import io
import json
import re
from collections import deque
from contextlib import closing
from functools import cache
from html import unescape
from urllib.parse import parse_qs, urljoin, urlsplit
from zipfile import ZipFile

import pytest
from lxml import html
from msgspec.structs import replace
from openpyxl import load_workbook
from starlette.testclient import TestClient

from hub.catalogue import LANGUAGES, catalogue, is_offered
from hub.meeting.people import Role
from office.administration.profile.rules import NEEDS
from office.kit.council.profile import CouncilLevel, Profile, call_with_profile
from office.kit.registry import pages
from office.sessions.session.reading import read_session
from portal.application import application
from portal.kit.portal import Portal
from tests.hub.meeting.sentences import CLERK, plan
from tests.office.administration.profile.helpers import NAME, save_profile, switch
from tests.office.secretariat import read_pdf, secretariat
from tests.office.sessions.session.importing.views_helpers import handed_in, session_file
from tests.office.sessions.session.reading.office_files import left_out

PROVINCIAL = re.compile(
    r"(?<!bất )\btỉnh\b(?! lộ)|(?<!cơ )(?<!trụ )\bsở\b(?! hữu| tại)|ĐBQH|đại biểu Quốc hội"
    r"|\bprovinc|Assembly delegation",
    re.I,
)
# These offer the choice of a level, or really mean the commune's province.
MEANT = (
    "admin.province_",
    "backups.move",
    "backups.province",
    "centre.communes_none",
    "desk.aloud_council.province",
    "exchange.topic_",
    "files.over_quota",
    "health.backup_pending",
    "health.measure_encrypted_backups_province",
    "health.province",
    "health.quota_",
    "health.tell_province",
    "look.province",
    "models.province",
    "office.rehearsal_province",
    "passing.",
    "petitions.level_province",
    "phone.complaints_how",
    "profile.level_province",
    "resolutions.to_",
    "sending.slot_delegation",
    "sending.through_delegation",
    "sending.usual_central",
    "sending.usual_delegation",
    "setup.hint_recovery",
    "sharing.",
    "triage.about_central",
    "triage.about_province",
    # Resolution 114/2025, Art. 6(2): a commune too consults the province's inspectorate.
    *("year.paper_letter", "year.recipients_letter"),
)
# A commune has no National Assembly delegation. The crawl fails if one of these is shown.
DELEGATION = (
    "bills.paper_recipients",
    "delegation.",
    "outgoing.body_delegation",
    "signing.picture_seal_delegation",
)
NOT_FOLLOWED = re.compile(r"/(manual|help|static|choose|sign-|pair|desk$|tablet|display|verif)")


@cache
def meant_texts():
    return [value for key, value in catalogue("vi").items() if key.startswith(MEANT)]


def provincial_words(text):
    meant = meant_texts()
    for value in sorted(meant, key=len, reverse=True):
        text = text.replace(value, "") if " " in value else text
    lines = (line.strip() for line in text.splitlines())
    return [line[:200] for line in lines if line not in meant and PROVINCIAL.search(line)]


def read(response):
    """Return the text and the links of a page or a download."""
    if response.content.startswith(b"%PDF"):
        return read_pdf(response.content), []
    if response.content.startswith(b"PK"):
        archive = ZipFile(io.BytesIO(response.content))
        parts = (
            archive.read(name).decode() for name in archive.namelist() if name.endswith(".xml")
        )
        return unescape(re.sub("<[^>]*>", "\n", "".join(parts))), []
    if "html" not in response.headers.get("content-type", ""):
        return "", []
    page = html.fromstring(response.text)
    shown = "//text()|//@placeholder|//@title|//@aria-label"
    shown += "|//datalist//@value|//input[not(@type)]/@value"
    return "\n".join(page.xpath(shown)), page.xpath("//a/@href|//form[not(@method)]/@action")


def crawl(client, starts):
    """Open one address of each kind. Return the paths that answered, and the problems."""
    waiting = deque((path, "") for path in starts)
    seen = set()
    opened = set()
    problems = []
    while waiting:
        url, source = waiting.popleft()
        parts = urlsplit(url)
        kind = (re.sub(r"[^/.]*\d[^/.]*", "0", parts.path), *sorted(parse_qs(parts.query))[:1])
        if parts.scheme or kind in seen or NOT_FOLLOWED.match(url):
            continue
        response = client.get(url, follow_redirects=True)
        if response.is_client_error and not source:
            continue  # it is off or somebody else's, which is fine unless a page links to it
        seen.add(kind)
        if response.status_code in (403, 404) or response.is_server_error:
            problems.append(f"{source} -> {url}: {response.status_code}")
            continue
        opened.add(parts.path)
        text, links = read(response)
        problems += [f"{url}: {line}" for line in provincial_words(text)]
        waiting.extend((urljoin(response.url.path, link), url) for link in links)
    return opened, problems


@pytest.mark.parametrize("language", LANGUAGES)
def test_no_text_is_provincial_unless_the_province_is_meant(language):
    """This covers mails, papers and errors, which no crawl reaches."""
    ward = Profile(level=CouncilLevel.WARD)
    texts = call_with_profile(ward, catalogue, language)
    found = [
        key
        for key, text in texts.items()
        if PROVINCIAL.search(text) and call_with_profile(ward, is_offered, key)
    ]
    elsewhere = ("demo.", "province.")  # on no page of a council
    assert [key for key in found if not key.startswith((*MEANT, *DELEGATION, *elsewhere))] == []
    assert texts["escalation.usual_above"] == "Chủ tịch Ủy ban nhân dân phường"


@pytest.fixture
def commune(tmp_path, bundled):
    planned = plan()
    roles = (Role.CLERK, Role.ADMINISTRATOR)
    people = [replace(one, roles=roles) if one.id == CLERK else one for one in planned.people]
    session = replace(planned.session, council=NAME, name="Kỳ họp thứ 2", venue="")
    with secretariat(tmp_path) as office:
        office.opens(replace(planned, session=session, people=tuple(people)))
        clerk = office.visitor(CLERK)
        clerk.browser.cookies.set("nt-language", "vi")
        clerk.follow(save_profile(clerk, venue="Hội trường xã"))
        yield office, clerk


@pytest.mark.slow
@pytest.mark.timeout(300)
@pytest.mark.parametrize("modules", [(), tuple(NEEDS)], ids=["usual", "all"])
def test_every_page_fits_a_commune(commune, modules):
    office, clerk = commune
    for module in modules:
        switch(clerk, on=module)
    clerk.open(new := "/office/petitions/new")
    clerk.follow(clerk.fill_in(new, text="Đề nghị sửa cột điện nghiêng", place="Tân Phú"))
    routes = (page.path.replace("{session}", "1") for page in pages() if page.get)
    opened, problems = crawl(clerk.browser, [path for path in routes if "{" not in path])
    with (
        office.tables() as engine,
        closing(application(Portal(engine, office.hub.doors.settings))) as portal,
    ):
        citizen = TestClient(portal, office.hub.doors.settings.portal_url)
        citizen.get("/choose?language=vi&back=/")
        assert NAME in citizen.get("/").text
        public, more = crawl(citizen, ["/"])
    assert not problems + more, "\n".join(problems + more)
    assert ("Luật Tố cáo" in clerk.open("/office/deadlines").text) == bool(modules)
    assert len(opened) > 80
    assert "/office/petitions/1/triage" in opened
    assert "/office/tasks" in opened
    assert ("/office/supervision" in opened) == ("/promises" in public) == bool(modules)


@pytest.mark.slow
def test_forms_and_workbook_have_the_profile_and_examples_are_not_imported(commune):
    _, clerk = commune
    clerk.follow(save_profile(clerk, "ưu lộc"))
    name = "Hội đồng nhân dân xã Ưu Lộc"
    assert 'name="name"' not in clerk.open("/office/portal-look").text
    page = html.fromstring(clerk.open("/office/import").text)
    assert page.xpath("//input[@name='council' or @name='venue']/@value") == [name, "Hội trường xã"]
    workbook = clerk.browser.get(page.xpath("//a[contains(@href, 'template')]/@href")[0]).content
    book = load_workbook(io.BytesIO(workbook))
    assert book["Kỳ họp"]["B6"].value == name
    assert left_out(read_session(workbook)) == ["example@6"] * 9
    document = json.loads(session_file())
    document["session"] = {"name": "Kỳ họp thứ 9", "number": "9"}
    handed_in(clerk, json.dumps(document).encode())
    preview = html.fromstring(clerk.page).xpath("string(//main)")
    assert name in preview
    assert "Hội trường xã" in preview
