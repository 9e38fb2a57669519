"""Comments on a draft law become a numbered report."""

import pytest

from hub.auth.service import Door
from tests.office.delegation.test_workspace import issue, words_of

BILL = "/office/bills/1"


@pytest.mark.slow
@pytest.mark.both_databases
def test_comments_are_collected_summed_up_and_locked(house) -> None:
    member = house.signed_in("QH01", Door.DESK)
    clerk = house.clerk
    clerk.open(BILL)
    assert BILL in member.open("/office").text
    assert member.open(f"{BILL}?comment=1").status_code == 404
    member.open(BILL)
    member.follow(member.fill_in(BILL, article="3", text="Bổ sung định nghĩa"))
    assert clerk.fill_in(f"{BILL}/submit", signer="QH02").status_code == 400
    clerk.open(BILL)
    clerk.fill_in(f"{BILL}/submit", signer="QH02")
    words = words_of(clerk.open(f"{BILL}/report?as=docx"))
    assert "2. Về Điều 3 - Bổ sung định nghĩa (Tôn Thất Bảo Lân). 3. Về Điều 12" in words
    assert "tái định cư (Kăn Thị Hồng Nhạn; Hội Luật gia)." in words
    assert "KT. TRƯỞNG ĐOÀN" in words
    assert member.fill_in(BILL, text="Muộn").status_code == 400
    issue(house, 1)
    assert "01/BC-ĐĐBQH" in member.open(BILL).text
