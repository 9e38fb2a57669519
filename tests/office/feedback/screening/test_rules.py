"""What is taken out of a reporter's words, and when screening is due."""

from datetime import datetime

import pytest

from office.feedback.cues import is_emergency
from office.feedback.screening.rules import screen_by, title_from, without_person


@pytest.mark.parametrize(
    "secret", ["0912 345 678", "+84 912-345-678", "(0238) 3822 123", "040099001234", "186123456"]
)
def test_numbers_are_taken_out(secret):
    assert without_person(f"Gọi {secret}.") == "Gọi […]."


@pytest.mark.parametrize(
    "kept", ["1.000.000.000 đồng", "500000000 đ", "08/12/2026 07:30", "Tôi là dân thôn Đông"]
)
def test_sums_and_days_stay(kept):
    assert without_person(kept) == kept


def test_a_title_is_the_first_sentence_without_a_person():
    assert (
        title_from(without_person("Tôi là Lê Văn Tám, ở đây. cống hở nắp! Sâu.")) == "Cống hở nắp"
    )


def test_an_emergency_is_read_with_or_without_marks():
    said = ("Nhà ĐANG CHÁY", "co nguoi bat tinh", "Nước đang chảy", "")
    assert [*map(is_emergency, said)] == [True, True, False, False]


@pytest.mark.parametrize(("received", "due"), [("07T06:00", "07T11:30"), ("04T16:00", "07T10:30")])
def test_screening_counts_office_hours(received, due):
    start, end = (datetime.fromisoformat(f"2026-12-{it}+07:00") for it in (received, due))
    assert screen_by(start, 4, lambda day: day.isoweekday() < 6) == end
