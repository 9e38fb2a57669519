"""What `test_force.py` shares with other tests."""

from office.decisions.library.reading.acts import read_act

HEAD = [
    "HỘI ĐỒNG NHÂN DÂN TỈNH SƠN LA",
    "Số: 70/2024/NQ-HĐND",
    "Sơn La, ngày 10 tháng 7 năm 2024",
    "NGHỊ QUYẾT",
    "Quy định mức phí vệ sinh",
    "Chương I",
    "Điều 1. Phạm vi",
    "Chương II",
    "Điều 2. Mức thu",
    "1. Hộ ở thôn bản nộp 15.000 đồng.",
    "Điều 3. Miễn giảm",
    "Chương III",
    "Điều 4. Quản lý phí",
]
OWN = "Nghị quyết này có hiệu lực từ ngày 20/7/2024"
OLD = "Nghị quyết số 12/2015/NQ-HĐND"


def read(closing, body=""):
    lines = [*HEAD, *body.splitlines(), "Điều 5. Điều khoản thi hành", *closing.splitlines()]
    return read_act(lines, "a.md")
