"""Uploading a scan issues its paper. A file that cannot be the scan is kept, with the cause."""

from datetime import date
from hashlib import sha256
from io import BytesIO

import pytest
from PIL import Image

from hub.auth.service import SECOND
from hub.errors import UserError
from office.kit.files.content import save_file
from office.kit.files.tables import attachments
from office.papers.outgoing.hooks import PAPER_ISSUED
from office.papers.outgoing.tables import outgoing
from office.sessions.documents import operations as dossiers
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.tables import renditions, versions
from office.text.official.document import Official, Paragraph
from office.text.official.files import official_pdf
from tests.office.hooking import implement
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.outgoing.papers import CHAIR, on, submitted
from tests.office.papers.registers.desk import OUT, attach, do, fill, pdf_of, read

pytestmark = [pytest.mark.slow, on_sqlite]
TODAY = date(2026, 11, 30)


def digest(content):
    return sha256(content).hexdigest()


def numbered(backoffice, subject="paper", printout=None):
    with on(backoffice.office, TODAY) as tx:
        paper = submitted(tx, subject, signers=(CHAIR,), session=0)
    if printout:
        file = save_file(backoffice.office, backoffice.doors.settings, BytesIO(printout), 1)
        with on(backoffice.office, TODAY) as tx:
            tx.update(outgoing, paper, pdf=file)
    do(backoffice.clerk, paper, "number")
    return paper


def upload(backoffice, paper, content, purpose="issue", name="quét.pdf"):
    """Return the words of the paper's page afterwards."""
    attach(backoffice, f"{OUT}/{paper}", content, name, purpose=purpose)
    return read(backoffice.clerk, f"{OUT}/{paper}")


def test_a_scan_issues_its_paper_and_the_page_asks_for_the_meetings_next(backoffice):
    first, second, scan = numbered(backoffice), numbered(backoffice, "other"), pdf_of("01")
    assert "Số 02/NQ-HĐND · 30/11/2026" in upload(backoffice, first, scan)
    assert backoffice.rows(outgoing, "state", "pdf") == [
        ("issued", digest(scan)),
        ("numbered", "a"),
    ]
    assert "tệp của văn bản số 01/NQ-HĐND" in upload(backoffice, second, scan)
    assert backoffice.rows(outgoing, "state")[1] == ("numbered",)


def test_two_scans_that_were_mixed_up_are_put_right(backoffice):
    papers, scans = (
        (numbered(backoffice), numbered(backoffice, "other")),
        (pdf_of("1"), pdf_of("2")),
    )
    for purpose, files in (("issue", scans[::-1]), ("replace", scans)):
        for paper, scan in zip(papers, files, strict=True):
            upload(backoffice, paper, scan, purpose)
    assert backoffice.rows(outgoing, "pdf") == [(digest(scan),) for scan in scans]


def test_any_pdf_that_the_program_made_is_only_attached(backoffice):
    draft = Official(kind="KẾ HOẠCH", title="Giám sát", council="HĐND tỉnh A", blocks=())
    assert "bản in chưa ký" in upload(backoffice, numbered(backoffice), official_pdf(draft))
    assert backoffice.rows(outgoing, "state") == [("numbered",)]


def test_a_photo_and_the_unsigned_printout_are_only_attached(backoffice):
    printout = pdf_of("Số: /NQ-HĐND")
    paper = numbered(backoffice, printout=printout)
    Image.new("L", (40, 40), 255).save(photo := BytesIO(), "PNG")
    assert "phải là một tệp PDF" in upload(backoffice, paper, photo.getvalue(), name="trang.png")
    assert "bản in chưa ký" in upload(backoffice, paper, printout)
    assert backoffice.rows(outgoing, "state") == [("numbered",)]
    assert backoffice.rows(attachments, "name") == [("trang.png",), ("quét.pdf",)]


def test_a_refused_issue_keeps_the_scan_for_another_try(backoffice, monkeypatch):
    def refuse(tx, paper):
        raise UserError("sending.outdated", codes="KN-0007")

    paper, scan = numbered(backoffice), pdf_of("01")
    with monkeypatch.context() as patch:
        implement(patch, "office.papers.outgoing.operations", PAPER_ISSUED, refuse)
        page = upload(backoffice, paper, scan)
    assert "KN-0007" in page
    assert "Ban hành với tệp quét.pdf" in page
    assert backoffice.rows(outgoing, "state", "pdf") == [("numbered", "a")]
    do(backoffice.clerk, paper, "scan")
    assert backoffice.rows(outgoing, "state", "pdf") == [("issued", digest(scan))]


def test_a_wrong_scan_is_replaced_in_the_register_and_in_the_dossier(backoffice):
    paper, wrong, right = numbered(backoffice), pdf_of("Sai"), pdf_of("Đúng")
    upload(backoffice, paper, wrong)
    with on(backoffice.office, TODAY) as tx:
        facts = dossiers.Facts(session=1, title="Nghị quyết", number="01/NQ-HĐND")
        rendition = start_rendition(tx.connection, digest(wrong), "01.pdf", None)
        _, version = dossiers.add_document(tx, facts, rendition)
    backoffice.work()
    with on(backoffice.office, TODAY) as tx:
        dossiers.issue(tx, version)
    assert "vừa xử lý" in upload(backoffice, paper, pdf_of("Từ một thẻ cũ"), name="cũ.pdf")
    assert "thay bản quét" in upload(backoffice, paper, right, "replace")
    backoffice.now += 5 * SECOND
    backoffice.work()
    assert backoffice.rows(outgoing, "notation", "pdf") == [("01/NQ-HĐND", digest(right))]
    assert backoffice.rows(renditions, "source") == [(digest(wrong),), (digest(right),)]
    assert backoffice.rows(versions, "rendition", "state") == [(1, "withdrawn"), (2, "issued")]
    assert [bool(at) for (at,) in backoffice.rows(attachments, "removed_at")] == [
        True,
        False,
        False,
    ]


def test_only_the_scan_of_a_paper_in_force_is_replaced(backoffice):
    paper, scan = numbered(backoffice), pdf_of("01")
    upload(backoffice, paper, scan)
    with on(backoffice.office, TODAY) as tx:
        tx.update(outgoing, paper, by_hand=False)  # as if it were sealed
    assert "Thay bản quét" not in upload(backoffice, paper, pdf_of("Khác"), "replace")
    with on(backoffice.office, TODAY) as tx:
        tx.update(outgoing, paper, by_hand=True)
    fill(backoffice.clerk, f"{OUT}/{paper}/annul", reason="ký nhầm bản")
    assert "Thay bản quét" not in upload(backoffice, paper, pdf_of("Khác nữa"), "replace")
    assert backoffice.rows(outgoing, "pdf") == [(digest(scan),)]


OWN = [f"Xã thứ {at} được {at + 20} tỷ đồng" for at in range(11)]
FOREIGN = [f"Tổ số {at} họp phòng {at + 40} nhà khách" for at in range(11)]


@pytest.mark.parametrize(
    ("lines", "why"),
    [
        (["Số: 02/NQ-HĐND", *OWN], ""),
        (OWN, ""),
        (["Số: 02/NQ-HĐND", "Thay thế số 01/NQ-HĐND", *OWN[1:]], ""),
        (["Số: 01/NQ-HĐND Nghị quyết phí chợ", *OWN], ""),  # a misread digit
        (FOREIGN[:2], ""),
        (["Số: 1 /NQ-HĐND Nghị quyết học phí", *OWN], "tệp của văn bản số 01/NQ-HĐND"),
        (FOREIGN, "trang đầu khác hẳn"),
    ],
)
def test_a_scan_that_plainly_is_another_papers_waits_for_the_clerk(backoffice, lines, why):
    blocks = tuple(map(Paragraph, OWN))
    printout = official_pdf(Official(kind="", title="Phí", council="HĐND tỉnh A", blocks=blocks))
    numbered(backoffice, "học phí")
    paper = numbered(backoffice, "phí chợ", printout)
    assert why in upload(backoffice, paper, pdf_of(*lines))
    if why:
        assert backoffice.rows(outgoing, "state")[1] == ("numbered",)
        do(backoffice.clerk, paper, "scan")
    assert backoffice.rows(outgoing, "state")[1] == ("issued",)
