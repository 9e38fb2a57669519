"""A supervision from the programme to its closed tasks, and who may touch it."""

import pytest
from sqlalchemy import select

from hub.auth.service import Door
from nghitruong.demo.office.supervision import add_demo_supervisions
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.tables import tasks
from office.council.roster.operations import begin_term
from office.kit.rights.tables import closed_account, mandates, post
from office.kit.tabular.cells import format_value
from office.oversight.supervision.delegation import post_in
from office.oversight.supervision.tables import bodies, members, supervisions
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from office.text.official.document import Official
from office.text.official.files import official_docx
from office.text.official.prose import blocks_of
from tests.hub.auth.hall import ADMIN, CLERK, SON
from tests.office.casework.tasks.workshop import DAY, Workshop
from tests.office.oversight.supervision.helpers import (
    CONCLUDED,
    CONCLUSION,
    HEAD,
    NOTICE,
    ONE,
    OUTLINE,
    PATH,
    form_delegation,
    numbering,
    plan,
    record,
    said,
    send,
    shop,
)
from tests.office.secretariat import read_pdf

__all__ = ["shop"]


@pytest.mark.slow
def test_a_notice_goes_through_the_register_and_makes_the_bodies_report(shop):
    house, clerk = shop.house, shop.house.clerk
    plan(shop, formed_on=format_value(shop.today - 40 * DAY))
    assert house.rows(bodies, "body", "unit") == [shop.health, ("Hội Đông y", None)]
    assert "Chưa thành lập đoàn" in said(clerk, NOTICE)
    form_delegation(shop)
    clerk.open(ONE)
    clerk.follow(clerk.fill_in(f"{ONE}/remind"))
    assert shop.notices(HEAD) == ["joined", "late_notice"]
    send(clerk, f"{OUTLINE}/text", text="I. SỐ THUỐC CÒN THIẾU")
    assert "I. SỐ THUỐC CÒN THIẾU" in read_pdf(clerk.open(f"{OUTLINE}/file").content)
    clerk.open(NOTICE)
    assert clerk.fill_in(f"{NOTICE}/submit", seen="old").status_code == 400
    shown = clerk.page
    for _ in range(2):
        clerk.page = shown
        assert clerk.fill_in(f"{NOTICE}/submit").status_code == 303
    printed = read_pdf(clerk.open(f"{NOTICE}/file").content)
    assert all(it in printed for it in ("SỐ THUỐC CÒN THIẾU", "Lê An, bác sĩ", "trong 20 ngày"))
    assert clerk.open(f"{OUTLINE}/text").status_code == 404
    assert send(clerk, f"{ONE}/edit", bodies="Sở Xây dựng").status_code == 400
    follow_the_notice(shop)


def follow_the_notice(shop: Workshop) -> None:
    house, clerk = shop.house, shop.house.clerk
    with shop.change(ADMIN) as tx:
        operations.number_on_paper(tx, 1, next_number(tx.connection, "notice", shop.today))
        operations.issue_scan(tx, 1, tx.connection.scalar(select(outgoing.c.pdf)))
    owed = ("outline", "outline:1", CLERK, "I. SỐ THUỐC CÒN THIẾU", 1)
    assert house.rows(tasks, "source", "subject", "owner", "quote", "paper") == [owed, owed]
    assert "Hồ sơ đã thay đổi" not in said(clerk, NOTICE)  # though its days are a date now
    shop.report(1)
    assert "1 trong 2 đã nộp" in said(clerk, ONE)
    assert "Đề cương báo cáo Số 01/TB-HĐND" in clerk.text()
    assert send(clerk, f"{ONE}/edit", answers_due=format_value(shop.today)).status_code == 400
    send(clerk, f"{ONE}/edit", bodies="Sở Y tế\nSở Xây dựng")
    assert house.rows(tasks, "status") == [("not_done",), ("withdrawn",), ("not_done",)]
    assert "Hồ sơ đã thay đổi" in said(clerk, NOTICE)
    send(clerk, f"{ONE}/close", reason="Nhầm")
    clerk.open(ONE)
    clerk.fill_in(f"{ONE}/reopen")
    assert house.rows(tasks, "status") == [("not_done",), ("withdrawn",), ("not_done",)]
    with shop.change() as tx:
        operations.annul(tx, 1, "Sai ngày")
    assert house.rows(tasks, "status") == [("not_done",), ("withdrawn",), ("withdrawn",)]
    assert "Đã hủy số: Sai ngày" in said(clerk, ONE)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_conclusion_becomes_tasks_and_is_followed_until_closed(shop):
    clerk = shop.house.clerk
    plan(shop)
    form_delegation(shop)
    assert clerk.open(numbering(CONCLUSION)).status_code == 400
    clerk.open(CONCLUSION)
    assert clerk.hand_in(f"{CONCLUSION}/word", "a.docx", b"no").status_code == 400
    word = Official(kind="KẾT LUẬN", title="Về thuốc", council="HĐND", blocks=blocks_of(CONCLUDED))
    clerk.hand_in(f"{CONCLUSION}/word", "a.docx", official_docx(word))
    clerk.follow(clerk.fill_in(f"{CONCLUSION}/word", all="1"))
    assert clerk.open(f"{CONCLUSION}/file?as=docx").content.startswith(b"PK")
    assert CONCLUSION not in clerk.open("/office/search?q=thiếu+thuốc").text
    with shop.house.office.connect() as connection:
        assert passages_of(connection, "conclusion:1", None) == []
    assert send(clerk, numbering(CONCLUSION), notation="7", day="1/1/2099").status_code == 400
    record(shop, CONCLUSION)
    assert CONCLUSION in clerk.open("/office/search?q=thiếu+thuốc").text
    follow_the_conclusion(shop)


def follow_the_conclusion(shop: Workshop) -> None:
    clerk = shop.house.clerk
    assert "Tách kết luận thành nhiệm vụ" in said(clerk, PATH)
    assert "chưa nhiệm vụ nào được giao" in said(clerk, "/office")
    with shop.house.office.connect() as connection:
        (passage,) = passages_of(connection, "conclusion:1", None)
    assert passage.text == "1. Sở Y tế mua đủ thuốc trong 30 ngày."
    first, second = (shop.give(days=-1, origin=passage.origin) for _ in range(2))
    shop.judge(shop.report(first))
    assert "1 trong 2 nhiệm vụ hoàn thành, 1 nhiệm vụ quá hạn" in said(clerk, ONE)
    assert send(clerk, f"{ONE}/close").status_code == 400
    shop.judge(shop.report(second))
    send(clerk, f"{ONE}/close")
    assert "Đã xong, 2 trong 2 nhiệm vụ hoàn thành" in said(clerk, f"{PATH}?view=list")
    assert clerk.open(f"{ONE}/edit").status_code == 400
    clerk.open(ONE)
    clerk.fill_in(f"{ONE}/reopen")
    send(clerk, numbering(CONCLUSION, "unrecord"))
    assert "Đang soạn" in said(clerk, ONE)


@pytest.mark.both_databases
def test_mistakes_are_named_and_undone_and_others_only_read(shop):
    house, clerk = shop.house, shop.house.clerk
    assert "chưa có cuộc giám sát nào" in said(clerk, PATH)
    assert plan(shop, last_day="1/1/2020", report_due="1/1/2099", by="9").status_code == 400
    assert all(it in clerk.text() for it in ("trước ngày bắt đầu", "đúng hạn kết luận"))
    clerk.follow(plan(shop))
    assert "Thuốc &lt;b&gt;ở xã" in clerk.page
    form_delegation(shop)
    assert send(clerk, f"{ONE}/delegation", head=SON).status_code == 400  # of a supervised body
    assert send(clerk, f"{ONE}/delegation", seen="old").status_code == 400
    twice = send(clerk, f"{ONE}/delegation", head=CLERK, guests="1. Lê An, kỹ sư\n2. Lê An,kỹ sư")
    assert twice.status_code == 400
    assert "“Lê An, kỹ sư” được ghi hai lần" in twice.text
    clerk.follow(send(clerk, f"{ONE}/delegation", head=CLERK, guests=""))
    head = house.signed_in(HEAD, Door.DESK)
    assert head.open(ONE).status_code == 200
    for path in (f"{ONE}/edit", f"{ONE}/close", f"{ONE}/delegation", NOTICE, f"{NOTICE}/file"):
        assert head.open(path).status_code == 404
    assert "Hội đồng nhân dân</option>" not in head.open(f"{PATH}/new").text
    clerk.fill_in(f"{ONE}/undo?undo")
    assert sorted(house.rows(members, "person", "rank")) == [("", "member"), (HEAD, "head")]
    record(shop, NOTICE)
    assert head.open(f"{ONE}/edit").status_code == 200
    assert shop.official().open(ONE).status_code == 403


@pytest.mark.slow
def test_a_wrong_entry_is_undone_and_each_year_has_its_own_programme(shop):
    clerk, committee = shop.house.clerk, shop.found("Ban Pháp chế", HEAD, "committee")
    clerk.follow(plan(shop, by=str(committee.unit)))
    assert shop.house.rows(supervisions, "overseer", "unit") == [committee]
    assert clerk.follow(clerk.fill_in(f"{ONE}/undo?undo")) == PATH
    assert shop.house.rows(supervisions, "id") == []
    plan(shop)
    for basis in ("Nghị quyết 1", "Nghị quyết 2"):
        clerk.follow(send(clerk, f"{PATH}/programme?year=2020", basis=basis))
        assert basis in clerk.text()
        assert "Thuốc" not in clerk.text()


@pytest.mark.slow
def test_the_demonstration_has_a_supervision_at_each_stage(shop):
    add_demo_supervisions(shop.house.site)
    clerk = shop.house.clerk
    assert "4 trong 5 nhiệm vụ hoàn thành" in said(
        clerk, f"{PATH}?year={(shop.today - 60 * DAY).year}"
    )
    assert "xin lùi đến" in said(clerk, f"{PATH}/2")


@pytest.mark.slow
def test_a_recommendation_that_is_held_back_keeps_the_supervision_open(shop):
    clerk, split = shop.house.clerk, "/office/tasks/new?subject=conclusion:1"
    plan(shop)
    form_delegation(shop)
    send(clerk, f"{CONCLUSION}/text", text=f"{CONCLUDED}\n2. Công khai danh mục thuốc.")
    record(shop, CONCLUSION)
    send(clerk, split, act="give")
    shop.judge(shop.report(1))
    assert "1 trong 1 nhiệm vụ hoàn thành, còn 1 nhiệm vụ chưa giao" in said(clerk, PATH)
    assert send(clerk, f"{ONE}/close").status_code == 400


def test_a_notice_quotes_the_bare_subject_and_names_the_scope(shop):
    plan(shop, title="về việc quản lý thuốc 2026.", scope="toàn tỉnh")
    page = said(shop.house.clerk, NOTICE)
    assert "Về việc giám sát chuyên đề “Quản lý thuốc 2026”" in page
    assert "chuyên đề “Quản lý thuốc 2026”. Phạm vi: toàn tỉnh." in page


def test_a_role_in_a_session_is_no_post_in_a_team():
    titles = ("Phó Chủ tịch HĐND, Chủ tọa", "Thư ký kỳ họp", "Thư ký Hội Nhà báo")
    assert list(map(post_in, titles)) == ["Phó Chủ tịch HĐND", "", "Thư ký Hội Nhà báo"]


@pytest.mark.slow
def test_a_reminder_that_nobody_can_read_is_refused(shop):
    clerk, reminded = shop.house.clerk, "Lời nhắc đã vào mục thông báo"
    plan(shop, formed_on=format_value(shop.today - 40 * DAY))
    form_delegation(shop)
    clerk.open(ONE)
    offered = clerk.page
    with shop.change() as tx:
        tx.connection.execute(closed_account.insert().values(person=HEAD))
    assert clerk.fill_in(f"{ONE}/remind").status_code == 400
    assert (reminded in clerk.text(), shop.notices(HEAD)) == (False, ["joined"])
    with shop.change() as tx:
        tx.connection.execute(closed_account.delete())
    clerk.page = offered
    clerk.follow(clerk.fill_in(f"{ONE}/remind"))
    assert reminded in clerk.text()


@pytest.mark.slow
def test_a_head_whose_mandate_has_ended_gets_no_notice(shop):
    clerk, first_day = shop.house.clerk, shop.today - 400 * DAY
    plan(shop, formed_on=format_value(shop.today - 40 * DAY))
    form_delegation(shop)
    clerk.open(ONE)
    with shop.change() as tx:
        term = begin_term(tx, "X", "", first_day)
        mandate = {"term": term.id, "name": "Mai", "sex": "", "reason": "", "first_day": first_day}
        tx.insert(mandates, person=SON, **mandate)
        tx.insert(mandates, person=HEAD, last_day=shop.today - DAY, **mandate)
        tx.connection.execute(post.delete().filter_by(person=HEAD))
    assert clerk.fill_in(f"{ONE}/remind").status_code == 400
    assert record(shop, NOTICE).is_redirect
    assert shop.notices(HEAD) == ["joined"]


@pytest.mark.slow
def test_all_reports_are_in_only_if_every_supervised_body_has_reported(shop):
    clerk, all_in = shop.house.clerk, "Đã nộp đủ báo cáo"
    plan(shop, bodies="Sở Y tế")
    form_delegation(shop)
    send(clerk, f"{OUTLINE}/text", text="I. SỐ THUỐC CÒN THIẾU")
    record(shop, NOTICE)
    report = shop.report(1)
    assert all_in in said(clerk, ONE)
    shop.judge(report, accepted=False)
    assert all_in not in said(clerk, ONE)
    shop.report(1)
    send(clerk, numbering(NOTICE, "unrecord"))
    send(clerk, f"{ONE}/edit", bodies="Sở Y tế\nSở Xây dựng")
    assert shop.house.rows(tasks, "body") == [("Sở Y tế",)]
    assert all_in not in said(clerk, ONE)
    assert "Sở Xây dựng Chưa được yêu cầu báo cáo" in clerk.text()
