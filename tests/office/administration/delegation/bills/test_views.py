"""Comments on a draft law become a numbered report."""

import re

import pytest

from hub.auth.service import Door
from tests.hub.web.guests import forms_of
from tests.office.administration.delegation.helpers import issue, words_of

BILL = "/office/bills/1"
REPORT = "/office/papers/bill/1"


def test_inserted_articles_stand_in_their_order(house) -> None:
    for typed in ("80", "79e", "Điều 79Đ", "79 a", "79", "9"):
        house.clerk.open(BILL)
        house.clerk.fill_in(BILL, author="Sở Tư pháp", article=typed, text="Bỏ")
    shown = re.findall(r"Về Điều (\w+)", house.clerk.open(BILL).text)
    assert shown == ["9", "12", "12", "79", "79a", "79đ", "79e", "80"]


@pytest.mark.parametrize("typed", ["a", "0", "79, 80", "79ab", "1.500"])
def test_anything_but_one_article_is_refused(house, typed) -> None:
    house.clerk.open(BILL)
    answer = house.clerk.fill_in(BILL, author="Sở Tư pháp", article=typed, text="Bỏ")
    assert "như 12 hoặc 79a" in answer.text


@pytest.mark.slow
@pytest.mark.both_databases
def test_comments_are_collected_summed_up_and_locked(house) -> None:
    member = house.signed_in("QH01", Door.DESK)
    clerk = house.clerk
    assert f'href="{REPORT}"' in clerk.open(BILL).text
    clerk.open(REPORT)
    assert BILL in member.open("/office").text
    assert member.open(f"{BILL}?comment=1").status_code == 404
    member.open(BILL)
    member.follow(member.fill_in(BILL, article="3a", text="Bổ sung định nghĩa"))
    assert clerk.fill_in(f"{REPORT}/submit", signer="QH02").status_code == 400
    sent = forms_of(clerk.open(REPORT).text)[f"{REPORT}/submit"] | {"signer": "QH02"}
    submitted = clerk.browser.post(f"{REPORT}/submit", data=sent, headers={"origin": clerk.origin})
    assert submitted.is_redirect
    words = words_of(clerk.open(f"{REPORT}/file?as=docx"))
    assert "2. Về Điều 3a - Bổ sung định nghĩa (Tôn Thất Bảo Lân). 3. Về Điều 12" in words
    assert "tái định cư (Kăn Thị Hồng Nhạn; Hội Luật gia)." in words
    assert "KT. TRƯỞNG ĐOÀN" in words
    assert member.fill_in(BILL, text="Muộn").status_code == 400
    issue(house, 1)
    assert "01/BC-ĐĐBQH" in member.open(BILL).text
    assert "01/BC-ĐĐBQH" in member.open(REPORT).text
    assert member.open(f"{REPORT}/text").status_code == 404
