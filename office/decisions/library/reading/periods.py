"""Reads the period for which an act's policy is made, where its articles give one.

The period ends the act only if it is surely that of the whole. Where it may concern a part, or has
words beside it that are not understood, a clerk is asked.
"""

import re
from collections.abc import Iterator, Sequence
from datetime import date
from itertools import groupby
from typing import NamedTuple

from office.decisions.library.reading.dates import THIS_ACT, plausible
from office.decisions.library.reading.force import ForceReading
from office.decisions.library.reading.questions import Question
from office.decisions.library.reading.sentences import Sentence, own_sentences
from office.decisions.library.reading.spelled import NUMBER
from office.decisions.library.reading.timings import OWN_START, last_day, prepare
from office.decisions.library.sections import Section
from office.decisions.record.resolutions.text.application import OTHER_ACT


def _compile(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern, re.IGNORECASE)


_SCHOOL_YEAR = r"năm học \d{4} ?[-–] ?\d{4}"
_TIME = (
    rf"(?:{_SCHOOL_YEAR}|(?:ngày )?\d\d?[/.-]\d\d?[/.-]\d{{4}}|ngày \d\d? tháng \d\d? năm \d{{4}}"
    r"|(?:tháng \d\d?|quý [IV1-4]{1,3})(?: năm |/)\d{4}|(?:năm (?:ngân sách )?)?(?:19|20)\d\d)\b"
)
_FROM = (
    rf"(?:(?:kể|tính|bắt đầu) )?từ "
    rf"(?:{_TIME}|{OWN_START}|ngày (?:k[ýí]|thông qua|ban hành|có hiệu lực(?: thi hành)?))"
)
_PERIOD = _compile(
    r"(?:(?:trong|cho|đối với) )?(?:(?:giai đoạn|thời kỳ|nhiệm kỳ|thời gian|\d\d? năm),? )?"
    rf"(?:(?:{_FROM},? (?:và )?)?(?:cho )?(?:đến|tới)(?: hết)? (?P<until>{_TIME})"
    rf"|(?:từ )?{_TIME} ?[-–] ?(?P<last>{_TIME})|(?P<only>{_SCHOOL_YEAR}|năm 20\d\d\b))"
)
_UNTIL = _compile(rf"\b(?:đến hết|đến(?= ngày| năm học)) (?P<until>{_TIME})")
_USE = r"(?:thực hiện|áp dụng|hỗ trợ|thí điểm|triển khai|hưởng|kéo dài)"
_LABEL = _compile(
    rf"(?:về )?(?:thời (?:gian|hạn|kỳ)|giai đoạn)(?:(?:,| và| được)? {_USE})+"
    r"(?P<of>[^:]{0,100}?)(?:[:.]?$|(?::| là:?|) (?=[^:]*\d))"
)
_VERB = _compile(rf"(?:^|(?: (?:được|chỉ|sẽ))* ){_USE}(?:(?:,| và)?(?: được)? {_USE})*[,:]? ")
_EVERYTHING = _compile(
    rf"(?:(?:các|những|việc|toàn bộ) )*(?:(?:chính sách|chế độ|mức|quy định|nội dung)"
    rf"(?: hỗ trợ| chi| thu)?(?: này| (?:nêu )?trên)?|hỗ trợ|nghị quyết)?"
    rf"(?: ?(?:(?:theo |được )?quy định )?(?:tại |của |theo |trong )?{THIS_ACT})?"
)
_RULE = _compile(r"(?:(?:riêng|các|những|việc) )*(?:chính sách|chế độ|mức|quy định|nghị quyết)\b")
_BENEFIT = _compile(r"\b(?:hỗ trợ|áp dụng|hưởng|miễn|trợ cấp|phụ cấp)\b")
# Targets, money, schedules and reports of the past have years too.
_NO_RULE = _compile(
    r"\b(?:phấn đấu|mục tiêu|chỉ tiêu|lũy kế|tính đến|giải ngân|quyết toán|tổng (?:kinh phí|vốn)"
    r"|dự án|công trình|gói thầu|hợp đồng|chuẩn nghèo)\b|^(?:giao|đề nghị|kiến nghị|căn cứ)\b"
)
_EXCEPTION = _compile(r"\b(?:riêng|trừ|tuy nhiên|tiếp tục|sau (?:thời|giai đoạn|năm|ngày))\b")
_LENGTH = _compile(
    rf"(?:^|: | là |trong )(?:{NUMBER}) (?:\(_*\) )?(?:năm|tháng),? (?:kể |tính )?từ "
)
_PROJECT = _compile(r"(?:chủ trương|quyết định) đầu tư")
_CHANGING = _compile(r"(?:sửa đổi|bổ sung|điều chỉnh|kéo dài|gia hạn|bãi bỏ|thay thế)\b")
# These articles hold no policy of their own.
_GENERAL = _compile(
    r"(?:phạm vi|đối tượng|hiệu lực|điều khoản|tổ chức thực hiện|trách nhiệm|quy định chung|giao"
    r"|(?:nguồn )?kinh phí|thời (?:gian|hạn)|hội đồng nhân dân|hđnd|thường trực|(?:ủy|uỷ) ban|ubnd"
    rf"|{THIS_ACT})\b"
)
_MAY_HAVE_PERIOD = _compile(
    rf"thời (?:gian|hạn|kỳ) (?:được )?{_USE}|giai đoạn|năm học|nhiệm kỳ|trong năm"
    r"|(?:đến|tới) (?:hết|ngày|năm|tháng|\d)"
)
_QUARTER = _compile(r"quý (\w+)\D+(\d{4})")
_QUARTER_MONTHS = {"i": 3, "ii": 6, "iii": 9, "iv": 12, "1": 3, "2": 6, "3": 9, "4": 12}


class Period(NamedTuple):
    """A sentence that limits a policy in time. `end` is its last day, if that could be read."""

    sentence: Sentence
    end: date | None
    is_whole: bool  # it is surely about the whole act, and all its words are understood
    heading: str = ""  # the sentence above that says what the days are for


class PeriodReading(NamedTuple):
    """The last day of an act's period, and its questions with those about periods added."""

    end: date | None
    questions: list[Question]


def read_period(
    sections: Sequence[Section], force: ForceReading, adopted: date | None, in_title: date | None
) -> PeriodReading:
    """Return when an act's period ends. `in_title` is the end that its title gives."""
    periods = [
        period
        for period in find_periods(sections)
        if not (period.end and adopted and period.end < adopted)
    ]
    whole = {period.end for period in periods if period.is_whole}
    stated = {*whole, in_title, force.expires} - {None}
    latest = max((period.end for period in periods if period.end), default=None)
    is_sure = len(stated) == 1 and whole == {latest}
    end = latest if is_sure and not force.expires else in_title
    settled = {period.sentence.with_lead_in for period in periods if is_sure and period.is_whole}
    questions = {
        question.sentence: question
        for question in force.questions
        if question.acts or question.sentence not in settled
    }
    for period in periods:
        is_known = period.end is not None and period.end in (end, force.expires)
        is_read = any(period.sentence.text in part.passage for part in force.part_dates)
        if not (is_known or is_read or period.sentence.with_lead_in in questions):
            sentence = f"{period.heading} {period.sentence.text}".strip()
            questions[sentence] = Question(sentence, is_unclear=True)
    return PeriodReading(end, list(questions.values()))


def find_periods(sections: Sequence[Section]) -> list[Period]:
    articles = [section for section in sections if section.article]
    dated = [each for each in articles if any(map(_MAY_HAVE_PERIOD.search, each.paragraphs))]
    if not dated or _PROJECT.search(" ".join(articles[0].paragraphs[:2])):
        return []
    own = (each for each in articles if not each.annex)
    openings = [sentence.text for each in own for sentence in own_sentences([each])[:1]]
    has_one_policy = sum(not _GENERAL.match(opening) for opening in openings) <= 1
    by_article = groupby(own_sentences(dated), lambda each: (each.annex, each.place.article))
    return [
        period
        for _, sentences in by_article
        for period in _periods_in(list(sentences), has_one_policy=has_one_policy)
    ]


def _periods_in(article: Sequence[Sentence], *, has_one_policy: bool) -> Iterator[Period]:
    opening = article[0]
    if _CHANGING.match(opening.bare):
        return
    clauses_are_general = has_one_policy or bool(_GENERAL.match(opening.bare))
    has_exception = any(_EXCEPTION.search(sentence.bare) for sentence in article)
    heading: Sentence | None = None
    is_general_heading = False
    for before, sentence in zip([None, *article], article, strict=False):
        words, level = prepare(sentence.bare), sentence.place.level
        opens_place = before is None or before.place != sentence.place
        is_general = not sentence.annex and (
            before is None or (clauses_are_general and (level == 1 or (level == 2 and opens_place)))
        )
        if heading and not (before is heading or _is_below(sentence, heading, opening)):
            heading = None
        if _NO_RULE.search(words) or OTHER_ACT.search(re.sub(THIS_ACT, "", words, flags=re.I)):
            continue
        label = _LABEL.fullmatch(words)
        if label and not re.search(r"\d{4}", words):
            heading, is_general_heading = sentence, is_general and _is_everything(label["of"])
            continue
        period = (
            _stated(sentence, words, is_general=is_general)
            or (heading and _under(heading, sentence, words, is_general_heading))
            or _mentioned(sentence, words, is_general=is_general)
        )
        if period:
            yield period._replace(is_whole=period.is_whole and not has_exception)


def _is_below(sentence: Sentence, heading: Sentence, opening: Sentence) -> bool:
    """Return whether a sentence stands in the article or clause that a heading opens."""
    level = heading.place.level
    is_inside = sentence.place[:level] == heading.place[:level]
    return is_inside and (heading is opening or sentence.place.level > level)


def _stated(sentence: Sentence, words: str, *, is_general: bool) -> Period | None:
    """Read "Thời gian thực hiện: …" or "Chính sách được hỗ trợ …", followed by a period."""
    label = _LABEL.match(words)
    for start in _PERIOD.finditer(words):
        lead = words[: start.start()]
        if label and (whole_label := _LABEL.fullmatch(re.sub(r"(?::| là:?)? $", "", lead))):
            subject = whole_label["of"]
        elif verb := next((it for it in _VERB.finditer(lead) if it.end() == len(lead)), None):
            subject = lead[: verb.start()]
            if subject and not _RULE.match(subject):
                continue
        else:
            continue
        if re.search(r"\btừ\b", subject):  # "từ năm học 2024-2025" only begins
            continue
        names_act = bool(re.search(THIS_ACT, subject, re.IGNORECASE))
        is_whole = _is_everything(subject) and (is_general or names_act)
        return _period(sentence, words, start, is_whole=is_whole)
    return None


def _under(heading: Sentence, sentence: Sentence, words: str, is_general: bool) -> Period | None:
    """Read a sentence that stands under a heading such as "Thời gian thực hiện"."""
    if match := _PERIOD.match(words):
        period = _period(sentence, words, match, is_whole=is_general)
    elif match := next((it for it in _PERIOD.finditer(words) if it["until"]), None):
        period = Period(sentence, _end_of(match), is_whole=False)
    elif is_general and (_LENGTH.search(words) or re.search("giai đoạn.*20", words)):
        period = Period(sentence, None, is_whole=False)
    else:
        return None
    return period._replace(heading=heading.text)


def _mentioned(sentence: Sentence, words: str, *, is_general: bool) -> Period | None:
    """Find an end that is worded in another way, so that a clerk can be asked about it."""
    if _BENEFIT.search(words) and (until := _UNTIL.search(words)):
        return Period(sentence, _end_of(until), is_whole=False)
    if is_general and _LABEL.match(words) and _LENGTH.search(words):
        return Period(sentence, None, is_whole=False)
    return None


def _period(sentence: Sentence, words: str, match: re.Match[str], *, is_whole: bool) -> Period:
    """Return a matched period. Words after it may prolong or narrow it, so it is then not sure."""
    end = _end_of(match)
    is_all = not words[match.end() :].strip(" ./;")
    return Period(sentence, end, is_whole and is_all and end is not None)


def _is_everything(subject: str) -> bool:
    """Return whether words name the act or its policy, and single out nothing of it."""
    return bool(_EVERYTHING.fullmatch(subject.strip()))


def _end_of(match: re.Match[str]) -> date | None:
    """Return the last day of a matched period. A school year ends with August."""
    words = next(filter(None, match.groupdict().values())).lower()
    year = words[-4:]
    if "học" in words:
        return plausible(date(int(year) or 1, 8, 31))
    if quarter := _QUARTER.match(words):
        return last_day(f"tháng {_QUARTER_MONTHS.get(quarter[1], 0)}/{year}")
    return last_day(f"năm {year}" if words == year else words)
