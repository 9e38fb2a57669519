"""Proposes a task's title, product and amount from its words."""

import re

from office.kit.tabular.words import first_matching_key, parse_numeral
from office.kit.text import capfirst

LONGEST_TITLE = 300
USUAL_PRODUCT = "Báo cáo kết quả"
_PRODUCTS = {
    "Báo cáo": "^(?:báo cáo|tổng hợp)",
    "Thông tin đã công khai": "^(?:công khai|công bố)",
    "Kế hoạch": "(?:xây dựng|ban hành|lập) kế hoạch",
    "Đề án": "(?:xây dựng|hoàn thiện|lập) đề án",
    "Dự thảo văn bản": "^(?:dự thảo|tham mưu|soạn)|(?:xây dựng|hoàn thiện) (?:dự thảo|quy chế)",
    "Văn bản đã ban hành": "^(?:ban hành|hướng dẫn|phê duyệt)",
    "Quyết định giao đất": "giao đất",
    "Quyết định bố trí kinh phí": "bố trí (?:kinh phí|vốn)",
    "Báo cáo giám sát": "^giám sát",
    "Kết luận kiểm tra": "^(?:kiểm tra|thanh tra)",
    "Biên bản nghiệm thu": "^(?:nâng cấp|sửa chữa|nạo vét)|thi công|"
    "(?:hoàn thành|xây|xây dựng) (?:kè|cầu|trạm|đường|cống|công trình|trường|nhà)",
}
_DANGLING = r"(?i)(?:[,;.]| và) (?:phải |bảo đảm |đảm bảo )?(?:hoàn thành|thực hiện|xong)\s*$"
_AMOUNT = re.compile(
    r"(?<![\w.,/])(?<!năm )(?<!số )(?<!thôn )(?<!tổ )(?<!tháng )"
    r"(\d{1,3}(?:\.\d{3}){1,4}|\d{1,9}|hai|ba|bốn|sáu|bảy|tám|chín) "
    r"(hộ|km|ha|m2|m²|m|mét|trạm|cơ sở|cụm|dự án|công trình|phòng học|trường hợp|trường|xã|"
    r"bác sĩ|giáo viên|người|hồ sơ|kiến nghị|vụ việc|căn|tuyến|tỷ đồng|triệu đồng)\b"
)


def title_of(work: str, deadline: str = "") -> str:
    """Return a title for some work. The deadline's words are cut if they stand at either end."""
    title = work.strip(" ,;:./")
    if deadline and not re.match("hoàn thành|xong", deadline, re.I):
        rest = title.removesuffix(deadline).removeprefix(deadline)
        title = re.sub(_DANGLING, "", rest).strip(" ,;:.") or title
    if len(title) > LONGEST_TITLE:
        title = title[: LONGEST_TITLE - 1].rsplit(" ", 1)[0] + "…"
    return capfirst(title)


def product_of(title: str) -> str:
    """Return what a task with this title usually delivers."""
    return first_matching_key(_PRODUCTS, title) or USUAL_PRODUCT


def amount_in(title: str) -> tuple[int | None, str]:
    """Return the first amount in a title and its unit, such as `(12, "trạm")`."""
    if not (match := _AMOUNT.search(title)):
        return None, ""
    figures = match[1].replace(".", "")
    count = int(figures) if figures.isdecimal() else parse_numeral(figures)
    return (count, match[2]) if count else (None, "")
