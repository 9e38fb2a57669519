"""The delegates' copy of an invitation follows the one that is signed."""

import pytest

from office.casework.petitions.tables import meetings
from tests.office.casework.petitions.meetings.planning import ONE, add_communes, plan
from tests.office.papers.paperwork.in_word import answer, edited, upload
from tests.office.papers.paperwork.issuing import issue_paper
from tests.office.secretariat import read_pdf

PAPER = "/office/papers/voter-meeting/1"


@pytest.mark.slow
def test_a_moved_meetings_copy_has_no_number_until_it_is_corrected(backoffice):
    def copy():
        return " ".join(read_pdf(clerk.open(f"{ONE}/files/giay-moi.pdf").content).split())

    add_communes(backoffice.office)
    plan(clerk := backoffice.clerk, day="10/12/2026", venue="Thôn 3")
    clerk.open(f"{PAPER}/text")
    clerk.follow(clerk.fill_in(f"{PAPER}/text", text="Có xe đưa đón."))
    issue_paper(backoffice, "voter-meeting:1")
    assert all(words in copy() for words in ("01/GM-HĐND", "Thôn 3", "Có xe đưa đón"))
    clerk.open(f"{ONE}/edit")
    clerk.follow(clerk.fill_in(f"{ONE}/edit", venue="Thôn 7"))
    assert [words in copy() for words in ("01/GM-HĐND", "Thôn 3", "Thôn 7")] == [False, False, True]
    clerk.open(PAPER)
    clerk.follow(clerk.send(f"{PAPER}/correct"))
    issue_paper(backoffice, "correction:1")
    assert all(words in copy() for words in ("02/GM-HĐND", "mời số 01/GM-HĐND", "Thôn 7", "Có xe"))


@pytest.mark.slow
def test_a_venue_that_was_changed_in_word_moves_the_meeting_at_issue(backoffice):
    add_communes(backoffice.office)
    plan(clerk := backoffice.clerk, day="10/12/2026", venue="Thôn 3")
    file = clerk.open(f"{PAPER}/file?as=docx").content
    upload(clerk, PAPER, edited(file, {"Thôn 3": "Nhà văn hóa thôn 7"}))
    clerk.follow(answer(clerk, PAPER, "ask"))
    assert "Địa điểm: Thôn 3 → Nhà văn hóa thôn 7" in clerk.text()
    assert backoffice.rows(meetings, "venue") == [("Thôn 3",)]
    assert "Thôn 3" in read_pdf(clerk.open(f"{ONE}/files/giay-moi.pdf").content)
    issue_paper(backoffice, "voter-meeting:1")
    assert backoffice.rows(meetings, "venue") == [("Nhà văn hóa thôn 7",)]
    copy = " ".join(read_pdf(clerk.open(f"{ONE}/files/giay-moi.pdf").content).split())
    assert all(words in copy for words in ("01/GM-HĐND", "Nhà văn hóa thôn 7"))
