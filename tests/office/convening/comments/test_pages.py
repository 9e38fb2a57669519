"""Delegates comment through the seat's door; the office collects."""

import pytest

from hub.auth.doors import Door
from office.documents.tables import paper_items
from tests.office.convening.test_pages import opened, page
from tests.office.delegates.council import SECRET, words_of
from tests.office.documents.papers import papers_in
from tests.office.secretariat import ONE

OWN, COLLECTED = "/my/comments/1", f"{ONE}/comments"


def comment(delegate, subject, text):
    page(delegate, path := f"{OWN}/write?{subject}")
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
        with papers.change() as c:
            c.insert(paper_items, session=1, item="3")
    text = page(four, OWN)
    assert not [words for words in ("Trang 2", "Dự toán", SECRET, "thành mật") if words in text]
    for hidden in (f"version={version}", "item=6", "item=none"):
        assert four.open(f"{OWN}/write?{hidden}").status_code == 400
    assert "2 góp ý mới" in page(clerk, "/office")
    assert "Trang 2 <i>sai số" in page(clerk, COLLECTED)
    comment(four, "item=", "Nên họp muộn")
    clerk.follow(clerk.send(COLLECTED))
    assert "Đã đọc 1 góp ý" in clerk.text(), "what changed after the page was shown stays new"
    assert "Văn phòng đã đọc" in page(five, OWN)
    words = words_of(clerk.browser.get(f"{COLLECTED}/file").content)
    assert "Dự toán, lần 1\nNguyễn Văn A5, Tổ 5\nTrang 2 <i>sai\nsố" in words
    assert not [gone for gone in ("Nói hớ", "thành mật", "họp sớm") if gone in words]
