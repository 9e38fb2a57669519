"""What is taken out of a reporter's words, and when screening is due."""

from datetime import datetime

import pytest

from office.casework.feedback.cues import is_emergency
from office.casework.feedback.screening.rules import screen_by, title_from, without_empty
from office.text.privacy.reporters import mask_personal_data
from office.text.privacy.strangers import without_people


@pytest.mark.parametrize(
    "secret", ["0912 345 678", "+84 912-345-678", "(0238) 3822 123", "040099001234", "186123456"]
)
def test_numbers_are_taken_out(secret):
    assert mask_personal_data(f"Gọi {secret}.") == "Gọi […]."


@pytest.mark.parametrize(
    "kept", ["1.000.000.000 đồng", "500000000 đ", "08/12/2026 07:30", "Tôi là dân thôn Đông"]
)
def test_sums_and_days_stay(kept):
    assert mask_personal_data(kept) == kept


def test_a_title_is_the_first_sentence_without_a_person():
    assert (
        title_from(mask_personal_data("Tôi là Lê Văn Tám, ở đây. cống hở nắp! Sâu."))
        == "Cống hở nắp"
    )


@pytest.mark.parametrize(
    ("said", "left"),
    [
        ("Cụ Lò Thị Mây và chị Ếch thấy xe 37a-123.45", "Cụ […] và chị […] thấy xe […]"),
        ("nhà tôi số 12/3b, số 45 đường Lê Lợi", "nhà tôi số […], số […] đường Lê Lợi"),
        ("Hố sâu. Tôi là Lê Tám, gọi 0900 000 099. Sửa đi", "Hố sâu. Sửa đi"),
        ("Cột số 5, chợ Bà Chiểu, xã Anh Sơn, ngõ 4", None),
    ],
)
def test_a_proposal_names_nobody(said, left):
    assert without_empty(without_people(said)) == (left or said)


def test_an_emergency_is_read_with_or_without_marks():
    said = ("Nhà ĐANG CHÁY", "co nguoi bat tinh o nha ba Tèo", "Nước đang chảy", "")
    assert [*map(is_emergency, said)] == [True, True, False, False]


@pytest.mark.parametrize(("received", "due"), [("07T06:00", "07T11:30"), ("04T16:00", "07T10:30")])
def test_screening_counts_office_hours(received, due):
    start, end = (datetime.fromisoformat(f"2026-12-{it}+07:00") for it in (received, due))
    assert screen_by(start, 4, lambda day: day.isoweekday() < 6) == end
