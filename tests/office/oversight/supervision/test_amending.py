"""A notice that names other bodies or days changes the supervision only when it is issued."""

import pytest

from hub.catalogue import text
from hub.errors import UserError
from office.casework.tasks.tables import tasks
from office.kit.tabular.cells import format_value
from office.oversight.supervision.tables import bodies, supervisions
from tests.office.casework.tasks.workshop import DAY
from tests.office.oversight.supervision.helpers import (
    CONCLUDED,
    CONCLUSION,
    NOTICE,
    ONE,
    form_delegation,
    numbering,
    plan,
    said,
    send,
    shop,
)
from tests.office.papers.paperwork.corrections_helpers import begin
from tests.office.papers.paperwork.in_word import answer, edited, questions, upload
from tests.office.papers.paperwork.issuing import issue_paper, last_edition, submit_paper

__all__ = ["shop"]

pytestmark = pytest.mark.slow
SUBJECT = "supervision:1:notice"


@pytest.fixture
def house(shop):
    plan(shop, bodies="Sở Y tế", answers_due=format_value(shop.today + 40 * DAY))
    form_delegation(shop)
    shop.house.today = shop.today
    return shop.house


def ask_in_word(clerk, page, changes):
    upload(clerk, page, edited(clerk.open(f"{page}/file?as=docx").content, changes))
    clerk.follow(answer(clerk, page, "ask", "record"))
    assert questions(clerk) == {}


def owed(house):
    return [row[:2] for row in house.rows(tasks, "body", "due", "status") if row[2] != "withdrawn"]


def test_the_notices_body_gets_the_task_and_a_correction_moves_it_again(house):
    clerk, due = house.clerk, house.today + 40 * DAY
    ask_in_word(clerk, NOTICE, {"Sở Y tế": "Sở Tài chính"})
    assert (house.rows(bodies, "body"), owed(house)) == ([("Sở Y tế",)], [])
    first = issue_paper(house, SUBJECT)
    assert "Sở Y tế" not in first.recipients
    assert (first.recipients[0], owed(house)) == ("Sở Tài chính", [("Sở Tài chính", due)])
    assert text("vi", "paperwork.outdated_issued") not in said(clerk, NOTICE)

    subject, later = begin(house, SUBJECT), due + 7 * DAY
    page = f"/office/papers/correction/{first.id}"
    ask_in_word(clerk, page, {"Sở Tài chính": "Sở Nội vụ", format_value(due): format_value(later)})
    assert owed(house) == [("Sở Tài chính", due)]
    correction = issue_paper(house, subject)
    assert owed(house) == [("Sở Nội vụ", later)]
    assert {"Sở Nội vụ", "Sở Tài chính"} <= set(correction.recipients)


def test_a_request_is_withdrawn_and_the_paper_reads_as_before(house):
    clerk = house.clerk
    ask_in_word(clerk, NOTICE, {"Sở Y tế": "Sở Tài chính"})
    clerk.follow(clerk.send(f"{NOTICE}/settle", withdraw="bodies"))
    assert "Sở Tài chính" not in clerk.text()
    assert issue_paper(house, SUBJECT).recipients[0] == "Sở Y tế"


def test_a_request_that_the_record_has_overtaken_stops_the_paper(house):
    clerk, last = house.clerk, house.today + 90 * DAY
    ask_in_word(clerk, NOTICE, {format_value(last): format_value(last + DAY)})
    send(clerk, f"{ONE}/edit", last_day=format_value(last + 2 * DAY))
    assert text("vi", "paperwork.request_lapsed") in said(clerk, NOTICE)
    clerk.fill_in(f"{NOTICE}/submit")
    assert last_edition(house, SUBJECT) is None


def test_the_record_is_compared_again_at_issue(house, monkeypatch):
    clerk, last = house.clerk, house.today + 90 * DAY
    ask_in_word(clerk, NOTICE, {format_value(last): format_value(last + DAY)})
    edition = submit_paper(house, SUBJECT)
    send(clerk, f"{ONE}/edit", last_day=format_value(last + 2 * DAY))
    monkeypatch.setattr("tests.office.papers.paperwork.issuing.submit_paper", lambda *_: edition)
    with pytest.raises(UserError, match="request_overtaken"):
        issue_paper(house, SUBJECT)
    assert (house.rows(supervisions, "last_day"), owed(house)) == ([(last + 2 * DAY,)], [])


def test_a_day_that_the_form_would_refuse_cannot_be_asked_for(house):
    clerk, due = house.clerk, format_value(house.today + 40 * DAY)
    file = clerk.open(f"{NOTICE}/file?as=docx").content
    upload(clerk, NOTICE, edited(file, {due: format_value(house.today + 200 * DAY)}))
    answer(clerk, NOTICE, "ask")
    assert clerk.refusal() == text("vi", "supervision.after_last")


def test_a_correction_of_a_conclusion_asks_only_about_changed_work(house):
    clerk = house.clerk
    send(clerk, f"{CONCLUSION}/text", text=CONCLUDED.replace("mua", "phải mua"))
    clerk.open(CONCLUSION)
    assert questions(clerk) == {}
    first = issue_paper(house, "supervision:1:conclusion")
    begin(house, "supervision:1:conclusion")
    page = f"/office/papers/correction/{first.id}"
    for old, new, count in (("Còn thiếu", "Thiếu", 0), ("Y tế", "Tài chính", 1)):
        send(clerk, f"{page}/text", text=CONCLUDED.replace("mua", "phải mua").replace(old, new))
        clerk.open(page)
        assert len(questions(clerk)) == count


def test_a_number_from_elsewhere_is_refused_for_words_that_differ(house):
    clerk = house.clerk
    file = clerk.open(f"{NOTICE}/file?as=docx").content
    assert numbering(NOTICE) in clerk.open(NOTICE).text
    upload(clerk, NOTICE, edited(file, {"Sở Y tế": "Sở Tài chính"}))
    assert numbering(NOTICE) not in clerk.open(NOTICE).text
    assert text("vi", "paperwork.unsettled") in said(clerk, numbering(NOTICE))
    answer(clerk, NOTICE, "ask", "record")
    assert numbering(NOTICE) not in clerk.open(NOTICE).text
    assert text("vi", "supervision.asks_for_change") in said(clerk, numbering(NOTICE))
