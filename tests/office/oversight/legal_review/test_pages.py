"""Acts arrive, are listed with their warnings, and get a committee's finding."""

import pytest

from db.engine import write
from hub.auth.service import Door
from hub.catalogue import text
from nghitruong.demo.office.legal_review import add_demo_finding
from nghitruong.demo.office.library import set_look_and_add_library
from office.casework.tasks import reports
from office.casework.tasks.tables import tasks
from office.decisions.library.tables import passages
from office.decisions.record.life.tables import entered
from office.kit.changes import history
from office.kit.files.content import read_stored_file
from office.kit.files.tables import attachments
from office.kit.jobs import enqueue
from office.kit.rights.tables import unit
from office.oversight.legal_review import acts
from office.oversight.legal_review.operations import hand_over
from office.oversight.legal_review.rules import PATH
from office.oversight.legal_review.tables import checks, findings
from tests.hub.auth.hall import SON
from tests.office.administration.profile.helpers import save_profile
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.legal_review.samples import (
    COMMUNE,
    EXECUTIVE,
    UNLAWFUL,
    add,
    record,
    text_of,
)
from tests.office.papers.paperwork.issuing import issue_paper
from tests.office.papers.registers.desk import arrive, attach, fill, read

ACT, FINDING = "/office/library/n1", f"{PATH}/findings/1"


@pytest.mark.both_databases
def test_a_committee_records_a_finding_and_judges_the_answer(backoffice):
    clerk, shop = backoffice.clerk, Workshop(backoffice)
    assert "Không có văn bản nào" in read(clerk, PATH)
    executive = shop.found("UBND tỉnh", "ubnd.nam", "peoples_committee")
    shop.found("Ban Pháp chế", SON, "committee")
    member = backoffice.signed_in(SON, Door.DESK)
    key = add(backoffice.office, EXECUTIVE)
    assert "01/2026/QĐ-UBND" in read(member, PATH)
    assert "2 điểm cần xem lại" in member.text()
    assert record(member, key, request="").status_code == 400
    assert record(member, key, reviewer="standing").status_code == 400
    assert record(member, key).status_code == 303
    assert fill(clerk, f"{PATH}/acts/{key}", reviewer="standing", verdict="lawful").is_client_error
    assert "Điều 1: <b>nộp 200.000 đồng" in read(clerk, ACT)
    assert clerk.fill_in("/office/resolution-life/acts?resolution").status_code == 400
    assert "Trình ký 1 kết luận" in read(member, "/office")

    issue_paper(backoffice, "legal-finding:1", member)
    [(task, body, due)] = backoffice.rows(tasks, "id", "body", "due")
    assert (body, str(due)) == ("UBND tỉnh", "2026-12-30")
    assert member.open(f"{FINDING}/edit").status_code == 400
    with shop.change("ubnd.nam") as tx:
        said = {"claim": "done", "text": "Đã bãi bỏ.", "notation": "9/UBND"}
        reports.send(tx, reports.draft(tx, task, executive, on_paper=True, **said))
    assert "Đã bãi bỏ." in read(member, ACT)
    assert member.fill_in(f"{FINDING}/judge", act="accept").status_code == 303
    assert "Đã giải quyết" in read(member, f"{PATH}?view=all")
    assert "01/2026/QĐ-UBND" not in read(member, f"{PATH}?view=open") + read(member, PATH)


def test_only_its_committee_changes_a_finding_and_an_heir_takes_it_over(backoffice):
    shop = Workshop(backoffice)
    old = shop.found("Ban Dân tộc", "other", "committee")
    [member] = backoffice.committee(SON)
    record(backoffice.clerk, add(backoffice.office), reviewer=f"committee:{old.unit}")
    assert "Bãi bỏ Điều 1." in read(member, ACT)
    for path in (f"{FINDING}/edit", f"{FINDING}/close", "/office/papers/legal-finding/1/text"):
        assert member.open(path).status_code == 404
    with shop.change() as tx:
        hand_over(tx, *tx.connection.execute(unit.select().order_by(unit.c.id)).all()[-2:])
    assert fill(member, f"{FINDING}/edit", request="Sửa Điều 1.").status_code == 303
    assert backoffice.rows(findings, "reviewer", "request") == [("committee:4", "Sửa Điều 1.")]


def test_a_commune_reviews_only_its_peoples_committee(backoffice):
    save_profile(backoffice.clerk)
    for serial, issuer in enumerate(("ỦY BAN NHÂN DÂN XÃ TÂN PHÚ", COMMUNE, EXECUTIVE), 1):
        add(backoffice.office, issuer, serial)
    add(backoffice.office, "ỦY BAN NHÂN DÂN XÃ TÂN HÒA", 4, day=(1, 3, 2025))
    add(backoffice.office, "ỦY BAN NHÂN DÂN XÃ TÂN HÒA", 5)
    listed = read(backoffice.clerk, PATH)
    assert [serial for serial in range(1, 6) if f"thu thứ {serial}" in listed] == [1, 4]
    assert backoffice.clerk.open(f"{PATH}/acts/n3").status_code == 404


def test_warnings_are_as_of_the_acts_own_day(backoffice, monkeypatch):
    def add_citing(serial, month, words):
        body = f"Căn cứ Quyết định số 01/2025/QĐ-UBND;\nĐiều 1. {words}"
        add(backoffice.office, EXECUTIVE, serial, body, (1, month, 2025))

    add(backoffice.office, EXECUTIVE, 1, "Điều 1. Thu phí.", (1, 2, 2025))
    add_citing(2, 4, "Giao Ủy ban nhân dân huyện thu phí.")
    add_citing(3, 5, "Bãi bỏ Quyết định số 01/2025/QĐ-UBND.")
    add_citing(4, 6, "Giao Ủy ban nhân dân huyện thu phí.")
    add_citing(5, 7, "Giao Ủy ban nhân dân huyện thu phí.")
    monkeypatch.setattr(acts, "CHECKED_BY_PAGE", 1)
    assert read(backoffice.clerk, PATH).count("Chưa đối chiếu được") == 4
    with write(backoffice.office) as connection:
        enqueue(connection, acts.CHECK)
    backoffice.work()
    with backoffice.office.connect() as connection:
        counts = {row.act: row.warnings for row in connection.execute(checks.select())}
    assert counts == {1: 0, 2: 0, 3: 0, 4: 1, 5: 2}
    assert read(backoffice.clerk, f"{PATH}?view=warned").count("Quy định khoản thu") == 2
    assert "giám sát văn bản" not in read(backoffice.clerk, "/office").lower()


@pytest.mark.slow
def test_an_incoming_file_joins_the_library_and_leaves_it_as_a_secret(backoffice):
    clerk = backoffice.clerk
    page = clerk.follow(arrive(clerk, "Nghị quyết của xã"))
    attach(backoffice, page, text_of().encode(), "nq.txt")
    clerk.open(page)
    for _ in range(2):
        assert clerk.fill_in(f"{page}/library", file="1").status_code == 303
    assert "Đang đọc tệp" in read(clerk, page)
    backoffice.work()
    assert ACT in clerk.open(page).text
    [(digest,)] = backoffice.rows(entered, "file")
    assert backoffice.rows(attachments, "file") == [(digest,)]
    assert read_stored_file(backoffice.doors.settings, digest) == text_of().encode()
    record(clerk, "n1")
    pdf = f"/office/signing/{issue_paper(backoffice, 'legal-finding:1').id}/pdf"
    assert clerk.open(pdf).status_code == 200

    assert fill(clerk, f"{page}/secret").status_code == 303
    assert clerk.open(pdf).status_code == 404
    assert backoffice.rows(entered, "id") == backoffice.rows(passages, "id") == []
    assert backoffice.rows(tasks, "quote", "status") == [("", "withdrawn")]
    with backoffice.office.connect() as connection:
        logged = str([history(connection, table, 1) for table in (findings, entered, tasks)])
    assert "khoản thu" not in logged
    assert "Bãi bỏ" not in logged


def test_the_demo_has_a_draft_finding_on_an_act_with_warnings(backoffice):
    Workshop(backoffice).found("Ban Pháp chế", SON, "committee")
    set_look_and_add_library(backoffice.site)
    add_demo_finding(backoffice.site)
    listed = read(backoffice.clerk, f"{PATH}?view=open")
    for words in ("xã Ưu Lộc", "2 điểm cần xem lại", "Chưa ban hành kết luận"):
        assert words in listed


def test_the_paper_says_lawful_only_while_the_reviewer_does(backoffice):
    clerk, paper = backoffice.clerk, "/office/papers/legal-finding/1"
    record(clerk, add(backoffice.office), verdict="lawful", passage="", grounds="", request="")
    assert "Chưa phát hiện nội dung trái" in read(clerk, paper)
    assert fill(clerk, f"{FINDING}/edit", **UNLAWFUL).status_code == 303
    assert "Chưa phát hiện nội dung trái" not in read(clerk, paper)
    assert fill(clerk, f"{FINDING}/edit", verdict="lawful").status_code == 400
    assert clerk.text().count("Hãy viết lại hoặc xóa đi") == 3
    rewritten = {"passage": "", "grounds": "Đúng thẩm quyền.", "request": ""}
    assert fill(clerk, f"{FINDING}/edit", verdict="lawful", **rewritten).status_code == 303
    assert "Chưa phát hiện nội dung trái" in read(clerk, paper)


def test_no_warnings_is_not_said_from_an_outdated_check(backoffice, monkeypatch):
    clerk, body = backoffice.clerk, "Căn cứ Quyết định số 01/2025/QĐ-UBND;\nĐiều 1. Thu phí."
    add(backoffice.office, EXECUTIVE, 3, body, (1, 6, 2025))
    with write(backoffice.office) as connection:
        enqueue(connection, acts.CHECK)
    backoffice.work()
    monkeypatch.setattr(acts, "CHECKED_BY_PAGE", 0)
    clean = text("vi", "legal_review.no_warnings")
    assert clean in read(clerk, PATH)
    add(backoffice.office, EXECUTIVE, 1, "Điều 1. Thu phí.", (1, 2, 2025))
    add(
        backoffice.office,
        EXECUTIVE,
        2,
        "Điều 1. Bãi bỏ Quyết định số 01/2025/QĐ-UBND.",
        (1, 4, 2025),
    )
    assert clean not in read(clerk, PATH)
