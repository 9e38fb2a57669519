"""A paper that replaces another names it."""

import pytest
from msgspec.structs import replace

from hub.auth.audit import ActingUser
from office.kit.changes import change
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.corrections import CORRECTED
from office.papers.paperwork.drafts import paper_path
from office.papers.paperwork.secrecy import erase_papers, withhold_paper
from office.papers.paperwork.tables import texts
from tests.hub.auth.hall import CLERK, SON
from tests.office.oversight.supervision.helpers import said
from tests.office.papers.paperwork.corrections_helpers import begin, printed
from tests.office.papers.paperwork.issuing import annul_paper, issue_paper, last_edition
from tests.office.papers.paperwork.pages_helpers import PATH, SUBJECT

pytestmark = pytest.mark.slow


def corrected(house):
    with house.office.connect() as connection:
        return set(connection.scalars(CORRECTED))


@pytest.mark.parametrize(
    "closing", ["Trân trọng", "Văn phòng trân trọng báo cáo", "Trên đây là kết quả.\nTrân trọng"]
)
def test_the_replaced_paper_is_named_before_the_closing_formula(backoffice, record, closing):
    record.draft = replace(record.draft, text=f"Văn phòng trân trọng đề nghị trả lời.\n{closing}.")
    issue_paper(backoffice, SUBJECT)
    words = printed(backoffice, begin(backoffice, SUBJECT))
    assert "đề nghị trả lời. Thông báo này thay thế" in words
    assert f"năm 2026. {' '.join(closing.split())}./." in words


@pytest.mark.both_databases
def test_a_correction_keeps_the_edits_follows_the_record_and_names_the_paper(backoffice, record):
    clerk, submitted = backoffice.clerk, []
    record.draft = replace(record.draft, on_submit=lambda tx, id: submitted.append(id))
    clerk.open(f"{PATH}/text")
    clerk.fill_in(f"{PATH}/text", text="Giao Văn phòng theo dõi.")
    record.draft = replace(record.draft, recipients=("Sở Y tế",))
    first = issue_paper(backoffice, SUBJECT)
    assert clerk.open(f"/office/papers/correction/{first.id}").status_code == 404
    record.draft = replace(record.draft, facts="Có 2 phiếu tán thành.", recipients=("Sở Nội vụ",))
    subject = begin(backoffice, SUBJECT)
    assert "Đang có bản sửa đổi" in said(clerk, PATH)
    assert corrected(backoffice) == set()

    second = issue_paper(backoffice, subject)
    assert (
        "Có 2 phiếu tán thành. Giao Văn phòng theo dõi. Thông báo này thay thế Thông báo số "
        "01/TB-TTHĐND ngày"
    ) in printed(backoffice, subject)
    assert second.recipients == ("Sở Y tế", "Sở Nội vụ", "Lưu: VT")
    assert last_edition(backoffice, SUBJECT).replaced_by == "02/TB-TTHĐND"
    page = said(clerk, PATH)
    assert "thay thế bằng văn bản số 02/TB-TTHĐND" in page
    assert "Có 3 phiếu" in page
    assert (corrected(backoffice), submitted) == ({first.id}, [first.id])

    again = begin(backoffice, subject)
    issue_paper(backoffice, again)
    assert "số 02/TB-TTHĐND" in printed(backoffice, again)
    assert corrected(backoffice) == {first.id, second.id}
    annul_paper(backoffice, again)
    assert corrected(backoffice) == {first.id}


def test_a_correction_is_discarded_and_has_the_rights_of_its_paper(backoffice, record):
    clerk = backoffice.clerk
    issue_paper(backoffice, SUBJECT)
    path = paper_path(begin(backoffice, SUBJECT))
    [member] = backoffice.committee(SON)
    assert (member.open(path).status_code, member.open(f"{path}/text").status_code) == (200, 404)
    clerk.open(path)
    assert clerk.fill_in(f"{path}/correct").headers["location"] == PATH
    assert clerk.open(path).status_code == 404
    assert "Soạn bản sửa đổi" in said(clerk, PATH)


def test_an_annulled_paper_is_not_corrected_but_named_by_its_next_edition(backoffice, record):
    record.draft = replace(record.draft, recipients=("Sở Y tế",))
    issue_paper(backoffice, SUBJECT)
    path = paper_path(begin(backoffice, SUBJECT))
    annul_paper(backoffice, SUBJECT)
    assert f"{path}/submit" not in backoffice.clerk.open(path).text
    issue_paper(backoffice, SUBJECT)
    assert "thay thế Thông báo số 01/TB-TTHĐND" in printed(backoffice, SUBJECT)


def test_a_secret_withholds_the_corrections_too(backoffice, record):
    issue_paper(backoffice, SUBJECT)
    second = issue_paper(backoffice, subject := begin(backoffice, SUBJECT))
    begin(backoffice, subject)
    with change(backoffice.office, ActingUser(CLERK, ""), backoffice.now) as tx:
        withhold_paper(tx, SUBJECT)
    assert backoffice.rows(texts, "subject") == []
    assert backoffice.clerk.open(f"/office/signing/{second.id}/pdf").status_code == 404
    for path in (PATH, paper_path(subject)):
        assert "Có 3 phiếu" not in said(backoffice.clerk, path)
        assert backoffice.clerk.open(f"{path}/file").status_code == 400


def test_an_erased_paper_and_its_correction_keep_only_their_numbers(backoffice, record):
    issue_paper(backoffice, SUBJECT)
    issue_paper(backoffice, begin(backoffice, SUBJECT))
    with change(backoffice.office, ActingUser(CLERK, ""), backoffice.now) as tx:
        erase_papers(tx, [SUBJECT])
        rows = tx.connection.execute(outgoing.select().order_by(outgoing.c.id)).all()
    assert [(row.number, row.title, row.pdf) for row in rows] == [(1, "…", None), (2, "…", None)]
