"""A paper follows its record until it is submitted, and then keeps its words."""

import pytest
from msgspec.structs import replace

from hub.auth.audit import ActingUser
from office.casework.tasks.operations import NewTask
from office.casework.tasks.requests import request_origin, request_work
from office.kit.changes import change
from office.kit.notices.tables import notice
from office.papers.outgoing.issuers import Issuer
from office.papers.outgoing.operations import add_signature
from office.papers.paperwork import drafts
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.papers.paperwork.paper import AssembledPaper
from office.papers.paperwork.store import StoredText
from office.text.official.document import Paragraph, Signer, Style
from tests.hub.auth.hall import SON
from tests.hub.web.guests import forms_of
from tests.office.casework.tasks.workshop import Workshop
from tests.office.hooking import implement
from tests.office.oversight.supervision.helpers import said
from tests.office.papers.paperwork.issuing import (
    annul_paper,
    issue_paper,
    last_edition,
    submit_paper,
)
from tests.office.papers.paperwork.pages_helpers import PATH, SUBJECT
from tests.office.secretariat import read_pdf


def test_a_paper_is_edited_issued_and_corrected(backoffice, record):
    clerk = backoffice.clerk
    assert "Có 3 phiếu tán thành. Đề nghị <b>thực hiện." in said(clerk, PATH)
    clerk.open(f"{PATH}/text")
    assert clerk.fill_in(f"{PATH}/text", text="Giao Văn phòng theo dõi.").status_code == 303
    paper = issue_paper(backoffice, SUBJECT)
    assert paper.notation == "01/TB-TTHĐND"
    printed = read_pdf(clerk.open(f"{PATH}/file").content)
    assert "Có 3 phiếu tán thành." in printed
    assert "Giao Văn phòng theo dõi." in printed
    assert clerk.open(f"/office/outgoing/{paper.id}").headers["location"] == PATH
    assert clerk.open(f"{PATH}/text").status_code == 400

    record.draft = replace(record.draft, facts="Có 2 phiếu tán thành.")
    assert "Có 3 phiếu tán thành." in said(clerk, PATH)
    assert "Hồ sơ đã thay đổi sau khi văn bản này được ban hành" in clerk.text()
    annul_paper(backoffice, SUBJECT)
    assert "Có 2 phiếu tán thành. Giao Văn phòng theo dõi." in said(clerk, PATH)
    clerk.open(f"{PATH}/text")
    clerk.fill_in(f"{PATH}/text", reset="1")
    assert "Có 2 phiếu tán thành. Đề nghị <b>thực hiện." in said(clerk, PATH)


def test_a_paper_links_to_its_matter_only_while_that_opens(backoffice, record, monkeypatch):
    paper = issue_paper(backoffice, SUBJECT)
    annul_paper(backoffice, SUBJECT)
    assert f'href="{PATH}"' in backoffice.clerk.open(f"/office/signing/{paper.id}").text
    implement(monkeypatch, drafts.__name__, DRAFT_LOADERS)
    page = backoffice.clerk.open(f"/office/signing/{paper.id}")
    assert (page.status_code, f'href="{PATH}"' in page.text) == (200, False)


@pytest.mark.parametrize("name", ["Thường trực", "Thường trực HĐND tỉnh"])
def test_a_resolution_begins_with_the_body_that_enacts_it(record, name):
    issuer = Issuer("standing", name, "HĐND tỉnh Nghệ An")
    draft = replace(record.draft, facts="Căn cứ A;", text="")
    notice, resolution = (
        AssembledPaper(SUBJECT, replace(draft, type=type), issuer, StoredText(), None, None, False)
        for type in ("notice", "resolution")
    )
    heading = Paragraph("THƯỜNG TRỰC HỘI ĐỒNG NHÂN DÂN TỈNH NGHỆ AN", Style.CENTRED)
    assert resolution.official.blocks == (heading, Paragraph("Căn cứ A;", Style.BASIS))
    assert heading not in notice.official.blocks


def test_nobody_submits_words_that_they_have_not_seen(backoffice, record):
    clerk = backoffice.clerk
    clerk.open(PATH)
    record.draft = replace(record.draft, facts="Có 2 phiếu tán thành.")
    assert clerk.fill_in(f"{PATH}/submit", signer="Hồ Văn Ký").status_code == 400
    assert last_edition(backoffice, SUBJECT) is None
    record.draft = replace(record.draft, lacks="supervision.lacks_text")
    clerk.open(PATH)
    assert f"{PATH}/submit" not in clerk.page


def test_the_signer_is_told_of_a_later_change_and_the_paper_is_taken_back(backoffice, record):
    clerk = backoffice.clerk
    assert "chưa có người đứng đầu cơ quan ban hành" in said(clerk, PATH)
    assert clerk.fill_in(f"{PATH}/submit", signer="hồ văn ký").status_code == 303
    assert "Hồ Văn Ký" in read_pdf(clerk.open(f"{PATH}/file").content)
    assert "Hồ sơ đã thay đổi" not in said(clerk, PATH)
    record.draft = replace(record.draft, facts="Có 2 phiếu tán thành.")
    assert "Hồ sơ đã thay đổi sau khi trình ký" in said(clerk, PATH)
    assert clerk.fill_in(f"{PATH}/take-back").status_code == 303
    assert last_edition(backoffice, SUBJECT).state == "returned"


def test_the_module_decides_who_reads_and_who_edits(backoffice, record):
    [member] = backoffice.committee(SON)
    assert member.open(PATH).status_code == 200
    assert member.open(f"{PATH}/text").status_code == 404
    for path in ("/office/papers/sample/2", "/office/papers/other/1"):
        assert backoffice.clerk.open(path).status_code == 404


def test_a_body_reads_the_paper_that_asks_it_while_that_stands(backoffice, record):
    shop = Workshop(backoffice)
    paper = issue_paper(backoffice, SUBJECT)
    new = NewTask(title="Trả lời", lead=shop.health, due=shop.today)
    with shop.change() as tx:
        task = request_work(tx, request_origin("sample:1", "Việc mẫu", ""), new, paper=paper.id)
    official = shop.official()
    official.open(f"/office/work/{task}")
    assert f"/office/work/{task}/paper" in official.page
    assert "Có 3 phiếu" in read_pdf(official.open(f"/office/work/{task}/paper").content)
    backoffice.clerk.open(PATH)
    backoffice.clerk.fill_in(f"{PATH}/correct")
    record.draft = replace(record.draft, facts="Có 2 phiếu tán thành.")
    issue_paper(backoffice, f"correction:{paper.id}")
    assert "Có 2 phiếu" in read_pdf(official.open(f"/office/work/{task}/paper").content)
    annul_paper(backoffice, SUBJECT)
    assert official.open(f"/office/work/{task}/paper").status_code == 404


@pytest.mark.parametrize("reason", ["Sai ngày họp", None])
def test_taking_back_a_signed_paper_asks_why_and_tells_its_signer(backoffice, record, reason):
    clerk, path = backoffice.clerk, f"{PATH}/take-back"
    record.draft = replace(record.draft, signers=(Signer("chair", "CHỦ TỊCH", "Hồ Sơn", SON),))
    paper = submit_paper(backoffice, SUBJECT)
    with change(backoffice.office, ActingUser(SON, ""), backoffice.now) as tx:
        add_signature(tx, paper.id, "chair", paper.pdf, paper.pdf)
    clerk.open(PATH)
    assert f'href="{path}"' in clerk.page
    clerk.open(path)
    assert clerk.fill_in(path, reason="x" * 1001).status_code == 400
    form = forms_of(clerk.page)[path]
    sent = {"token": form["token"], "seen": form["seen"]} | ({"reason": reason} if reason else {})
    assert clerk.browser.post(path, data=sent).status_code == 303
    assert last_edition(backoffice, SUBJECT).reason == (reason or "Người soạn rút về để sửa.")
    told = (SON, "signing.notice_void", f"/office/signing/{paper.id}")
    assert backoffice.rows(notice, "person", "key", "link")[-1] == told
    assert clerk.open(path).headers["location"] == PATH
