"""What closing, annulling and taking back do to a supervision's reports, papers and numbers."""

import pytest
from sqlalchemy import select

from hub.auth.service import Door
from office.casework.tasks import extensions as task_extensions
from office.casework.tasks import store
from office.casework.tasks.tables import extensions, tasks
from office.council.units.addresses import remember_address
from office.kit.tabular.cells import format_value
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from tests.hub.auth.hall import SON
from tests.office.casework.tasks.doing.helpers import deliver, link_in
from tests.office.casework.tasks.missed_deadlines_helpers import figures
from tests.office.casework.tasks.workshop import DAY, Workshop
from tests.office.kit.notices.helpers import ADDRESS, MailServer
from tests.office.oversight.supervision.helpers import (
    HEAD,
    NOTICE,
    ONE,
    OUTLINE,
    PAPERS,
    PLAN,
    form_delegation,
    numbering,
    plan,
    said,
    send,
)
from tests.office.oversight.supervision.visits.travelling import plan as plan_visit
from tests.office.papers.paperwork.issuing import issue_paper
from tests.office.secretariat import read_pdf

pytestmark = pytest.mark.slow


@pytest.fixture
def shop(backoffice):
    """The notice to three bodies is submitted."""
    shop = Workshop(backoffice)
    plan(shop, bodies="Sở Y tế\nSở Xây dựng\nHội Đông y")
    form_delegation(shop)
    backoffice.clerk.open(NOTICE)
    backoffice.clerk.fill_in(f"{NOTICE}/submit")
    return shop


def issue(shop):
    """The first body is overdue, the second has reported, and the third still has time."""
    with shop.change() as tx:
        operations.number_on_paper(tx, 1, next_number(tx.connection, "notice", shop.today))
        operations.issue_scan(tx, 1, tx.connection.scalar(select(outgoing.c.pdf)))
        store.amend(tx, 1, due=shop.today - DAY, first_due=shop.today - DAY)
    shop.judge(shop.report(2, body=shop.roads))


def close(shop):
    send(shop.house.clerk, f"{ONE}/close", reason="Dừng")


def drop(shop):
    send(shop.house.clerk, f"{ONE}/edit", bodies="Sở Xây dựng\nHội Đông y")


def annul(shop):
    with shop.change() as tx:
        operations.annul(tx, 1, "Sai ngày")


def record(shop, notation, paper=NOTICE):
    typed = {"notation": notation, "day": format_value(shop.today)}
    return send(shop.house.clerk, numbering(paper), **typed).status_code


@pytest.mark.parametrize("step", [close, drop, annul])
def test_a_silent_body_still_counts(shop, step):
    issue(shop)
    step(shop)
    assert shop.read(1, "status") == ("not_implemented",)
    assert figures(shop, shop.health) == (0, 1)
    page = said(shop.house.clerk, ONE)
    assert "1 trong 3 đã nộp" in page
    assert "Đã nộp đủ" not in page


def test_reopening_restores_the_reports_and_the_request_for_time(shop):
    issue(shop)
    with shop.change(SON) as tx:
        task_extensions.refer(tx, task_extensions.ask(tx, 1, shop.today + DAY, "Thiếu số liệu"))
    close(shop)
    assert shop.house.rows(extensions, "state") == [("lapsed",)]
    shop.house.clerk.open(ONE)
    shop.house.clerk.fill_in(f"{ONE}/reopen")
    assert shop.house.rows(extensions, "state") == [("referred",)]
    assert shop.house.rows(tasks, "status") == [("not_done",), ("done",), ("not_done",)]


def test_a_second_notice_needs_a_new_number_and_counts_each_body_once(shop):
    issue(shop)
    annul(shop)
    for notation in ("01/TB-HĐND", "số 1 / tb-hdnd"):
        assert record(shop, notation) == 400
        assert "Số 01/TB-HĐND đã hủy" in shop.house.clerk.text()
    assert record(shop, "2/TB-HDND") == 303
    assert record(shop, "02/TB-HĐND", PLAN) == 400
    with shop.change() as tx:
        assert next_number(tx.connection, "notice", shop.today).number == 3
    assert shop.read(1, "status", "source_title") == ("not_done", "Thông báo giám sát 2/TB-HDND")
    assert shop.read(1, "source_change") == ("",)
    assert figures(shop, shop.health) == (0, 1)
    assert "1 trong 3 đã nộp" in said(shop.house.clerk, ONE)


def test_the_head_takes_a_submitted_notice_back(shop):
    head = shop.house.signed_in(HEAD, Door.DESK)
    head.open(NOTICE)
    assert head.fill_in(f"{NOTICE}/take-back", seen="7").status_code == 400
    assert head.fill_in(f"{NOTICE}/take-back").status_code == 303
    assert shop.house.rows(outgoing, "state") == [("returned",)]
    assert send(head, f"{ONE}/edit", bodies="Sở Y tế").status_code == 303


def test_a_body_opens_the_notice_of_its_own_task_while_it_is_issued(shop):
    issue(shop)
    official = shop.official()
    assert 'href="/office/work/1/notice"' in official.open("/office/work/1").text
    assert "Lê An, bác sĩ" in read_pdf(official.open("/office/work/1/notice").content)
    for other in (2, shop.give()):
        assert official.open(f"/office/work/{other}/notice").status_code == 404
    annul(shop)
    assert "đã hủy số" in said(official, "/office/work/1/notice")


def test_a_body_reads_the_correction_of_its_notice(shop):
    issue(shop)
    clerk = shop.house.clerk
    clerk.open(NOTICE)
    correction = clerk.follow(clerk.fill_in(f"{NOTICE}/correct"))
    send(clerk, f"{correction}/text", text="Báo cáo gửi kèm bản điện tử.")
    issue_paper(shop.house, "correction:1")
    printed = read_pdf(shop.official().open("/office/work/1/notice").content)
    assert all(words in printed for words in ("bản điện tử", "01/TB-HĐND", "TÌNH HÌNH CHUNG"))
    assert len(shop.house.rows(tasks, "id")) == 3
    assert "02/TB-HĐND" in said(clerk, ONE)
    assert f'href="{correction}"' in clerk.page


def test_a_typed_number_keeps_the_words_of_its_day(shop):
    clerk = shop.house.clerk
    clerk.open(NOTICE)
    clerk.fill_in(f"{NOTICE}/take-back")
    send(clerk, f"{OUTLINE}/text", text="Số thuốc còn thiếu.")
    assert record(shop, "09/TB-ĐGS") == 303
    send(clerk, f"{ONE}/edit", scope="Cả trạm y tế.")
    page = said(clerk, NOTICE)
    assert "Số 09/TB-ĐGS" in page
    assert not any(words in page for words in ("Cả trạm y tế", "rút về", "Trình ký"))
    assert [clerk.open(f"{paper}/text").status_code for paper in (NOTICE, OUTLINE)] == [404, 404]
    printed = read_pdf(shop.official().open("/office/work/1/notice").content)
    assert all(words in printed for words in ("09/TB-ĐGS", "Số thuốc còn thiếu", "không thay bản"))
    send(clerk, numbering(NOTICE, "unrecord"))
    assert "Cả trạm y tế" in said(clerk, NOTICE)


def test_the_address_that_a_release_stored_leads_to_the_paper(shop):
    clerk, former = shop.house.clerk, f"{ONE}/papers/report"
    assert clerk.follow(clerk.open(former)) == f"{PAPERS}:report"
    for key in ("1:minutes", "01:report", "2:report"):
        assert clerk.open(f"/office/papers/supervision/{key}").status_code == 404


def test_a_body_without_an_account_opens_the_notice_on_its_link(shop):
    with shop.change() as tx:
        remember_address(tx, "Hội Đông y", ADDRESS)
    issue(shop)
    with MailServer() as smtp:
        smtp.start()
        link = link_in(deliver(shop, smtp)[0])
    guest = shop.house.guest()
    assert f"{link}/notice" in guest.open(link).text
    assert guest.open(f"{link}/notice").content.startswith(b"%PDF")
    close(shop)
    assert guest.open(f"{link}/notice").status_code == 400


def test_the_signing_pages_name_the_kind(shop):
    for path in ("/office/signing", "/office/signing/1"):
        assert "Thông báo về việc giám sát" in said(shop.house.clerk, path)


def test_closing_names_silent_bodies_and_planned_visits(shop):
    issue(shop)
    assert plan_visit(shop.house.clerk, [HEAD], place="xã Khe Sến").status_code == 303
    page = said(shop.house.clerk, f"{ONE}/close")
    for name in ("Sở Y tế", "Hội Đông y", "xã Khe Sến"):
        assert name in page
    assert "Sở Xây dựng" not in page
    assert 'name="dependents"' not in shop.house.clerk.page
    close(shop)
    assert said(shop.house.clerk, ONE).count("chưa ban hành") == 2
