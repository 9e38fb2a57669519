"""Made-up resolutions, as files."""

import re
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

REPEAL = "Bãi bỏ Nghị quyết số 11/2024/NQ-HĐND ngày 10 tháng 7 năm 2024 của Hội đồng nhân dân tỉnh."


def resolution(number: int | None, rule: str = "Mỗi học sinh được hỗ trợ tiền ăn trưa.") -> str:
    return f"""HỘI ĐỒNG NHÂN DÂN TỈNH BẮC GIANG
{f"Số: {number}/2024/NQ-HĐND" if number else ""}
Bắc Giang, ngày 10 tháng 7 năm 2024

NGHỊ QUYẾT
Quy định chính sách hỗ trợ của tỉnh

QUYẾT NGHỊ:
Điều 1. {rule}
Điều 2. Nghị quyết này có hiệu lực từ ngày 01 tháng 8 năm 2024.
"""


def zip_of(members: dict[str, str | bytes]) -> bytes:
    with ZipFile(file := BytesIO(), "w", ZIP_DEFLATED) as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return file.getvalue()


def choose(clerk, id: int, action: str):
    """Press a button on the page that compares two texts of an act."""
    path = f"/office/library/import/texts/{id}"
    seen = re.search(r'name="seen" value="(\w+)"', clerk.open(path).text)[1]
    return clerk.fill_in(path, act=action, seen=seen)
