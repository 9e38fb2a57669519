"""What `test_periods.py` shares with other tests."""

from office.decisions.library.reading.acts import read_act

ACT = """HỘI ĐỒNG NHÂN DÂN TỈNH SÔNG THANH
Số: 05/2023/NQ-HĐND
Sông Thanh, ngày 08 tháng 12 năm 2023
NGHỊ QUYẾT
{title}
QUYẾT NGHỊ:
Điều 1. Hỗ trợ tiền ăn
Mỗi học sinh được 500.000 đồng một tháng.
Điều 2. Hỗ trợ tiền ở
1. Mỗi học sinh được 200.000 đồng.
{words}
Nghị quyết này đã được Hội đồng nhân dân tỉnh Sông Thanh khóa X, kỳ họp thứ 5 thông qua ngày \
08 tháng 12 năm 2023 và có hiệu lực từ ngày 01 tháng 01 năm 2024./."""
HEADED = "Điều 3. Thời gian thực hiện\nTừ ngày 01/01/2024 đến hết ngày 31/12/2025."


def read(words, title="Quy định chính sách hỗ trợ học sinh"):
    return read_act(ACT.format(title=title, words=words).splitlines(), "a.txt")
