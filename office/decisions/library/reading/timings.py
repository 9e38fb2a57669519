"""Reads from one sentence of an act what starts or stops applying, and on which day."""

import re
from calendar import monthrange
from collections.abc import Iterator
from datetime import date, timedelta
from typing import NamedTuple

from office.decisions.library.reading.dates import THIS_ACT, plausible
from office.decisions.library.reading.spelled import NUMBER, value_of, with_digits
from office.decisions.record.resolutions.text.application import period_in
from office.decisions.record.resolutions.text.effective_dates import date_at

OWN_START = "~"  # stands for "ngày Nghị quyết này có hiệu lực"
OWN_START_WORDS = (
    rf"(?:ngày|khi|thời điểm) (?:(?:{THIS_ACT}|nghị quyết|quy (?:định|chế) này) (?:bắt đầu )?"
    rf"có hiệu lực(?: thi hành| pháp luật)?|có hiệu lực(?: thi hành)? của {THIS_ACT})"
)
_OWN_START = re.compile(OWN_START_WORDS, re.IGNORECASE)
LENGTH = re.compile(
    r"(?:\b(?:trong(?: thời (?:hạn|gian)| vòng)?|(?:với )?thời (?:hạn|gian)(?: là)?|là)|:) "
    rf"(?P<count>(?!\d{{4}}){NUMBER})(?: \({NUMBER}\))?"
    r" (?P<unit>ngày|tháng|năm)\b(?! \d| làm việc)",
    re.IGNORECASE,
)
_FILLED_BLANK = re.compile(r"(ngày|tháng) [.…]*(\d+)[.…]* ")  # keeps its dots when filled by hand
_USE = r"(?:thi hành|thực hiện|áp dụng)"
_VERB = re.compile(
    rf"(?:(?P<ends>(?:hết|không còn|chấm dứt|mất) hiệu lực|(?:bị|được) bãi bỏ"
    rf"|(?<!tạm )(?:ngừng|dừng|thôi|chấm dứt|không còn)(?: được)? {_USE})"
    rf"|(?:có|phát sinh) (?:hiệu lực|giá trị(?= {_USE}))|{_USE})"
    rf"(?:(?:,| và)?(?: được)? (?:{_USE}|pháp luật|pháp lý|thí điểm)){{0,4}}[,:]?",
    re.IGNORECASE,
)
_FROM = re.compile(
    r"(?: (?:kể|bắt đầu|tính|là|ngay|trong thời gian)){0,4}"
    r"(?: (?:từ|vào):? |(?= sau | ngày | khi | cùng | ~) )",
    re.IGNORECASE,
)
_UNTIL = re.compile(
    r"(?:,? (?:và )?(?:cho |kéo dài )?(?:đến|tới)| [-–](?= ngày| \d)) (?:hết )?", re.IGNORECASE
)
_FRONTED = re.compile(r"(?:riêng,? )?(?:kể )?từ ", re.IGNORECASE)
_DURATION = re.compile(
    r" (?:trong|là) (?:thời (?:hạn|gian) |vòng )?\w+ (?:\(_*\) )?(?:năm|tháng)\b"
    r"| (?:trong|cho|đối với) (?:các )?(?:giai đoạn|thời kỳ|nhiệm kỳ|năm)[^.,;\d]{0,30}\d{4}"
    r"| trước ngày \d",
    re.IGNORECASE,
)
_NEGATED = re.compile(r"\b(?:không|chưa|tạm \w+|hoãn)(?: được| phải| tiếp tục)? $", re.IGNORECASE)
_PROVISION = r"(?:các )?(?:quy định|mức|chính sách|nội dung|điều \d|khoản|điểm|chương|phụ lục)"
_OBJECT_LAST = re.compile(
    rf"^((?:riêng,? )?(?:(?:kể )?từ [^,;]{{1,40}}\d,? )?)(?:bắt đầu )?(áp dụng|thực hiện)"
    rf" ({_PROVISION}[^;]{{0,200}}?)(?=(?: kể)? từ (?:ngày|năm|\d)| đến hết |\.?$)",
    re.IGNORECASE,
)
_DELAY = re.compile(
    r"sau (?P<count>\d{1,3})(?: \(_*\))?"
    r" (?P<unit>ngày|tháng|năm),?(?: kể| tính)? từ ",
    re.IGNORECASE,
)
_ADOPTION = re.compile(
    rf"(?:(?:sau )?(?:ngày|khi|thời điểm) (?:(?:{THIS_ACT}|nghị quyết) )?(?:được )?"
    r"(?:(?:hội đồng|hđnd|chủ tịch|quốc hội|kỳ họp|biểu quyết)[^.;]{0,120}?)?"
    r"(?:thông qua|k[ýí](?: ban hành| chứng thực)?|ban hành)"
    rf"(?: {THIS_ACT}| nghị quyết)?|cùng ngày)(?= ?(?:[.,;(]|$|và |đến |ngày \d|tại kỳ họp))",
    re.IGNORECASE,
)
_LAST_OF = re.compile(r"(?:tháng (1[0-2]|0?[1-9])(?: năm |/)|năm (?:ngân sách )?)(20\d\d)", re.I)
_TIME_END = re.compile(
    r"[^.,;]{0,120}?(?:\d{4}(?: ?[-–] ?\d{4}\b)?|~|(?=[.,;]| và | đến |$))(?: trở đi)?"
    r"|[^.,;]{0,120}"
)
_DOTTED_DATE = re.compile(r"(?:ngày )?\d+[.,] ?\d+[.,] ?\d{4}|ngày \d+,? tháng \d+,? năm \d{4}")


class Timing(NamedTuple):
    """A verb with its days. Unless it is `clear`, a day is missing or only estimated."""

    subject: str  # the words since the timing before it
    verb: str  # in lower case
    starts: date | None
    ends: date | None  # the last day
    has_start: bool
    has_end: bool
    clear: bool
    end: int  # in the sentence

    @property
    def binding(self) -> bool:
        """Whether it speaks of force, and not only of being applied."""
        return not re.match(_USE, self.verb)


class Days(NamedTuple):
    """The days from which an act's sentences count."""

    adopted: date | None
    effective: date | None


def prepare(sentence: str) -> str:
    """Normalise a sentence: write days in digits, and the act's first day as `OWN_START`."""
    return _OWN_START.sub(OWN_START, with_digits(_FILLED_BLANK.sub(r"\1 \2 ", sentence)))


def subject_first(sentence: str) -> str:
    """Turn "Áp dụng Điều 2 từ …" into "Điều 2 áp dụng từ …"."""
    return _OBJECT_LAST.sub(r"\1\3 \2", sentence, count=1)


def timings_in(sentence: str, days: Days) -> Iterator[Timing]:
    """Yield the timings of a prepared sentence, in order."""
    position = 0
    for verb in _VERB.finditer(sentence):
        if verb.start() >= position and (timing := _timing(sentence, verb, position, days)):
            yield _unread(timing) if _NEGATED.search(timing.subject[-30:]) else timing
            position = timing.end


def _unread(timing: Timing) -> Timing:
    """Return the timing without its days and marked as unclear, as after a negation."""
    return timing._replace(starts=None, ends=None, has_start=True, clear=False)


def _timing(sentence: str, verb: re.Match[str], start: int, days: Days) -> Timing | None:
    """Return the timing of one verb, or None if no time goes with it.

    Its subject begins at the position `start`.
    """
    subject, position = sentence[start : verb.start()], verb.end()
    verb_words = verb[0].lower()
    first: date | None = None
    exact = True
    if since := _FROM.match(sentence, position):
        first, exact = first_day(sentence[since.end() :], days)
        position = _after_time(sentence, since.end())
    elif since := _FRONTED.match(subject):
        first, exact = first_day(subject[since.end() :], days)
        subject = subject[_after_time(subject, since.end()) :]
    if verb["ends"]:
        if not since:
            return None
        last = first - date.resolution if first and "vào" not in since[0] else first
        return Timing(subject, verb_words, None, last, False, True, exact, position)
    if until := _UNTIL.match(sentence, position):
        last = last_day(sentence[until.end() :])
        clear = exact and last is not None and (not first or first <= last)
        end = _after_time(sentence, until.end())
        return Timing(subject, verb_words, first, last, bool(since), True, clear, end)
    if duration := _DURATION.match(sentence, position):
        return Timing(subject, verb_words, first, None, bool(since), True, False, duration.end())
    return Timing(subject, verb_words, first, None, True, False, exact, position) if since else None


def first_day(words: str, days: Days) -> tuple[date | None, bool]:
    """Return the day that the words begin with, and whether it is more than an estimate."""
    if delay := _DELAY.match(words):
        day, exact = first_day(words[delay.end() :], days)
        return plausible(day and _later(day, int(delay["count"]), delay["unit"].lower())), exact
    if day := plausible(date_at(words)):
        return day, True
    if words.startswith("sau ") and (day := plausible(date_at(words, len("sau ")))):
        return day + date.resolution, True
    if words.removeprefix("cùng ").startswith(OWN_START):
        return days.effective, True
    if _ADOPTION.match(words):
        return days.adopted, True
    day, period = period_in(words)
    return day, bool(day) and "học" not in period.lower()


def _later(day: date, count: int, unit: str) -> date:
    """Return the day that is `count` days, months or years later."""
    if unit == "ngày":
        return day + timedelta(count)
    year, month = divmod(day.year * 12 + day.month - 1 + count * (12 if unit == "năm" else 1), 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def end_of(length: re.Match[str], first: date) -> date | None:
    """Return the last day of a `LENGTH` of time that begins on `first`."""
    count = int(value_of(length["count"]))
    if not (0 < count < 1000 and plausible(first)):
        return None
    return plausible(_later(first, count, length["unit"].lower()) - date.resolution)


def last_day(words: str) -> date | None:
    """Return the last day of the day, month or year that the words begin with."""
    if period := _LAST_OF.match(words):
        year, month = int(period[2]), int(period[1] or 12)
        return date(year, month, monthrange(year, month)[1])
    return plausible(date_at(words))


def _after_time(text: str, position: int) -> int:
    """Return the position after the phrase of time that begins at `position`."""
    if delay := _DELAY.match(text, position):
        position = delay.end()
    time = _DOTTED_DATE.match(text, position) or _TIME_END.match(text, position)
    return time.end() if time else position
