"""A paper that has been sent is updated under its own number."""

from datetime import timedelta

import pytest

from office.casework.tasks.tables import tasks
from office.papers.exchange.tables import PATH, copies, enclosures, inbox
from office.papers.incoming.tables import incoming
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import rounds
from tests.office.papers.exchange.post_helpers import both, in_ten_days
from tests.office.papers.registers.desk import OUT, attach, fill, read

pytestmark = pytest.mark.slow

__all__ = ["both"]
SENT, UPDATE = f"{PATH}/out/1", f"{PATH}/out/1/update"


def sent_and_accepted(us, them, **terms: str) -> None:
    us.send(us.issue("về đê"), **terms)
    rounds(us, them)
    them.accept("về đê")
    rounds(them, us)


@pytest.mark.long
def test_an_update_brings_an_annex_and_a_new_deadline_and_is_agreed_or_declined(both):
    us, them = both
    first, later = in_ten_days(us), in_ten_days(us) + timedelta(days=5)
    sent_and_accepted(us, them, due=first.isoformat(), urgency="urgent")
    assert f'href="{UPDATE}"' in us.clerk.open(SENT).text
    attach(us, f"{OUT}/1", b"annex", "Phụ lục II.txt")
    assert fill(us.clerk, UPDATE).status_code == 400
    us.press(UPDATE, reason="Thêm phụ lục II", due=later.isoformat())
    assert "Chờ đồng ý cập nhật" in read(us.clerk, SENT)
    rounds(us, them)
    assert "Thêm phụ lục II" in read(them.clerk, them.page_of("về đê"))
    assert them.rows(enclosures, "name")[-1] == ("Phụ lục II.txt",)
    them.accept("về đê")
    assert them.rows(tasks, "status", "due") == [("withdrawn", first), ("not_done", later)]
    assert them.rows(incoming, "notation", "urgency") == [("01/NQ-HĐND", "urgent")] * 2
    rounds(them, us)
    assert "Đã đồng ý cập nhật" in read(us.clerk, SENT)
    us.press(UPDATE, reason="Hạ độ khẩn", urgency="")
    rounds(us, them)
    them.press(f"{them.page_of('về đê')}/refuse", ground="other", reason="Đã xong việc")
    rounds(them, us)
    assert "Không đồng ý cập nhật: Đã xong việc" in read(us.clerk, SENT)
    assert us.rows(copies, "status", "recall") == [("03", "")]


@on_sqlite
def test_an_open_update_does_not_answer_a_recall(both):
    us, them = both
    sent_and_accepted(us, them)
    us.press(UPDATE, reason="Sửa hạn")
    rounds(us, them)
    us.press(f"{SENT}/recall", reason="Ký nhầm")
    assert us.clerk.open(UPDATE).status_code == 400
    rounds(us, them, us)
    assert us.rows(copies, "recall") == [("13",)]
    them.press(f"{them.page_of('về đê', 'accepted')}/keep", reason="Đã chi tiền")
    rounds(them, us)
    assert us.rows(copies, "recall") == [("16",)]


@on_sqlite
def test_who_had_refused_gets_the_updated_paper_as_a_new_one(both):
    us, them = both
    us.know(name="Sở Y tế", code="H1.11")
    us.send(us.issue("về đê", b"", us.other, "Sở Y tế"))
    rounds(us, them)
    them.press(f"{them.page_of('về đê')}/refuse", ground="broken")
    rounds(them, us)
    us.press(UPDATE, reason="Thêm hạn", due=in_ten_days(us).isoformat())
    us.send(1)
    rounds(us, them)
    assert them.rows(inbox, "state", "updates", "due")[1:] == [("waiting", "", in_ten_days(us))]


@on_sqlite
@pytest.mark.parametrize(
    ("choice", "columns", "expected"),
    [
        ({}, {}, ("withdrawn", "")),
        ({"dependents": "keep"}, {}, ("not_done", "")),
        ({"dependents": "later"}, {}, ("not_done", "gone")),
        ({}, {"owner": "another"}, ("not_done", "gone")),
    ],
)
def test_returning_a_recalled_paper_does_what_its_page_says(both, choice, columns, expected):
    us, them = both
    sent_and_accepted(us, them, due=in_ten_days(us).isoformat())
    with them.change() as tx:
        tx.update(tasks, 1, product="Báo cáo", **columns)
    us.press(f"{SENT}/recall", reason="Ký nhầm")
    rounds(us, them)
    page = them.page_of("về đê", "accepted")
    assert "NV-0001" in read(them.clerk, page)
    them.press(page, act="give_back", **choice)
    assert them.rows(tasks, "status", "source_change") == [expected]
