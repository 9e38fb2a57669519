"""Reading a version in the office."""

import pytest

from tests.hub.meeting.sentences import CHAIR
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.papers import Papers

pytestmark = pytest.mark.slow


def test_a_version_opens_where_the_sought_words_are(office: Secretariat, papers: Papers) -> None:
    at = f"/office/documents/versions/{papers.add(issued=False)}"
    clerk = office.opens().visitor("C1")
    clerk.open(f"{at}?q=dai+bieu")
    assert "Page 3 of 3" in clerk.page
    assert clerk.page.count("<rect x=") == 1
    assert "<mark>đại biểu</mark>" in clerk.page
    for typed, shown in (("2", 2), ("99", 3), ("-1", 1), ("x", 1)):
        clerk.open(f"{at}?page={typed}&q=%25%00%22")
        assert f"Page {shown} of 3" in clerk.page
    assert "No page has" in clerk.open(f"{at}?q=lua+dai+bieu").text
    assert clerk.browser.get(f"{at}/original").content.startswith(b"%PDF")
    assert clerk.open("/office/documents/versions/77").status_code == 404


def test_whoever_had_a_withdrawn_version_is_told_why(office: Secretariat, papers: Papers) -> None:
    had, never = papers.add(), papers.add(to=["A5"])
    papers.withdraw(had)
    papers.withdraw(never)
    chair, clerk = office.opens().visitor(CHAIR), office.visitor("C1")
    at = "/office/documents/versions"
    for page in (f"{at}/{had}", f"{at}/{had}/original"):
        answer = chair.open(page)
        assert answer.status_code == 400
        assert "was withdrawn. Reason: Trang 2 mờ" in answer.text
    assert "Trang 2 mờ" not in chair.open(f"{at}/{never}").text
    assert "Trang 2 mờ" in clerk.open(f"{at}/{never}").text
