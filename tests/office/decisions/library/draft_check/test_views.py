"""The check appears wherever a draft is read, for those who may read it."""

import re

import pytest

from db.engine import write
from hub.auth.service import Door
from hub.meeting.state.host_state import MeetingPurpose
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import pages
from tests.hub.meeting.sentences import CLERK
from tests.office.decisions.library.draft_check.samples import AID, AID_TEXT, add
from tests.office.decisions.record.resolutions import council
from tests.office.planning.invitations.helpers import MEETING, OWN
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.meetings.council import LEGAL, Council

pytestmark = pytest.mark.slow

DRAFT = f"Căn cứ Điều 2 {AID};\nQUYẾT NGHỊ:\nĐiều 1. Giao <i>Sở Kế hoạch và Đầu tư thực hiện."


def test_clerk_and_committee_follow_the_library_and_the_newest_version(office):
    Council(office).planned(LEGAL, purpose=MeetingPurpose.APPRAISAL)
    office.hub.start()
    head, member = office.visitor("A10", Door.SEAT), office.visitor("A12", Door.SEAT)
    clerk = office.visitor(CLERK)
    item = re.findall(r'<option value="1:([^"]+)"', clerk.open(MEETING).text)[0]
    clerk.fill_in(f"{MEETING}/papers", **{"draft-2": f"1:{item}"})
    with papers_in(office.hub.data) as papers:
        version = council.draft(papers, item, DRAFT)
        for place, closed in ((item, {"to": ["A20"]}), ("", {"issued": False})):
            hidden = council.draft(papers, place, "Điều 1. Giao Sở GTVT.", **closed)
            assert member.open(f"/shelf/versions/{hidden}/check").status_code == 404
        tablet = f"/shelf/versions/{version}/check?language=en"
        assert member.open(tablet).json()["summary"] == "1 warning · 1 citation not verified"

        key = add(papers.office, 1, AID_TEXT)
        add(papers.office, 2, f"Điều 1. Bãi bỏ toàn bộ {AID}.")
        in_office = clerk, f"/office/documents/versions/{version}"
        for visitor, path in (in_office, (head, MEETING), (member, OWN)):
            page = visitor.open(path).text
            assert "2 warnings" in page
            assert "&lt;i&gt;<mark>Sở Kế hoạch và Đầu tư</mark> thực hiện" in page
            assert "GTVT" not in page
            link, anchor = re.findall(rf'href="([^"]+/{key})#(\w+)"', page)[0]
            assert f'id="{anchor}"' in visitor.open(link).text

        papers.revise(version, ["Điều 1. Giao Sở Tài chính thực hiện."], issued=False)
        assert "No warnings found" in member.open(OWN).text
        papers.withdraw(version)
        assert member.open(tablet).status_code == 404


def test_a_resolution_is_checked_until_it_is_issued(office):
    with papers_in(office.hub.data) as papers:
        office.hub.prepare(council.planned(), *council.script())
        office.hub.start()
        secretary = office.visitor("S1")
        council.settled(secretary)
        council.give_text(secretary, "roads", DRAFT)
        assert "1 warning" in council.settled(secretary, council.page_of("roads"))
        council.submit(secretary, "roads")
        assert "1 warning" in council.settled(secretary, council.page_of("roads"))
        council.issue(papers, "roads")
        assert "1 warning" not in council.settled(secretary, council.page_of("roads"))


def test_no_warnings_is_said_only_of_a_text_that_was_checked_in_full(office):
    clerk, clean = office.opens().visitor(CLERK), "Điều 1. Giao Sở Tài chính thực hiện."
    with papers_in(office.hub.data) as papers:

        def summary(version):
            return clerk.open(f"/shelf/versions/{version}/check?language=en").json()["summary"]

        version = papers.add([clean, "Điều 2. Hiệu lực."], kind=Kind.DRAFT_RESOLUTION)
        assert summary(version) == "No warnings found"
        for unread, said in ((2, "Only part of the text was checked"), (1, "Not checked yet")):
            with write(papers.office) as connection:  # a scan that waits for OCR
                scan = pages.update().filter_by(number=unread)
                connection.execute(scan.values(scanned=True, text=None, paragraphs=[]))
            assert summary(version) == said
        citing = council.draft(papers, "", f"Căn cứ {AID};\n{clean}")
        assert summary(citing) == "1 citation not verified"
        half = council.draft(papers, "", f"Căn cứ Nghị quyết 09/2021 của HĐND tỉnh;\n{clean}")
        assert summary(half) == "1 citation not verified"
