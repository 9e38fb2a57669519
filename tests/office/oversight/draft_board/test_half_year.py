"""Half a year of drafts: one is late and postponed, one is corrected, and two are given up."""

import io
from datetime import date
from zipfile import ZipFile

import pytest

from office.casework.tasks.tables import reports
from office.decisions.record.life.tables import drafts, entered, stages
from office.decisions.record.resolutions.tables import resolutions
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.jobs.worker import Worker
from office.kit.rights.bodies import Body
from office.oversight.draft_board.filing import UNPACK
from office.oversight.draft_board.hooks import issued
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.intake.tables import intake_files
from tests.office.kit.files.sending import PDF
from tests.office.oversight.draft_board.council import BUDGET, LEGAL, NEW
from tests.office.papers.outgoing.papers import submitted
from tests.office.papers.paperwork.issuing import annul_paper, issue_paper
from tests.office.secretariat import read_pdf

pytestmark = pytest.mark.long

FIRST, SECOND = "/office/sessions/1/drafts", "/office/sessions/2/drafts"
FEES, REPORT, PARKS = "/office/drafts/1", "/office/drafts/2", "/office/drafts/3"
NAME = "Dự thảo Nghị quyết quy định mức thu viện phí"


def printed(council, key):
    content = council.clerk.open(f"/office/papers/appraisers/{key}/file").content
    return " ".join(read_pdf(content, "-raw").split())


def test_half_a_year(council):
    register_before_any_session(council)
    assign_and_correct(council)
    postpone_the_late_one(council)
    appraise_for_the_next_session(council)


def register_before_any_session(council):
    assert "Chưa có dự thảo nào" in council.said("/office/drafts")
    typed = {"title": NAME, "kind": "normative", "submitter": "Sở Y tế", "committee": BUDGET}
    page = council.send(NEW, **typed, registered_by="7/TTr-UBND")
    assert f"{LEGAL} · 10/12/2026" in page
    council.said(NEW)
    assert council.clerk.fill_in(NEW, **typed).status_code == 400
    assert council.house.rows(entered, "title") == [("Quy định mức thu viện phí",)]
    council.send(NEW, title="Báo cáo y tế", kind="report", submitter="Sở Y tế", committee=BUDGET)
    council.send(NEW, title="Quy định phí công viên", kind="normative", submitter="Sở Xây dựng")

    council.go_to("2026-12-09")
    advice = council.task("1:advice")
    council.report(advice.id, body=Body(advice.body, advice.unit), text="Cần ban hành.")
    council.accept("1:advice")
    assert "Cần ban hành." in council.said(FEES)
    council.send(f"{FEES}/decide", decision="approved", paper="3/TB-TTHĐND")
    page = council.send(f"{PARKS}/decide", decision="refused", paper="3/TB-TTHĐND")
    assert "Không được chấp thuận" in page
    assert council.task("3:advice").status == "withdrawn"
    assert "30/11/2026 Đề nghị xây dựng 7/TTr-UBND" in council.said("/office/library/n1")
    assert "09/12/2026 Không thông qua 3/TB-TTHĐND" in council.said("/office/library/n2")


def assign_and_correct(council):
    council.go_to("2027-01-11")
    council.plan_session("Kỳ họp thứ 4", "2027-03-24")
    assert "2 dự thảo chưa có kỳ họp" in council.said("/office/sessions/1")
    assert "Mở thông báo phân công" in council.send(f"{FIRST}/take", FIRST)
    assert council.task("1:file") is None
    assert issue_paper(council.house, "appraisers:1-1").notation == "01/TB-TTHĐND"
    council.work()
    for words in ("khai mạc ngày 24/03/2027", "viện phí", "ngày 09/03/2027", "ngày 17/03/2027"):
        assert words in printed(council, "1-1")
    assert council.task("2:appraisal").body == BUDGET
    for day, warns in (("2027-03-25", True), ("2027-03-24", False)):
        council.move_session(1, day)
        assert ("thay đổi sau khi trình ký" in council.said(FIRST)) == warns

    council.send(f"{REPORT}/edit", committee=LEGAL)
    assert council.task("2:appraisal").status == "withdrawn"
    annul_paper(council.house, "appraisers:1-1")
    paper = issue_paper(council.house, "appraisers:1-1")
    council.work()
    assert LEGAL in printed(council, "1-1")
    assert (council.task("2:appraisal").body, council.task("1:file").paper) == (LEGAL, paper.id)
    council.move_session(1, "2027-03-25")
    amend_after_a_move(council, paper, "khai mạc ngày 25/03/2027")
    council.move_session(1, "2027-03-24")
    assert "Đã rút" in council.send(f"{REPORT}/withdraw", reason="Gộp vào báo cáo chung")
    assert council.task("2:file").status == "withdrawn"
    assert "Chưa có trong chương trình" in council.send(f"{REPORT}/restore")
    council.send(f"{REPORT}/withdraw", reason="Gộp vào báo cáo chung")


def amend_after_a_move(council, notice, opening):
    council.clerk.open(path := "/office/papers/appraisers/1-1")
    council.clerk.fill_in(f"{path}/correct")
    issue_paper(council.house, f"correction:{notice.id}")
    content = council.clerk.open(f"/office/papers/correction/{notice.id}/file").content
    amending = " ".join(read_pdf(content, "-raw").split())
    for words in (opening, "viện phí", f"thay thế Thông báo số {notice.notation}"):
        assert words in amending
    assert "thay đổi sau khi trình ký" not in council.said(FIRST)
    annul_paper(council.house, f"correction:{notice.id}")


def postpone_the_late_one(council):
    council.go_to("2027-03-19")
    assert "Sở Y tế · 09/03/2027 Quá hạn" in council.said(FIRST)
    council.upload("1:file", "Du thao NQ.pdf")
    council.accept("1:file")
    page = council.send(f"{FEES}/postpone", reason="Chưa kịp thẩm tra")
    assert "19/03/2027 · Chưa kịp thẩm tra" in page
    assert council.task("1:appraisal").status == "not_implemented"
    assert "Đưa vào chương trình" not in page
    assert "lùi từ kỳ họp trước" not in council.said(FIRST)
    assert "19/03/2027 Hoãn xem xét" in council.said("/office/library/n1")


def appraise_for_the_next_session(council):
    council.go_to("2027-05-10")
    council.plan_session("Kỳ họp thứ 5", "2027-06-16")
    assert "lùi từ kỳ họp trước" in council.said(SECOND)
    council.send(f"{SECOND}/take", SECOND)
    [(item, kind, title)] = council.dossier(2)
    assert (kind, title, len(council.dossier(1))) == ("draft_resolution", NAME, 1)
    issue_paper(council.house, "appraisers:2-1")
    council.work()
    appraisal = council.task("1:appraisal")
    assert (council.task("1:file").status, appraisal.due) == ("done", date(2027, 6, 9))

    council.go_to("2027-06-07")
    house = council.house
    report = council.report(
        appraisal.id, body=Body(appraisal.body, appraisal.unit), notation="9/BC-BKTNS"
    )
    with ZipFile(packed := io.BytesIO(), "w") as archive:
        archive.writestr("phu luc.pdf", PDF + b"annex")
    packed.seek(0)
    digest = save_file(house.office, house.doors.settings, packed, house.now)
    with council.change() as tx:
        attach(tx, reports.name, report, digest, "kem theo.zip")
    council.accept("1:appraisal")
    Worker(house.office, house.doors.settings, [UNPACK]).run_due()
    assert council.dossier(2)[1] == (item, "verification", f"Báo cáo thẩm tra {NAME}")
    assert house.rows(intake_files, "session", "item") == [(2, item)]
    assert "Đã thẩm tra 1/1" in council.said("/office/sessions/2")
    line = f"07/06/2027 Báo cáo thẩm tra 9/BC-BKTNS trình Kỳ họp thứ 5 {BUDGET}"
    returns = "/office/papers/supervision_report/2027"
    assert line in council.said(f"{returns}-{appraisal.unit}-6")
    assert line in council.said(f"{returns}-standing-0")
    assert line not in council.said(f"{returns}-{appraisal.unit}-5")
    assert line not in council.said(f"{returns}-{council.task('1:advice').unit}-6")
    assert house.rows(stages, "stage") == []
    assert house.rows(drafts, "state") == [("open",), ("withdrawn",), ("refused",)]
    then_the_issued_resolution_replaces_its_proposal(council, item)


def then_the_issued_resolution_replaces_its_proposal(council, item):
    with council.change() as tx:
        paper = submitted(tx, f"resolution:2:{item}")
        tx.insert(resolutions, session=2, item=item, paper=paper)
        issued(tx, tx.connection.execute(outgoing.select().filter_by(id=paper)).one())
    assert council.house.rows(entered, "title") == [("Quy định phí công viên",)]
    assert NAME in council.said(FEES)
