"""What `test_every_word.py` shares with other tests."""

A = "Nghị quyết số 12/2015/NQ-HĐND"
B = "Nghị quyết số 13/2016/NQ-HĐND"
ISSUE = "ngày 10/7/2015 của Hội đồng nhân dân tỉnh"
TITLE = "về hỗ trợ mua lưới che nắng"
OWN = "Nghị quyết này có hiệu lực từ ngày 20/7/2024."
HEAD = [
    "HỘI ĐỒNG NHÂN DÂN TỈNH SƠN LA",
    "Số: 70/2024/NQ-HĐND",
    "Sơn La, ngày 10 tháng 7 năm 2024",
    "NGHỊ QUYẾT",
    "Quy định mức phí vệ sinh",
    f"Căn cứ {A} {ISSUE} {TITLE};",
    "Điều 1. Phạm vi",
    "Điều 2. Mức thu",
    "1. Hộ ở thôn bản nộp 15.000 đồng.",
]
