"""What an act says about its own force is understood, or is quoted as a doubt."""

from datetime import date

import pytest

from tests.office.decisions.library.reading.force_helpers import OLD, OWN, read

START, END = date(2030, 1, 1), date(2026, 12, 31)


def dates_of(act):
    return [
        (" ".join(".".join(filter(None, at)) for at in it.places) or it.part, it.starts, it.ends)
        for it in act.part_dates
    ]


@pytest.mark.parametrize(
    ("words", "places"),
    [
        (". Điều 2 của Nghị quyết này có hiệu lực từ ngày 01/01/2030.", "2"),
        (". Điều 2 có hiệu lực thi hành kể từ ngày 01 tháng 01 năm 2030.", "2"),
        (", riêng Điều 2 và Điều 3 áp dụng từ ngày 1-1-2030.", "2 3"),
        ("; riêng khoản 1 Điều 2 được thực hiện từ năm 2030.", "2.1"),
        (" (riêng Điều 2 có hiệu lực từ ngày 01/01/2030).", "2"),
        (", trừ điểm a, b khoản 1 Điều 2 có hiệu lực từ 01.01.2030.", "2.1.a 2.1.b"),
        (", trừ Điều 2. Điều 2 có hiệu lực từ tháng 01 năm 2030.", "2"),
        (", trừ khoản 2 Điều này.\n2. Quy định tại Điều 3 có hiệu lực từ ngày 01/01/2030.", "3"),
        (".\n2. Các quy định từ Điều 2 đến Điều 4 có hiệu lực từ ngày 01/01/2030.", "2 3 4"),
        (".\n2. Các Điều 2, 3 và 4 có hiệu lực từ ngày 01/01/2030.", "2 3 4"),
        (".\n2. Chương II có hiệu lực từ ngày 01/01/2030.", "2 3"),
        (".\n2. Phụ lục II kèm theo Nghị quyết này áp dụng từ ngày 01/01/2030.", "Phụ lục II"),
        (".\n2. Mức thu quy định tại Điều 2 được áp dụng kể từ ngày 01/01/2030.", "2"),
        (".\n2. Kể từ ngày 01/01/2030, Điều 2 của Nghị quyết này có hiệu lực.", "2"),
        (".\n2. Từ ngày 01/01/2030, áp dụng mức thu quy định tại Điều 2.", "2"),
        (".\n2. Áp dụng Điều 2 Nghị quyết này từ ngày 01/01/2030.", "2"),
        (". Điều 2 có hiệu lực từ ngày một tháng một năm hai nghìn không trăm ba mươi.", "2"),
        (". Điều 2 có hiệu lực từ ngày mùng 1 tháng Giêng năm 2030.", "2"),
        (". Điều 2 có hiệu lực sau ngày 31/12/2029.", "2"),
        (". Điều 2 có hiệu lực từ quý I năm 2030.", "2"),
        (" và áp dụng từ ngày 01/01/2030.", "việc áp dụng"),
        (".\n2. Thời điểm áp dụng: từ ngày 01/01/2030.", "việc áp dụng"),
        (". ĐIỀU 2 CÓ HIỆU LỰC TỪ NGÀY 01/01/2030.", "2"),
        (".\n2. Các quy định sau đây có hiệu lực từ ngày 01/01/2030:\na) Khoản 1 Điều 2.", "2.1"),
    ],
)
def test_a_part_starts_later(words, places):
    act = read(f"1. {OWN}{words}")
    assert dates_of(act) == [(places, START, None)]
    assert (act.effective, act.expires, act.doubts) == (date(2024, 7, 20), None, [])


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("Điều 2 có hiệu lực đến hết ngày 31/12/2026.", [("2", None, END)]),
        ("Điều 2 hết hiệu lực kể từ ngày 01/01/2027.", [("2", None, END)]),
        ("Điều 2 hết hiệu lực sau ngày 31/12/2026.", [("2", None, END)]),
        ("Khoản 1 Điều 2 chỉ áp dụng đến hết năm 2026.", [("2.1", None, END)]),
        ("Điều 2 áp dụng từ 01/01/2025 đến 31/12/2026.", [("2", date(2025, 1, 1), END)]),
        ("Điều 2 có hiệu lực sau 30 ngày kể từ ngày thông qua.", [("2", date(2024, 8, 9), None)]),
        (
            "Điều 2 có hiệu lực sau bốn mươi lăm ngày kể từ ngày ký.",
            [("2", date(2024, 8, 24), None)],
        ),
        (
            "Điều 2 có hiệu lực sau 06 tháng kể từ ngày Nghị quyết này có hiệu lực.",
            [("2", date(2025, 1, 20), None)],
        ),
        (
            "Điều 2 có hiệu lực từ ngày 01/01/2030; Điều 3 có hiệu lực đến hết ngày 31/12/2026.",
            [("2", START, None), ("3", None, END)],
        ),
    ],
)
def test_a_part_ends_or_counts_from_another_day(words, expected):
    act = read(f"1. {OWN}.\n2. {words}")
    assert (dates_of(act), act.expires, act.doubts) == (expected, None, [])


@pytest.mark.parametrize(
    ("words", "places"),
    [
        ("1. Điều này có hiệu lực từ ngày 01/01/2030.", "4"),
        ("1. Thu 5%.\n2. Nộp 95%. Quy định tại khoản này áp dụng từ ngày 01/01/2030.", "4.2"),
        ("1. Mức thu tại Điều này được áp dụng từ ngày 01/01/2030.", "4"),
    ],
)
def test_a_provision_dates_itself(words, places):
    assert dates_of(read(f"{OWN}.", words)) == [(places, START, None)]


@pytest.mark.parametrize(
    "sentence",
    [
        "Điều 2 có hiệu lực khi Chính phủ ban hành hướng dẫn.",
        "Điều 2 chỉ áp dụng sau khi nhà máy xử lý rác đi vào hoạt động.",
        "Điều 2 được thực hiện khi ngân sách bố trí đủ vốn.",
        "Điều 2 có hiệu lực từ ngày 31/02/2030.",
        "Điều 2 có hiệu lực từ ngày … tháng … năm 2030.",
        "Điều 2 áp dụng từ năm học 2030 - 2031.",
        "Điều 2 có hiệu lực trong 02 năm.",
        "Điều 2 áp dụng trong giai đoạn 2030 - 2035.",
        "Điều 2 áp dụng cho năm ngân sách 2030.",
        "Điều 2 chưa có hiệu lực.",
        "Điều 2 chưa áp dụng cho đến hết ngày 31/12/2029.",
        "Điều 2 không có hiệu lực từ ngày 01/01/2030.",
        "Điều 2 không áp dụng từ ngày 01/01/2030.",
        "Điều 2 tạm ngưng hiệu lực từ ngày 01/01/2030.",
        "Điều 9 có hiệu lực từ ngày 01/01/2030.",
        "Chưa thực hiện Điều 2 cho đến khi có hướng dẫn.",
        "Tạm dừng áp dụng Điều 3 trong thời gian có dịch.",
        "Mức thu đối với hộ ở thôn bản áp dụng từ ngày 01/01/2030.",
        "Nghị quyết này hết hiệu lực khi có quy định mới của Trung ương.",
        "Trường hợp Chính phủ ban hành mức thu mới thì Nghị quyết này hết hiệu lực.",
        "Nghị quyết này được áp dụng khi có hướng dẫn.",
        "Nghị quyết này được thực hiện thí điểm trong 03 năm.",
        "Bãi bỏ các nghị quyết trước đây về phí vệ sinh.",
        "Nghị quyết này thay thế nghị quyết về phí vệ sinh năm 2015.",
        f"{OLD} không còn giá trị áp dụng.",
        f"{OLD} hết hiệu lực khi nhà máy đi vào hoạt động.",
        f"{OLD} tiếp tục được áp dụng đến hết ngày 31/12/2026.",
        f"Kéo dài thời gian thực hiện {OLD} đến hết năm 2026.",
        f"Khôi phục hiệu lực của {OLD}.",
        "Thời điểm có hiệu lực của Điều 2 là ngày 01/01/2030.",
        "Mức phí tại Điều 2 bắt đầu thu từ ngày 01/01/2030.",
        "Chính sách tại Điều 3 kết thúc vào ngày 31/12/2026.",
        "Điều 2 có hiệu lực từ ngày 01/01/2030, Điều 3 từ ngày 01/01/2031.",
        "Điều 2 có hiệu lực từ ngày 01/01/2030 nếu Chính phủ cho phép.",
        "Điều 2, trừ khoản 1 Điều 2, có hiệu lực từ ngày 01/01/2030.",
        "Nghị quyết này có thời hạn 05 năm.",
        "Các quy định trước đây trái với Nghị quyết này đều bị bãi bỏ.",
        f"Bãi bỏ {OLD} từ năm 2030.",
        f"Sửa đổi Điều 3 {OLD} kể từ ngày 01/01/2030.",
        "Dieu 2 co hieu luc tu ngay 01/01/2030.",
    ],
)
def test_a_sentence_that_is_not_understood_is_quoted(sentence):
    act = read(f"1. {OWN}.\n2. {sentence}")
    assert (act.doubts, act.unclear) == (["force_unclear"], [sentence])


def test_an_exception_without_a_date_and_two_dates_for_one_part_are_doubts():
    assert read(f"{OWN}, trừ Điều 2.").unclear == [f"{OWN}, trừ Điều 2."]
    twice = ["Điều 2 có hiệu lực từ ngày 01/01/2030.", "Điều 2 có hiệu lực từ ngày 01/01/2031."]
    assert read("\n".join([f"{OWN}.", *twice])).unclear == twice


@pytest.mark.parametrize(
    "sentence",
    [
        "Giấy phép có hiệu lực trong 05 năm kể từ ngày cấp.",
        "Nâng cao hiệu lực, hiệu quả quản lý nhà nước.",
        "Trường hợp các văn bản được dẫn chiếu bị thay thế thì áp dụng theo văn bản mới.",
        "Giao Ủy ban nhân dân tỉnh rà soát, trình bãi bỏ các quy định không còn phù hợp.",
        "Hồ sơ nộp trước ngày Nghị quyết này có hiệu lực được giải quyết theo quy định cũ.",
        "Từ ngày 01/01/2030, các xã quy định tại Điều 2 phải thực hiện phân loại rác.",
        "Điều 2 áp dụng cho hộ gia đình, cá nhân.",
        "Điều 2 không áp dụng đối với hộ nghèo.",
        f"Sửa đổi Điều 3 của {OLD} như sau: “Điều 2 có hiệu lực từ ngày 01/01/2030.”",
        f"{OLD} hết hiệu lực kể từ ngày Nghị quyết này có hiệu lực.",
    ],
)
def test_other_rules_raise_no_doubt(sentence):
    act = read(f"{OWN}.", f"1. {sentence}")
    assert (act.doubts, act.part_dates) == ([], [])
