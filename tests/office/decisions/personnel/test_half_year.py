"""An election is annulled, held again, sent late for ratification, and answered."""

import pytest

from hub.auth.service import Door
from office.papers.paperwork.drafts import paper_path
from office.sessions.documents.tables import versions
from tests.office.decisions.personnel.council import (
    COUNCIL_CHAIR,
    MATTER,
    PAGE,
    Hall,
    chairs,
    serve,
)
from tests.office.decisions.personnel.helpers import REQUEST, answer_path, press
from tests.office.papers.paperwork.issuing import issue_paper, last_edition, submit_paper

DAY = 24 * 3600
pytestmark = pytest.mark.long


def test_from_the_result_to_the_ratification(backoffice):
    hall, clerk = serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A8")), backoffice.clerk
    paper = paper_path(REQUEST)
    press(clerk, f"{MATTER}/draft")
    press(clerk, f"{PAGE}/roster")
    submit_paper(backoffice, REQUEST)

    hall.annuls()
    clerk.open(PAGE)
    for words in ("Dự thảo nêu một kết quả không còn", "Hãy rút lại", "Đã ghi vào danh sách"):
        assert words in clerk.text()
    press(clerk, f"{PAGE}/restore")
    clerk.open(paper)
    clerk.follow(clerk.fill_in(f"{paper}/take-back"))
    assert last_edition(backoffice, REQUEST).state == "returned"

    hall.elects(COUNCIL_CHAIR, "A7", in_favour=68)
    press(clerk, f"{MATTER}/draft")
    press(clerk, f"{PAGE}/roster")
    assert backoffice.rows(versions, "document", "number") == [(1, 1), (1, 2)]
    assert chairs(backoffice) == ["A7"]

    backoffice.later(9 * DAY)
    clerk = backoffice.signed_in("thuky", Door.DESK)
    clerk.open("/office")
    assert "Gửi tờ trình đề nghị phê chuẩn" in clerk.text()
    assert "Ủy ban Thường vụ Quốc hội: bầu Chủ tịch HĐND tỉnh" in clerk.text()
    assert "quá hạn 2 ngày" in clerk.text().lower()
    edition = issue_paper(backoffice, REQUEST, clerk)
    assert (edition.state, str(edition.day)) == ("issued", "2026-12-09")
    assert edition.title == "về việc đề nghị phê chuẩn kết quả bầu Chủ tịch HĐND tỉnh"
    clerk.open(paper)
    assert "Kính gửi: Ủy ban Thường vụ Quốc hội." in clerk.text()
    assert "Hoa, đại biểu Hội đồng nhân dân: 68/85 đại biểu tán thành, bằng 80,00 %" in clerk.text()
    assert "Nguyễn Văn A8" not in clerk.text()
    clerk.open("/office")
    assert "Gửi tờ trình" not in clerk.text()

    backoffice.later(170 * DAY)
    clerk, path = backoffice.signed_in("thuky", Door.DESK), answer_path(hall)
    clerk.open(path)
    clerk.follow(clerk.fill_in(path, outcome="refused", document="15/NQ", day="18/12/2026"))
    assert "hoặc không được phê chuẩn" in clerk.text()
    clerk.open(path)
    clerk.follow(clerk.fill_in(path, outcome="ratified", document="51/NQ"))
    assert "Đã phê chuẩn 51/NQ, 18/12/2026" in clerk.text()
    assert "Khôi phục danh sách" not in clerk.text()
