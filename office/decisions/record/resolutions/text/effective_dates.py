"""Finds where a resolution says that it, or a part of it, takes effect.

`adopted` is the day of the vote, from which a phrase such as "after ten days" is counted.
"""

import re
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import NamedTuple

from office.decisions.record.resolutions.text.application import (
    OTHER_ACT,
    PROVISION,
    is_provision,
    period_in,
)
from office.decisions.record.resolutions.text.fragments import Fragment
from office.sessions.documents.compare.quotations import blank_quotations, quoted_positions
from office.text.official.document import Paragraph, Style

CONTEXT = 400  # letters on each side of the verb that are looked at
_VERB = re.compile(
    r"(?:(?<!hết )(?:bắt đầu |sẽ )?(?:có )?(?P<force>hiệu lực)"
    r"|(?:được )?(?P<applied>áp dụng|thi hành|thực hiện|(?:tính )?hưởng(?<!ảnh hưởng)"
    r"|truy lĩnh|chi trả"
    r"|(?:(?<=được )|(?<=thời gian )|(?<=thời điểm ))(?:tính|thu|hỗ trợ|miễn|giảm|điều chỉnh))"
    rf"(?: {PROVISION}(?: (?!cho |đối |của |đã |từ |ngày )[\w.%/]*[\w%]){{0,8}}?(?= kể | từ ))?)"
    r"(?:(?: và)?(?: được)? (?:thi hành|thực hiện|áp dụng|pháp luật|pháp lý)){0,6}[,:]?"
    r"(?: (?:kể|bắt đầu|tính|là))*(?: ngay)?(?: từ| vào|(?= sau | ngày| khi | cùng ngày)|(?<=ngay))"
    r":? ?|(?:được )?áp dụng (?:cho|trong|đối với) (?=năm học|học k)"
    rf"|(?:^|(?<=[.;:)] ))(?:kể )?từ (?=[^,;]{{1,40}}\d,? (?:áp dụng|(?:thực hiện )?{PROVISION}))",
    re.IGNORECASE,
)
_OWN = re.compile(
    r"nghị quyết(?: này|$|(?= đã được| được))|quy (?:định|chế) này|^thời (?:gian|điểm)$", re.I
)
_SUBJECT = re.compile(r"(?:^|[.:] )nghị quyết(?: này)?(?: (?!số).*(?: và|[,;]))?$", re.I)
_PART = re.compile(r"\b(?:(?:điều|khoản) \d+|riêng)\b[^,;.]*$", re.IGNORECASE)
_NUMBERING = re.compile(r"^(?:Điều \d+[.:]|\d+\.|\w\)|-) ?")
_DATE = re.compile(
    r"(?:\d+ ?(?:giờ|h)[\d ]*(?:phút)?,? )?(?:ngày:? ?)?(?:m[ồù]ng )?(\d{1,2})"
    r"(?:,? ?tháng ?| ?[/.–-] ?)(\d{1,2})(?:,? ?năm ?| ?[/.,–-] ?)(\d{4})",
    re.IGNORECASE,
)
_RELATIVE = re.compile(
    r"(?:sau (?P<days>\d{1,3}|mười lăm|mười|bảy|năm)(?: \([^)]*\))? ngày(?P<working> làm việc)?,?"
    r"(?: kể| tính)? từ )?(?:sau )?(?:ngày|khi|thời điểm) (?:nghị quyết (?:này )?)?(?:được )?"
    r"(?:(?:hội đồng|hđnd|chủ tịch|kỳ họp|biểu quyết)[^.;]*?)?"
    r"(?:(?P<vote>thông qua)|(?:ký|kí|ban hành|công bố)\b)"
)
_SPELLED = {"năm": 5, "bảy": 7, "mười": 10, "mười lăm": 15}


class EffectiveDate(NamedTuple):
    """A place in the text that says from when something applies.

    `day` is None if it is blank or not understood, and the earliest possible unless `exact`.
    """

    key: str  # of the fragment
    offset: int  # of the date in its text
    day: date | None
    exact: bool
    in_force: bool  # else the text only says from when it is applied
    whole: bool  # it is the date of the resolution as a whole
    period: str = ""  # as written, if the text names one instead of a day


def effective_dates(fragments: Sequence[Fragment], adopted: date) -> Iterator[EffectiveDate]:
    """Yield the days of effect that a text states, except other papers' and quoted ones."""
    quoted = quoted_positions([fragment.text for fragment in fragments])
    for position, fragment in enumerate(fragments):
        if not isinstance(fragment.block, Paragraph) or fragment.block.style is Style.BASIS:
            continue
        # A quotation mark that is never closed must not hide the final clause.
        if position in quoted and ("”" in fragment.text or "Nghị quyết này" not in fragment.text):
            continue
        for verb in _VERB.finditer(blank_quotations(fragment.text)):
            before = fragment.text[max(0, verb.start() - CONTEXT) : verb.start()]
            before = _NUMBERING.sub("", before).strip()
            if effective_date := _stated(fragment, verb, before, adopted):
                yield effective_date


def _stated(
    fragment: Fragment, verb: re.Match[str], before: str, adopted: date
) -> EffectiveDate | None:
    """Return the day of effect that follows a verb, or None if the sentence states none."""
    after, force = fragment.text[verb.end() : verb.end() + CONTEXT], bool(verb["force"])
    day, exact = _day(after, adopted)
    whole = not (fragment.annex or _PART.search(before))
    applied = (verb["applied"] or "").lower()
    is_own = _is_own(before)
    if is_own and (force or (_SUBJECT.search(before) and (day or applied == "thi hành"))):
        return EffectiveDate(fragment.key, verb.end(), day, exact, force, whole)
    named = is_own and applied in ("áp dụng", "thi hành")
    if force or not (named or is_provision(before, verb[0], after)):
        return None
    first, period = period_in(after)
    return EffectiveDate(fragment.key, verb.end(), day or first, exact, False, False, period)


def main_date(fragments: Sequence[Fragment], adopted: date) -> EffectiveDate | None:
    """Return the day of effect of the resolution as a whole, if the text states it.

    Without "có hiệu lực", the day from which it is carried out counts.
    """
    result = (
        effective_date
        for effective_date in effective_dates(fragments, adopted)
        if effective_date.whole
    )
    return max(result, key=lambda effective_date: effective_date.in_force, default=None)


def _is_own(before: str) -> bool:
    """Return whether the words before the verb make this resolution its subject."""
    *earlier, last = _OWN.split(before)
    if earlier:
        return not OTHER_ACT.search(last) or last.endswith((" và", ",", ";"))
    return not before or bool(_PART.search(before) and not OTHER_ACT.search(before))


def date_at(text: str, position: int = 0) -> date | None:
    """Return the date that is written at a position, if the calendar has it."""
    match = _DATE.match(text, position)
    try:
        return date(int(match[3]), int(match[2]), int(match[1])) if match else None
    except ValueError:
        return None


def _day(words: str, adopted: date) -> tuple[date | None, bool]:
    """Return the day with which some words begin, and whether it is exact."""
    if day := date_at(words):
        return day, True
    if relative := _RELATIVE.match(words.lower()):
        days = _SPELLED.get(relative["days"]) or int(relative["days"] or 0)
        return adopted + timedelta(days), bool(relative["vote"] and not relative["working"])
    if words.startswith("cùng ngày") and words[9:10] in ".,;":
        return adopted, True
    return None, False
