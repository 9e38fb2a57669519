"""Finds what typed words claim about a vote or about attendance.

No pattern knows every wording. So there are two tests: a narrow one for claims that are beyond
doubt, and a wide one for words that may be such a claim.
"""

import re
import unicodedata
from collections import Counter
from collections.abc import Iterator
from enum import StrEnum, auto
from functools import cache

from hub.meeting.sitting.names import fold


class Claim(StrEnum):
    VOTES = auto()
    ATTENDANCE = auto()
    PASSED = auto()
    FAILED = auto()
    ANNULLED = auto()


_FIGURE = r"\d+(?:[.,]\d+)?(?: ?/ ?\d+)?(?: ?%| phần trăm)?"
_SPELLED = "một|hai|ba|bốn|năm|sáu|bảy|tám|chín|mười|mươi|mốt|tư|lăm|trăm"
_ALL = "tất cả|toàn thể|toàn bộ|đa số|phần lớn|quá nửa|không có|không một|không ai"
_VOTERS = "đại biểu|đb|phiếu|người|vị|thành viên|đồng chí|delegates?|members?|votes?|ballots?"
_HOW_MANY = rf"(?:{_FIGURE}|{_SPELLED}|{_ALL}) (?:(?:tổng số|số|các|vị) )*(?:{_VOTERS})"
_CHOICE = (
    "tán thành|đồng ý|nhất trí|phản đối|biểu quyết|bỏ phiếu|giơ tay|ủng hộ"
    r"|(?:thuận|chống|trắng)(?=$| \d| (?:và|lại|không|nội dung|nghị quyết)\b)"
    "|tín nhiệm|hợp lệ|in favour|against|abstained|voted"
)
_LINK = "(?: là| đạt| có| với| tỷ lệ| tỉ lệ)*"
_PRESENT = "có mặt|vắng(?: mặt)?|present|absent"
_GUESTS = r"(?! (?:mời|khách|quốc hội|cử tri|dân))"
_NOT = "(?:không|chưa)(?: được| đủ điều kiện)?"
_NOT_BY = "(?!(?: các| nhiều)? (?:kênh|hình thức|hoạt động|hệ thống))"  # it also means "through"
_SUBJECT = "nội dung|nghị quyết|dự thảo|tờ trình|đề án|sửa đổi|hđnd|hội đồng|kỳ họp|kết quả"
# In this order: each match is cut out, so that "không thông qua" is not found again as passed.
_CLAIMS = (
    (Claim.VOTES, rf"{_HOW_MANY}{_GUESTS}(?: \w+){{0,5}}? (?:{_CHOICE})"),
    (Claim.VOTES, rf"(?<!/)\b{_FIGURE} (?:không )?(?:{_CHOICE}|phiếu(?! chất vấn| ý kiến| xin))"),
    (Claim.VOTES, rf"(?:{_CHOICE}){_LINK} {_FIGURE}(?=$| (?:{_VOTERS}|{_CHOICE}|không|và|\d))"),
    (Claim.VOTES, rf"(?:thông qua|tán thành|nhất trí){_LINK} \d+(?: ?/ ?\d+|[\d,. ]*%)"),
    (Claim.ATTENDANCE, rf"{_HOW_MANY}(?: hđnd)? (?:{_PRESENT})"),
    (Claim.ATTENDANCE, rf"(?:{_PRESENT}) (?:\d+ ?/ ?\d+|{_FIGURE} (?:đại biểu|đb))\b{_GUESTS}"),
    (Claim.ANNULLED, r"kết quả(?: \w+){0,6}? (?:bị hủy|bị huỷ|vô hiệu|không còn giá trị)"),
    (Claim.FAILED, rf"{_NOT} (?:thông qua|trúng cử|phê chuẩn)|bị bác|(?:đã|quyết định) bác bỏ"),
    (Claim.FAILED, r"(?:is|was) (?:not (?:adopted|passed|elected)|rejected)"),
    (
        Claim.PASSED,
        rf"(?:được|đã|nhất trí|thống nhất|biểu quyết) thông qua{_NOT_BY}|trúng cử|đắc cử",
    ),
    (Claim.PASSED, rf"(?:{_SUBJECT}) thông qua{_NOT_BY}|(?:is|was) (?:adopted|passed|elected)"),
)
# What follows these in a sentence is somebody's opinion, or a condition.
_REPORTED = (
    r"(?<!theo )(?<!xét )(?<!nghe )(?<!thu )(?:đề nghị|kiến nghị|đề xuất|ý kiến)(?! của| này)"
    "|cho rằng|cho biết|nêu|phát biểu|phản ánh|hỏi|nếu|cử tri|tại tổ|trình hđnd|trình hội đồng"
    "|said|asked"
)
_OTHER_TIME = r"kỳ họp trước|nhiệm kỳ trước|quốc hội|(?:từ|vào|thông qua) (?:năm|tháng|ngày) \d+"
_CUES = (
    f"{_CHOICE}|{_PRESENT}|{_HOW_MANY}|thông qua|thống nhất|chấp thuận|chấp nhận|phê chuẩn"
    "|phê duyệt|quyết nghị|bác bỏ|bị bác|phủ quyết|trúng cử|đắc cử|bầu|miễn nhiệm|bãi nhiệm|phiếu"
    "|đa số|thiểu số|quá bán|quá nửa|tuyệt đối|điểm danh|không đạt|bị hủy|bị huỷ|vô hiệu"
    r"|kết quả(?= ?$| là| \d)|\d+ ?/ ?\d{1,3}(?! ?/)|100 ?%|adopted|passed|rejected|elected|carried"
    "|unanimous(?:ly)?|majority"
)
_QUOTED = re.compile(r"“[^“”]*”")
_SENTENCE_END = re.compile(r"[.!?](?=\s|$)")
_PUNCTUATION = re.compile(r"(?:[^\w%/.,]|[.,](?!\d))+")


@cache
def _compiled(pattern: str, is_bare: bool) -> re.Pattern[str]:
    """Compile a pattern for whole words, without its accents if `is_bare`."""
    return re.compile(rf"(?<!\w)(?:{fold(pattern) if is_bare else pattern})(?!\w)")


def _sentences(words: str) -> Iterator[str]:
    """Yield each sentence in lower case, with single spaces in place of its punctuation."""
    for sentence in _SENTENCE_END.split(unicodedata.normalize("NFC", words).lower()):
        yield _PUNCTUATION.sub(" ", sentence).strip()


def claims_in(words: str) -> Counter[tuple[Claim, str]]:
    """Return the counts and verdicts that a text plainly states, each with its words.

    Quotations, reported opinions and sentences about another time state none.
    """
    found: Counter[tuple[Claim, str]] = Counter()
    for sentence in _sentences(_QUOTED.sub(" ", words)):
        is_bare = sentence.isascii()
        if _compiled(_OTHER_TIME, is_bare).search(sentence):
            continue
        stated = _compiled(_REPORTED, is_bare).split(sentence, maxsplit=1)[0].strip()
        for claim, pattern in _CLAIMS:
            found.update((claim, match) for match in _compiled(pattern, is_bare).findall(stated))
            stated = _compiled(pattern, is_bare).sub("…", stated)
    return found


def cues_in(words: str) -> Counter[str]:
    """Return the phrases of a text that may speak of a vote or attendance, with their negation."""
    cues = rf"(?:{_NOT} |not )?(?:{_CUES})"
    return Counter(
        cue
        for sentence in _sentences(words)
        for cue in _compiled(cues, sentence.isascii()).findall(sentence)
    )


def states_a_count(words: str) -> bool:
    """Return whether a text plainly states a count or the outcome of a vote, or quotes one."""
    quoted = re.search(r"(?i)\d.*tán thành|\d+ phiếu|(?:không|được|đã) thông qua|trúng cử", words)
    return bool(quoted or claims_in(words))
