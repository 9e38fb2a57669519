"""Detects sentences about legal force from which the parser got no date, amendment or repeal.

A clerk must read those. `words` have been through `prepare`, which writes days in digits. `closing`
says that they stand in the article about the act's own entry into force.
"""

import re

from office.decisions.library.reading.citations import find_citations
from office.decisions.library.reading.dates import THIS_ACT
from office.decisions.library.reading.places import PLACES
from office.decisions.library.reading.provisions import order_in
from office.decisions.library.reading.relations import ProposedRelation
from office.decisions.library.reading.sentences import Sentence
from office.decisions.library.reading.timings import OWN_START, Days, first_day, prepare

_USE = r"(?:thi hành|thực hiện|áp dụng)"
_ACT = r"(?:nghị quyết|quyết định|NQ|QĐ)"
_OBJECT = (
    rf"(?: (?:toàn bộ|một phần|các|những|cho|đối với|của|\d+))* (?:{_ACT}\b|(?:điều|khoản) \d)"
)
_FORCE = re.compile(
    r"hi[eệê]u l[uựư]c(?!,? (?:và )?hiệu quả| quản lý)(?<!hiệu quả, hiệu lực)|b[aã]i b[oỏ]"
    rf"|(?:hủy|huỷ) bỏ|(?:không còn|hết|mất) giá trị|vô hiệu|hết (?:thời )?hạn {_USE}"
    r"|này (?:chỉ )?có (?:thời hạn|giá trị)"
    rf"|(?:không còn|thôi|ng[ưừ]ng|dừng|chấm dứt|đình chỉ|hoãn|kết thúc)(?: việc| được)? {_USE}"
    rf"|(?:kéo dài|gia hạn|lùi|rút ngắn)(?: thời (?:gian|hạn|điểm|kỳ)| việc)? {_USE}"
    rf"|(?:được|bị) (?:thay (?:thế|bằng|bởi)|kéo dài|gia hạn|đình chỉ|thu hồi"
    r"|tạm ng[ưừ]ng|tạm dừng)"
    rf"|(?:thay thế|thay cho|hủy|huỷ|thu hồi|\bbỏ|đình chỉ|ng[ưừ]ng|gia hạn|khôi phục"
    rf"|tiếp tục áp dụng|^(?:không|chưa) (?:tiếp tục )?{_USE}|{_USE} (?:trở )?lại){_OBJECT}"
    rf"|này thay thế|(?<!về )tiếp tục (?:được )?{_USE}(?=[^;]{{0,300}} đến (?:hết|ngày|năm))"
    rf"|được {_USE} (?:trở )?lại"
    rf"|{_USE} (?:quy định tại )?(?:điều|khoản|điểm) [^;]{{1,60}} (?:từ|đến)(?: hết)? (?:ngày|năm)"
    rf"|{_USE} {THIS_ACT}:? (?:là |kể )?(?:từ|đến hết) ",
    re.IGNORECASE,
)
_HARMLESS = re.compile(
    # A heading, a condition or a task for somebody.
    r"^(?:(?:điều khoản|tổ chức|trách nhiệm|quy định)[\w ]{0,20}(?:,| và) )?(?:thời \w+ (?:có )?)?"
    r"hiệu lực(?: thi hành| áp dụng| của nghị quyết)?(?:(?:,| và) [\w ,]{0,50})?[.:]?$"
    r"|^(?:trong )?(?:trường hợp|quá trình)|^(?:nếu|khi|giao|đề nghị|kiến nghị|yêu cầu|căn cứ)\b"
    r"|(?:dẫn chiếu|viện dẫn)\b"
    r"|\b(?:rà soát|trình|tham mưu|đề xuất|đề nghị|kiến nghị|xem xét|có quyền)\b(?<!chương trình)"
    r"(?<!quy trình)(?<!công trình)(?<!tờ trình)[^;/]{0,120}(?:bãi bỏ|thay thế|hủy bỏ|kéo dài)"
    # A permit, a contract or a person's case, and a rule that is only applied to one.
    r"|^(?:các )?(?:giấy|thẻ|chứng chỉ|hợp đồng|bản án|người|quyết định (?:cấp|công nhận))\b"
    r"|^(?:(?!hiệu lực).){0,200}áp dụng đối với trường hợp"
    # What an amendment leaves alone.
    r"|^(?:các|những|mọi) [^;/]{0,40}(?:khác|còn lại|không)\b.*(?:giữ nguyên|vẫn|tiếp tục)",
    re.IGNORECASE,
)
_ITSELF = re.compile(
    r"(?<!khi )(?<!ngày )(?<!tại )(?<!trong )"
    rf"(?:{THIS_ACT}|^(?:điều|khoản|điểm) [^;/]{{1,40}}?) "
    r"(?:sẽ |đương nhiên |tự động )?"
    r"(?:hết|không còn|chấm dứt|(?:tạm )?ng[ưừ]ng|chưa có|không có) hiệu lực",
    re.IGNORECASE,
)
_ALREADY = re.compile(r"đã (?:hết hiệu lực|bị bãi bỏ)[^,;]{0,40}$")
# Outside the closing article, this describes somebody's power to annul.
_CONTRARY = re.compile(r"\btrái (?:với|quy định|hiến pháp|pháp luật|nghị quyết)", re.IGNORECASE)
_OWN_PART = re.compile(
    r"(?:riêng |các )*(?:(?:quy định|mức|chính sách|chế độ|nội dung)[^,;:/]{0,60}? (?:tại |này))?"
    r"(?:(?:điều|khoản|điểm|chương|phụ lục) (?:\d|[a-zđ]\b|[IVX]+\b|này)|(?<=này))",
    re.IGNORECASE,
)
_TIME = re.compile(
    r"(?<!hướng )(?<!nhìn )(?<!nhất )\b(?:(?P<start>từ|sau)|vào|là|đến(?: hết)?) "
    r"(?=(?:ngày|tháng|quý|năm) [\dI]|năm học|\d{1,2}[/.-]\d)[^;]{0,25}?(?P<year>20\d\d)",
    re.IGNORECASE,
)
_DATING_ASIDE = re.compile(
    rf"\((?:[^()]{{0,80}}[,;] )?(?:(?:chỉ|được|bắt đầu|mức này|thời (?:gian|điểm|hạn)) ){{0,3}}"
    rf"(?:{_USE}|(?:có |hết )?hiệu lực|kể từ|đến hết)[^()]*\)",
    re.IGNORECASE,
)
_SCHEME = r"(?:thí điểm|chính sách|hỗ trợ|ưu đãi)"
# The end of a pilot or of a support scheme leaves nothing of its rules to apply.
_SCHEME_ENDS = re.compile(
    rf"^(?:việc |các |thời (?:gian|hạn) |thực hiện ){{0,3}}{_SCHEME}[^,;:]{{0,80}}?"
    r" (?:kết thúc|chấm dứt|hết hạn|dừng|kéo dài)[^,;]{0,25}?(?:ngày|tháng|năm|\d/)"
    rf"|^(?:kết thúc|chấm dứt|dừng) (?:việc )?{_SCHEME}[^;]{{0,120}}20\d\d"
    rf"|^thời (?:gian|hạn) (?:{_USE} |hưởng )?{_SCHEME}[^;]{{0,120}}?"
    rf"(?:(?:tháng|năm),? (?:kể |tính )?từ {OWN_START}|đến [^;]{{0,30}}20\d\d)",
    re.IGNORECASE,
)
_CHANGE = re.compile(
    r"^(?:việc|thời (?:gian|hạn|điểm)|phạm vi|địa bàn|đối tượng|quy định|(?:các )?nội dung)"
    r"(?: về)?(?: việc)?"
    r" (?:bãi bỏ|h(?:ủy|uỷ) bỏ|thay thế|tạm (?:dừng|ng[ưừ]ng)|ngưng|đình chỉ|sửa đổi)",
    re.IGNORECASE,
)
# These describe an act or a paper, and do nothing to it.
_DESCRIPTION = re.compile(
    r"(?:đã|đang|chưa|không)(?: được| bị)? (?:(?:có|hết) hiệu lực|bãi bỏ|thay thế|kéo dài)"
    r"|(?<!không )còn hiệu lực|(?:ngày|khi|thời điểm) (?:[^,;]{0,200}? )?(?:có|hết) hiệu lực"
    r"|(?:bãi bỏ|thay thế)(?:,? [\w ,]{0,30})? (?:cụm từ|từ [“\"]|một số từ)",
    re.IGNORECASE,
)
_NAMES_ACT = re.compile(
    rf"{THIS_ACT}|\b(?:nghị quyết|NQ)\b|{_ACT}(?: số)? \d|quy (?:định|chế) này"
    r"|(?:quyết định|văn bản|quy định)[^;]{0,80}trước đây",
    re.IGNORECASE,
)
_UNIDENTIFIED = re.compile(
    rf"(?:^|[,;:] | và )(?:các )?(?:{_ACT} (?:số:? )?\d|số \d+\b|\d+/\d{{4}}\b"
    rf"|(?-i:Nghị quyết|Quyết định) (?:về|ngày|của|quy định)\b)",
    re.IGNORECASE,
)


def speaks_of_force(words: str) -> bool:
    """Return whether prepared words give, take, suspend or extend force, in whatever wording."""
    return bool(_FORCE.search(words) and _FORCE.search(_DESCRIPTION.sub("", words)))


def is_unread(sentence: Sentence, words: str, *, closing: bool) -> bool:
    """Return whether words that gave no date or relation still say something about force."""
    lead_in = prepare(sentence.lead_in.bare) if sentence.lead_in else ""
    if speaks_of_force(lead_in) and _lists_acts(lead_in) and not _HARMLESS.search(lead_in):
        return bool(_NAMES_ACT.match(words) or _UNIDENTIFIED.match(words)) or _cites_act(words)
    if _ITSELF.search(words) or (closing and _ALREADY.search(words) and _cites_act(words)):
        return True
    if _SCHEME_ENDS.search(words):
        return True
    if not speaks_of_force(words) or _HARMLESS.search(words):
        return False
    if _cites_act(words):
        return True
    if _CONTRARY.search(words):
        return closing
    own_places = PLACES.match(re.sub(r"^(?i:riêng |bãi bỏ |quy định tại )+", "", words))
    return closing or bool(own_places) or _is_about_act(words)


def refers_to_change(words: str) -> bool:
    """Return whether words speak of a repeal or a pause that another sentence orders."""
    return bool(_CHANGE.search(words)) and not _HARMLESS.search(words)


def has_stray_day(words: str, days: Days, *, closing: bool) -> bool:
    """Return whether words that gave no date still seem to date a part of the act.

    Only a day that may lie after the act's first day counts.
    """
    if not (closing or _OWN_PART.match(words)) or _HARMLESS.search(words):
        return False
    is_own = _OWN_PART.match(words) or PLACES.search(words) or re.match(THIS_ACT, words, re.I)
    times = (time for time in _TIME.finditer(words) if is_own or time["start"])
    return any(_is_coming(words, time, days) for time in times)


def has_day_in_brackets(sentence: Sentence, days: Days) -> bool:
    """Return whether a remark in brackets dates its provision later than the act's first day.

    The parser skips brackets, so it would miss that day.
    """
    asides = _DATING_ASIDE.finditer(sentence.text)
    texts = (prepare(aside[0]) for aside in asides if sentence.bare.startswith("(_", aside.start()))
    return any(_is_coming(text, time, days) for text in texts for time in _TIME.finditer(text))


def _is_coming(words: str, time: re.Match[str], days: Days) -> bool:
    """Return whether a time in the words may lie after the act's first day."""
    first = days.effective or days.adopted
    day, _ = first_day(words[time.start() :].partition(" ")[2], days)
    return not first or (day > first if day else int(time["year"]) >= first.year)


def _cites_act(words: str) -> bool:
    return any(citation.number or citation.year for citation in find_citations(words))


def _lists_acts(lead_in: str) -> bool:
    return bool(re.search(rf"{_ACT}(?! này| số)|văn bản|^[\w ]{{0,25}}:$", lead_in, re.IGNORECASE))


def _is_about_act(words: str) -> bool:
    """Return whether words about force have an act as their subject.

    Laws say of permits, contracts and judgments too that they take or lose effect.
    """
    kind, rest = order_in(words)
    subject = re.sub(r"^(?: ?(?:các|những|toàn bộ|một phần|\d+)\b)* ?", "", rest, flags=re.I)
    near_verb = (
        words[max(0, verb.start() - 25) : verb.end() + 25] for verb in _FORCE.finditer(words)
    )
    return bool(_NAMES_ACT.match(subject)) or (
        not kind and any(re.search("nghị quyết", near, re.IGNORECASE) for near in near_verb)
    )


def has_two_readings(relation: ProposedRelation) -> bool:
    """Return whether a part, as in "Điều 2, Phụ lục I", may be one provision or a list of two."""
    return bool(re.search(r"Điều \w+, Phụ lục", relation.part, re.IGNORECASE))
