"""What a plan and a monthly return say, and on whose letterhead a committee's papers go out."""

import pytest

from office.kit.tabular.cells import format_value
from office.oversight.supervision.tables import members
from tests.hub.auth.hall import SON
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.supervision.helpers import (
    NOTICE,
    ONE,
    PLAN,
    form_delegation,
    numbering,
    plan,
    said,
    send,
)
from tests.office.papers.paperwork.corrections_helpers import begin, printed
from tests.office.papers.paperwork.issuing import issue_paper, submit_paper

pytestmark = pytest.mark.slow

SUBJECT = "supervision:1:plan"


@pytest.fixture
def shop(backoffice):
    return Workshop(backoffice)


@pytest.fixture
def committee(shop):
    return shop.found("Ban Pháp chế", SON, "committee").unit


def test_a_committees_plan_has_grounds_and_its_own_letterhead_series_and_signer(shop, committee):
    plan(shop, by=str(committee), basis="Quyết định số 03/QĐ-BPC")
    form_delegation(shop)
    assert issue_paper(shop.house, SUBJECT).notation == "01/KH-BPC"
    words = printed(shop.house, SUBJECT)
    parts = (
        "BAN PHÁP CHẾ",
        "số 121/2025/QH15; Căn cứ Nghị quyết số 114/2025/UBTVQH15",
        "Căn cứ Quyết định số 03/QĐ-BPC. Ban Pháp chế ban hành kế hoạch",
        "I. MỤC ĐÍCH, YÊU CẦU",
        "VI. TỔ CHỨC THỰC HIỆN",
        "TM. BAN PHÁP CHẾ",
    )
    places = [words.index(part) for part in parts]
    assert places == sorted(places)

    issue_paper(shop.house, "supervision:1:notice")  # its days become a date
    assert "Hồ sơ đã thay đổi" not in said(shop.house.clerk, PLAN)
    send(shop.house.clerk, f"{ONE}/edit", scope="Cả trạm y tế.")
    assert "Hồ sơ đã thay đổi" in said(shop.house.clerk, PLAN)


def test_a_paper_and_its_correction_stay_in_the_series_it_was_issued_in(shop, committee):
    plan(shop)
    form_delegation(shop)
    assert issue_paper(shop.house, SUBJECT).notation == "01/KH-HĐND"
    assert send(shop.house.clerk, f"{ONE}/edit", by=str(committee)).status_code == 303
    correction = begin(shop.house, SUBJECT)
    assert issue_paper(shop.house, correction).notation == "02/KH-HĐND"
    assert "phối hợp thực hiện./." in printed(shop.house, correction)
    assert (
        submit_paper(shop.house, "supervision:1:notice").series == f"committee:{committee}/notice"
    )


@pytest.mark.parametrize(("notation", "is_own"), [("05/TB-BPC", True), ("05/TB-HĐND", False)])
def test_a_typed_number_decides_the_letterhead_of_its_copy(shop, committee, notation, is_own):
    plan(shop, by=str(committee))
    form_delegation(shop)
    send(shop.house.clerk, numbering(NOTICE), notation=notation, day=format_value(shop.today))
    words = printed(shop.house, "supervision:1:notice")
    assert notation in words
    assert ("BAN PHÁP CHẾ" in words) == is_own


def test_a_monthly_return_has_an_opening_and_counts_a_large_team(shop, committee):
    plan(shop, by=str(committee))
    form_delegation(shop)
    page = f"/office/papers/supervision_report/{shop.today.year}-{committee}-{shop.today.month}"
    words = said(shop.house.clerk, page)
    assert "Thường trực Hội đồng nhân dân Thực hiện Điều 62" in words
    assert "Ban Pháp chế: Hồ Thị Mai, Lê An" in words
    with shop.change() as tx:
        for at in range(11):
            tx.insert(
                members, supervision=1, person="", name=f"Khách {at}", title="", rank="member"
            )
    words = said(shop.house.clerk, page)
    assert "Ban Pháp chế: Hồ Thị Mai (Trưởng đoàn) và 12 thành viên" in words
    assert "Lê An" not in words
