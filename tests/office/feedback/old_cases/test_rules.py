"""What other systems write is understood, or known to be unreadable."""

from datetime import date, datetime

import pytest

from office.feedback.old_cases import rules
from office.kit.tables.timestamps import parse_timestamp
from office.privacy.strangers import without_people

MOMENTS = {
    "2024-03-05 14:30": (
        *("2024-03-05T07:30:00Z", "2024-03-04T23:30:00-08:00", "2024/03/05 14:30", "5/3/24 14:30"),
        *("14h30 ngày 05/03/2024", "05.03.2024 2:30:00 PM", "05/03/2024 02:30 CH", 1709623800),
        *("Tue, 05 Mar 2024 07:30:00 GMT", "Tue, 05 Mar 2024 14:30:00 +0700", "1709623800000"),
        *(45356.6041667, datetime(2024, 3, 5, 14, 30), "2024/3/5 14:30"),
    ),
    "2024-03-05 00:00": (
        *("ngày 5 tháng 3 năm 2024", "05-Mar-2024", "March 5, 2024", "20240305", 45356),
        *(date(2024, 3, 5), "05-03-2024"),
    ),
    None: ("31/02/2024", "hôm qua", "", None, "1/1/1900", "0001-01-01T00:00:00+14:00"),
}


def test_moments_in_many_forms() -> None:
    for wanted, forms in MOMENTS.items():
        read = {it: (at := parse_timestamp(it)) and f"{at:%Y-%m-%d %H:%M}" for it in forms}
        assert read == dict.fromkeys(forms, wanted)


@pytest.mark.parametrize(
    ("lat", "lon", "wanted"),
    [
        ("16,46", "107,59", ((16.46, 107.59), "")),
        ("16.46, 107.59", "", ((16.46, 107.59), "")),
        ("107.59", "16.46", ((16.46, 107.59), "position_swapped")),
        ("0.0", "0", (None, "position_zero")),
        ("37.7", "-122.4", (None, "position_abroad")),
        ("16.4", "", (None, "position_unreadable")),
        ("", "", (None, "")),
    ],
)
def test_positions(lat: str, lon: str, wanted: tuple) -> None:
    assert rules.position_in(lat, lon) == wanted


def test_states_and_kinds() -> None:
    states = {"Chưa hoàn thành": "open", "HOAN THANH": "closed", "Mới": "new", "X9": None}
    states |= {"Không xử lý": "declined", "Trùng": "rejected", "In Progress": "open"}
    states |= dict.fromkeys(("Cơ bản hoàn thành", "Đã xử lý 70%", "Đã khắc phục tạm thời"), "open")
    states |= {"Không hoàn thành": "open"}
    states |= dict.fromkeys(("Sẽ hoàn thành", "Đã xử lý nhưng tái diễn"))
    assert {it: rules.parse_status(it) for it in states} == states
    kinds = {"Đèn đường": "power", "road": "road", "Quản lý nhà nước": None, "Khác": "other"}
    assert {it: rules.kind_in(it) for it in kinds} == kinds


def test_people_are_masked_and_places_stay() -> None:
    said = (
        "Lê Thị Hoa (0912 345 678, hoa@x.vn) báo xe 37A-123.45 của ông Trần Tám ở Km 12 xã Tân An"
    )
    kept = "[…] ([…], […]) báo xe […] của ông […] ở Km 12 xã Tân An"
    assert without_people(said, "Lê Thị Hoa") == kept
