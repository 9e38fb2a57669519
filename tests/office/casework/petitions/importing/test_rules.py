"""Levels, statuses, rounds, places and headings as offices write them."""

from datetime import date

import pytest

from office.casework.petitions.importing import rules
from office.casework.petitions.importing.forms import STATUSES
from office.casework.petitions.importing.sections import heading_of
from office.casework.petitions.rules import State

BLANK = dict.fromkeys(
    ("state", "result", "answer", "answered_on", "sent_on", "level", "body", "due")
)


def test_levels() -> None:
    written = {
        "TW": "central", "Bộ, ngành Trung ương": "central", "cap tinh": "province",
        "UBND huyện, thành phố": "district", "Thị xã": "district", "Cấp huyện": "district",
        "HĐND tỉnh": "council", "UBND phường": "commune", "Khác": "other", "Thôn": "",
    }  # fmt: skip
    assert {it: rules.level_of(it) for it in written} == written


def test_an_answer_or_a_part_is_never_read_as_resolved() -> None:
    written = {
        "Đã giải quyết": "resolved", "da giai quyet xong": "resolved",
        "Đã giải quyết một phần": "in_progress", "Chưa giải quyết xong": "in_progress",
        "Chưa giải quyết (nguyên nhân khách quan)": "not_resolved",
        "Đang xem xét giải quyết": "in_progress", "Tiếp thu, sẽ giải quyết": "planned",
        "Đã giải trình, thông tin": "explained", "Đã trả lời": "answered",
        "Đã chuyển Đoàn ĐBQH tỉnh": "sent", "Chưa trả lời": "sent", "Chưa chuyển": "received",
        "Chưa đáp ứng yêu cầu": "returned", "Xem lại": "", "Đã chuyển UBND cấp huyện": "sent",
    }  # fmt: skip
    assert {it: STATUSES.read(it).status for it in written} == written


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ({}, ("received", "")),
        ({"level": "province", "body": "Sở Y tế"}, ("classified", "")),
        ({"level": "province", "body": "Sở Y tế", "state": "received"}, ("received", "")),
        ({"sent_on": date(2026, 1, 5)}, ("sent", "")),
        ({"state": "sent", "answer": "Sở đã cử bác sĩ."}, ("answered", "")),
        ({"state": "returned", "answer": "Sở ghi nhận."}, ("returned", "")),
        ({"state": "answered", "result": "planned"}, ("evaluated", "planned")),
    ],
)
def test_state_and_result(cells: dict, expected: tuple) -> None:
    assert rules.infer_status(BLANK | cells) == expected


def test_only_what_was_sent_and_has_long_been_still_is_old() -> None:
    today, row = date(2026, 11, 30), BLANK | {"received": date(2026, 1, 5)}
    assert rules.is_old(State.SENT, row, today)
    assert not rules.is_old(State.RECEIVED, row, today)
    assert not rules.is_old(State.SENT, row | {"due": date(2026, 9, 1)}, today)


def test_rounds() -> None:
    assert rules.round_in("Kiến nghị trước kỳ họp thường lệ thứ mười hai") == "Trước Kỳ họp thứ 12"
    assert rules.round_in("gửi đến Kỳ họp thứ 7, khóa XIV") == "Kỳ họp thứ 7"
    assert rules.round_in("kỳ họp cuối năm") == rules.round_in("năm 2026") == ""
    assert rules.round_of("3", "sau kỳ họp") == "Sau Kỳ họp thứ 3"
    assert rules.round_of("Kỳ họp thứ 7", "TN-K7") == "Kỳ họp thứ 7"
    assert rules.round_of("", "TN-K7") == "TN-K7"


def test_the_place_that_a_text_begins_with() -> None:
    written = {
        "Cử tri xã Ưu Lộc đề nghị sửa cầu": "xã Ưu Lộc",
        "1. Cử tri thôn 5, phường Phú Trầm: Đề nghị": "phường Phú Trầm",
        "Cử tri xã Khe Sến": "xã Khe Sến",
        "Cử tri các xã miền núi đề nghị": "",
        "Cử tri thị xã Hương Trà đề nghị": "",
        "Đề nghị xã Ưu Lộc sửa cầu": "",
    }
    assert {it: rules.place_in(it) for it in written} == written


def test_what_a_heading_says() -> None:
    written = {
        "I. LĨNH VỰC Y TẾ (05 kiến nghị)": ("field", "Y tế"),
        "Về giao thông, xây dựng:": ("field", "Giao thông, xây dựng"),
        "IV. Lĩnh vực khác": ("field", "Lĩnh vực khác"),
        "A. KIẾN NGHỊ THUỘC THẨM QUYỀN CỦA TRUNG ƯƠNG": ("level", "central"),
        "2. CỬ TRI XÃ ƯU LỘC": ("place", "xã Ưu Lộc"),
        "II. Huyện Ba Bể: 12 kiến nghị": ("district", "Huyện Ba Bể"),
        "Thuộc thẩm quyền của Sở Y tế": ("body", "Sở Y tế"),
        "Tổ đại biểu số 6": ("", ""),
    }
    assert {it: heading_of(it)[1:] for it in written} == written


def test_a_place_is_the_same_with_and_without_its_kind() -> None:
    assert rules.bare_place("Cử tri xã Ưu Lộc") == rules.bare_place("Ưu Lộc") == "ưu lộc"
