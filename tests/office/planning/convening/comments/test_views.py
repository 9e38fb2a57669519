"""Delegates comment through the seat's door; the office collects."""

import pytest

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from office.sessions.documents.tables import paper_items
from tests.office.planning.convening.views_helpers import opened, page
from tests.office.secretariat import ONE
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.members.council import SECRET, SIX, council, words_of

OWN, COLLECTED = "/my/comments/1", f"{ONE}/comments"


def comment(delegate, target, text):
    page(delegate, path := f"{OWN}/write?{target}")
    delegate.follow(delegate.fill_in(path, text=text))


@pytest.mark.timeout(60)
def test_comments_reach_the_office_and_nobody_else(office):
    clerk = opened(office)
    four, five = (office.visitor(one, Door.SEAT) for one in ("A4", "A5"))
    with papers_in(office.hub.data) as papers:
        version = papers.add(["Một"], item="5", title="Dự toán", to=["A5"])
        comment(five, f"version={version}", "Trang 2 <i>sai\nsố")
        comment(five, "item=2", "Nói hớ")
        comment(five, "item=2", "")
        comment(four, "item=3", "Sắp thành mật")
        comment(four, "item=", "Nên họp sớm")
        with papers.change() as tx:
            tx.insert(paper_items, session=1, item="3")
    text = page(four, OWN)
    assert not [words for words in ("Trang 2", "Dự toán", SECRET, "thành mật") if words in text]
    for hidden in (f"version={version}", "item=6", "item=none"):
        assert four.open(f"{OWN}/write?{hidden}").status_code == 404
    assert "2 góp ý mới" in page(clerk, "/office")
    assert "Trang 2 <i>sai số" in page(clerk, COLLECTED)
    comment(four, "item=", "Nên họp muộn")
    clerk.follow(clerk.send(COLLECTED))
    assert "Đã đọc 1 góp ý" in clerk.text(), "what changed after the page was shown stays new"
    assert "Văn phòng đã đọc" in page(five, OWN)
    words = words_of(clerk.browser.get(f"{COLLECTED}/file").content)
    assert "Dự toán, lần 1\nNguyễn Văn A5, Tổ 5\nTrang 2 <i>sai\nsố" in words
    assert not [gone for gone in ("Nói hớ", "thành mật", "họp sớm") if gone in words]


@pytest.mark.long
def test_an_item_that_is_taken_up_takes_no_more_comments(office):
    here = RecordAttendance(sitting="B1", people=tuple(SIX), kind=AttendanceKind.PRESENT)
    office.opens(
        council(), ("C1", here), ("A1", OpenSitting(sitting="B1")), ("A1", StartItem(item="1"))
    )
    four = office.visitor("A4", Door.SEAT)
    waiting = f"{OWN}/write?item=2"
    assert "The council is sitting" in page(four, waiting)
    four.page = four.page.replace(waiting, begun := f"{OWN}/write?item=1")
    assert four.fill_in(begun, text="Muộn").status_code == 400
    assert "Comments are closed: the matter has been taken up. Muộn" in four.text()
    assert "Muộn" not in page(office.visitor("C1"), COLLECTED)


@pytest.mark.long
def test_the_menu_counts_no_comments_of_another_session(office):
    here = RecordAttendance(sitting="B1", people=tuple(SIX), kind=AttendanceKind.PRESENT)
    clerk = opened(office, ("C1", here), ("A1", OpenSitting(sitting="B1")))
    comment(office.visitor("A4", Door.SEAT), "item=2", "Nên họp sớm")
    later = office.hub.prepare(council())
    counts = clerk.browser.get("/office/counts").json()
    assert counts[COLLECTED] == 1
    assert f"/office/sessions/{later}/comments" not in counts
