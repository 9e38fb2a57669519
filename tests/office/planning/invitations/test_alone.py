"""A committee's head with only a PIN organizes a meeting, and reaches nothing else."""

import html
import re
from functools import partial
from io import BytesIO

import pytest
from docx import Document

from hub.auth.service import Door
from hub.meeting.state.host_state import MeetingPurpose
from office.kit.registry import pages
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import paper_items
from office.sessions.meetings.rules import Guest
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.planning.invitations.helpers import MEETING, OWN, USUAL, send, start
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.documents.notes.device import Device
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.meetings.council import BUDGET, GROUP, LEGAL, STANDING, Council

pytestmark = pytest.mark.slow

NEW = "/my/invitations/new"
WARNING = "Not every member can read the file"


def asks_for_password(visitor: Visitor, path: str) -> bool:
    return visitor.browser.get(path).headers.get("location") == "/sign-in/staff"


def links_in(page: str) -> set[str]:
    return {html.unescape(path) for path in re.findall(r'<a[^>]* href="(/office[^"#]*)', page)}


def test_a_head_invites_prints_and_cancels(office: Secretariat) -> None:
    start(office)
    member = office.visitor("A12", Door.SEAT)
    assert "Cán bộ 6" not in member.open(NEW).text
    token = re.findall(r'name="token" value="([^"]+)"', member.page)[0]
    assert member.browser.post(NEW, data=USUAL | {"token": token}).status_code == 403
    head = office.visitor("A10", Door.SEAT)
    send(head, NEW, 400, **USUAL | {"body": BUDGET})
    assert "A20 · Trưởng, Ban Kinh tế" in head.page  # not the older post as a plain member
    send(head, NEW, **USUAL, outside="Lê An - Trưởng phòng Văn hóa - Xã hội - an@example.test")
    with papers_in(office.hub.data) as papers, papers.change() as tx:
        tx.insert(paper_items, session=2, item="2")
    printed = Document(BytesIO(head.browser.get(f"{MEETING}/invitation?docx").content))
    assert {paragraph.text for paragraph in printed.paragraphs} >= {
        "- Ông (bà) Lê An, Trưởng phòng Văn hóa - Xã hội;",
        "Thời gian: 08 giờ 00, Thứ Ba, ngày 26 tháng 3 năm 2041.",
        "1. Phí",
        "2. Nội dung chỉ dùng bản giấy",
    }
    assert member.browser.get(MEETING).headers["location"] == OWN
    send(head, f"{MEETING}/cancel")
    assert asks_for_password(head, MEETING)


def test_a_pin_opens_only_the_meetings_that_one_leads(office: Secretariat) -> None:
    council = Council(office)
    council.held(STANDING)
    other = council.held(LEGAL)
    with papers_in(office.hub.data) as papers:
        of_council = papers.add(session=1)
    office.hub.start()
    clerk = office.visitor(CLERK)
    clerk.open(f"/office/meetings/{other}/papers/minutes")
    assert clerk.fill_in(f"/office/meetings/{other}/papers/minutes/submit").is_redirect
    chair = office.visitor(CHAIR, Door.SEAT)
    routes = [page.path for page in pages() if page.get and page.path.startswith("/office")]
    for number in (1, other):
        paths = (re.sub(r"\{.*?\}", "1", one.replace("{session}", str(number))) for one in routes)
        assert [path for path in paths if chair.browser.get(path).is_success] == ["/office/signing"]
    assert "Ban Pháp chế" not in chair.open("/office/signing").text
    assert chair.browser.get(f"/office/documents/versions/{of_council}/original").status_code == 404


def test_no_link_asks_a_head_for_a_password_or_says_session(office: Secretariat) -> None:
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    Council(office).held(STANDING, chair="A2")
    with papers_in(office.hub.data) as papers:
        papers.add(session=2, item="1")
    office.hub.start()
    head = office.visitor("A2", Door.SEAT)
    head.open(f"{MEETING}/papers/conclusions")
    assert head.fill_in(f"{MEETING}/papers/conclusions/submit").is_redirect
    assert head.browser.get("/office/signing/1/pdf").content.startswith(b"%PDF")
    assert "In để ký" in head.open(f"{MEETING}/papers/conclusions").text
    assert "/office/signing/sign" not in head.page  # no certificate would be trusted
    assert "Văn bản chờ ký: 1" in head.open("/my").text
    assert "Văn bản chờ cấp số: 1" in office.visitor(CLERK).open("/office").text
    assert f'class="key gold" href="{MEETING}/papers/' in head.open(MEETING).text
    waiting = {MEETING: ""}
    seen = set()
    faults = []
    while waiting:
        path, origin = waiting.popitem()
        seen.add(path)
        response = head.browser.get(path, follow_redirects=True)
        if response.url.path == "/sign-in/staff":
            faults.append((origin, path))
        elif "html" in response.headers["content-type"]:
            faults += [(path, hit) for hit in re.findall("(?i)[^>]*kỳ họp[^<]*", response.text)]
            found = {link.partition("?")[0] for link in links_in(response.text)}
            waiting |= dict.fromkeys(found - seen, path)
    assert faults == []
    assert seen >= {f"{MEETING}/papers/minutes", "/office/sessions/2/documents/intake"}


def test_members_get_the_dossier_that_they_appraise(office: Secretariat) -> None:
    Council(office).planned(LEGAL, purpose=MeetingPurpose.APPRAISAL)
    office.hub.start()
    head = office.visitor("A10", Door.SEAT)
    item = re.findall(r'<option value="1:([^"]+)"', head.open(MEETING).text)[0]
    head.fill_in(f"{MEETING}/papers", **{"draft-2": f"1:{item}"})
    assert f"/office/sessions/1/documents/items/{item}" in office.visitor(CLERK).open(MEETING).text
    member = office.visitor("A12", Door.SEAT)
    with papers_in(office.hub.data) as papers:
        sent = papers.add(item=item, title="Tệp đã gửi")
        papers.add(item=item, title="Tệp nội bộ", issued=False)
        papers.add(item=item, title="Tệp riêng", to=["A20"])
        papers.add(title="Tệp khác")
        for visitor, path in ((head, MEETING), (member, OWN)):
            assert re.findall("Tệp [^<]+", visitor.open(path).text) == ["Tệp đã gửi"]
        shelf = member.open("/shelf?session=2").json()["documents"]
        assert [(one["title"], one["item"]) for one in shelf] == [("Tệp đã gửi", "2")]
        papers.withdraw(sent)
    assert member.open("/shelf?session=2").json()["documents"] == []


def test_a_committee_reads_its_file_unissued_and_nobody_else_does(office: Secretariat) -> None:
    council = Council(office)
    council.planned(LEGAL, purpose=MeetingPurpose.APPRAISAL, guests=(Guest(person="A30"),))
    of_group = council.planned(GROUP, purpose=MeetingPurpose.APPRAISAL)
    office.hub.start()
    head, member = office.visitor("A10", Door.SEAT), office.visitor("A12", Door.SEAT)
    item = re.findall(r'<option value="1:([^"]+)"', head.open(MEETING).text)[0]
    head.fill_in(f"{MEETING}/papers", **{"draft-2": f"1:{item}"})
    assert WARNING in head.open(MEETING).text
    grouped = office.visitor("A40", Door.SEAT)
    grouped.open(f"/office/meetings/{of_group}")
    assert grouped.fill_in(
        f"/office/meetings/{of_group}/papers", **{"draft-2": f"1:{item}"}
    ).is_redirect

    def listed(session: int) -> list[str]:
        return [
            one["title"] for one in member.open(f"/shelf?session={session}").json()["documents"]
        ]

    with papers_in(office.hub.data) as papers:
        add = partial(papers.add, ["Điều 1"], item=item, issued=False, body="Sở Tài chính")
        draft = add(kind=Kind.DRAFT_RESOLUTION, title="Tệp dự thảo")
        other = add(title="Tệp so sánh")
        add(title="Tệp nội bộ", body="Văn phòng")
        add(kind=Kind.VERIFICATION, title="Tệp thẩm tra")
        add(kind=Kind.DRAFT_RESOLUTION, title="Tệp khác", item="")
        assert listed(2) == []  # the head has only linked it herself
        assert head.browser.get(f"/shelf/versions/{draft}/pdf").status_code == 404
        assert WARNING in head.open(MEETING).text
        clerk = office.visitor(CLERK)
        for meeting in (MEETING, f"/office/meetings/{of_group}"):
            clerk.open(meeting)
            assert clerk.fill_in(f"{meeting}/papers", **{"draft-2": f"1:{item}"}).is_redirect
        assert listed(2) == ["Tệp dự thảo", "Tệp so sánh"]
        assert set(re.findall("Tệp [^<]+", member.open(OWN).text)) == set(listed(2))
        assert listed(1) == []
        assert WARNING not in head.open(MEETING).text
        add(kind=Kind.ANNEX, title="Tệp riêng", to=["A10"])
        assert "Tệp riêng" not in listed(2)
        assert WARNING in head.open(MEETING).text
    pdf = f"/shelf/versions/{draft}/pdf"
    assert pdf in member.open("/my").text
    readers = (member, grouped, office.visitor("A30", Door.SEAT))
    assert [one.browser.get(pdf).status_code for one in readers] == [200, 404, 404]
    device = Device(member)
    assert device.save(device.edit(draft, page=1), device.edit(other, page=1)) == [None, None]
    assert len(device.texts()) == 2
    clerk.open(delete := f"/office/sessions/1/documents/versions/{other}/delete")
    assert clerk.fill_in(delete).is_redirect
    assert len(device.texts()) == 1
    send(head, f"{MEETING}/cancel")
    assert member.browser.get(pdf).status_code == 404
