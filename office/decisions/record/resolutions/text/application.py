"""Distinguishes a rule that applies from some time from a report of the past, and reads periods."""

import re
from datetime import date

from office.kit.tabular.words import parse_numeral

PROVISION = r"(?:mức|chính sách|chế độ|trợ cấp|phụ cấp|học phí|lệ phí|bảng giá|định mức|hệ số)"
OTHER_ACT = re.compile(
    r"(?:nghị quyết|quyết định|chỉ thị|kế hoạch|công văn) (?:số|\d+/)|nghị định|thông tư"
    r"|(?<!pháp )luật |pháp lệnh",
    re.IGNORECASE,
)
_SENTENCE_END = re.compile(r"[.;](?: |$)")
_GROUNDS = re.compile(rf"^(?:căn cứ|theo|thực hiện) .*, (?={PROVISION})")
_REPORT = re.compile(
    r"\b(?:đã|đang|từng|vốn)(?: được| triển khai| tổ chức)*$|\b(?:trước đây|hiện hành|cũ)\b"
    r"|\b(?:kết quả|tình hình|báo cáo|quyết toán|giám sát|đánh giá|ghi nhận|bãi bỏ|chấm dứt)\b"
)
_UNDERTAKING = re.compile(r"\b(?:dự án|công trình|hợp đồng|gói thầu|số liệu)\b")
# The date only describes the subject, of which the rest of the sentence speaks.
_DESCRIBED = re.compile(
    r"\b(?:đến nay|thì|(?<!và )(?<!và được )tiếp tục|đã(?! bao gồm)|trở về trước)\b"
)
_PERIOD = re.compile(
    r"(?:đầu )?(?:(?:học k[ỳì] (?P<term>ii?|[12]),? )?(?P<school>năm học) "
    r"|(?:tháng (?P<month>1[0-2]|0?[1-9])|quý (?P<quarter>iv|i{1,3}|[1-4]))(?:,? năm | ?[/.-] ?)"
    r"|năm (?:ngân sách )?)(?P<year>20\d\d)(?: ?[–-] ?20\d\d)?",
    re.IGNORECASE,
)


def is_provision(before: str, verb: str, after: str) -> bool:
    """Return whether the sentence around a verb such as "áp dụng từ" lays down a rule.

    It does not if it speaks of another act, reports the past, or gives a project's schedule.
    """
    subject = _GROUNDS.sub("", _SENTENCE_END.split(before.lower())[-1])
    rest = re.split(r"[.;](?: |$)| đối với | cho (?!đến)", after.lower())[0]
    if OTHER_ACT.search(subject + verb) or _REPORT.search(subject) or _DESCRIBED.search(rest):
        return False
    if re.search(f"(?<!tổng ){PROVISION}|áp dụng|hưởng", f"{subject} {verb.lower()}"):
        return True
    # "Thời gian thực hiện: từ năm 2024" is the schedule of a project.
    return not (_UNDERTAKING.search(subject) or re.match(r"năm \d|quý ", rest))


def period_in(words: str) -> tuple[date | None, str]:
    """Return the first day and the name of the period that the words begin with.

    A period is a school year or term, a month, a quarter or a year. Without one, return (None, "").
    """
    if not (match := _PERIOD.match(words)):
        return None, ""
    year = int(match["year"])
    if match["school"]:  # the usual first days of its terms
        second = (match["term"] or "").lower() in ("ii", "2")
        return date(year + 1, 1, 15) if second else date(year, 9, 5), match[0]
    month = match["month"] or 3 * (parse_numeral(match["quarter"] or "1") or 1) - 2
    return date(year, int(month), 1), match[0]
