"""The words in square brackets that a template may hold, and what takes their place."""

import re
from collections.abc import Mapping
from datetime import date
from functools import cache, partial

from hub.catalogue import LANGUAGES, text
from office.kit.tabular.words import normalize_text
from office.planning.convening.rules import Event, Summons
from office.sessions.members.rules import Delegate
from office.text.official.document import DOTS
from office.text.official.placeholders import BRACKETS
from office.text.official.texts import dated

AGENDA = "agenda"
NAMES = (
    *("name", "group", "council", "session", "venue", "opening", "closing", "answer_by"),
    *("number", "day", "place", "signer_post", "signer", "note", AGENDA),
)
DAYS = ("opening", "closing", "answer_by", "day")
# The words that announce an hour, composed or not: "lúc", "vào hồi", "at".
_BEFORE_HOUR = re.compile(
    r"\b(?:(?:v(?:à|a\u0300)o\s+)?(?:l(?:ú|u\u0301)c|h(?:ồ|ô\u0300|o\u0302\u0300)i)|at)(?=\s+$)",
    re.I,
)
_HOUR = re.compile(r"\d+(:| giờ)", re.I)
_LAST_DAY = re.compile(r"(?:ngày )?\b(?P<day>\d\d?)/(?P<month>\d\d?)(?:/\d{4})?$", re.I)


def format_placeholder(language: str, name: str) -> str:
    """Return a placeholder as it is written in a template: its label in square brackets."""
    return f"[{text(language, f'convening.slot_{name}')}]"


@cache
def placeholders_by_label() -> dict[str, str]:
    """Return the placeholders by their words in any language, without accents or capitals."""
    return {
        normalize_text(text(language, f"convening.slot_{name}")): name
        for name in NAMES
        for language in LANGUAGES
    }


def name_in(match: re.Match[str]) -> str | None:
    """Return the name of the placeholder in a pair of brackets, or None if it is unknown."""
    return placeholders_by_label().get(normalize_text(match[1]))


def value_for(match: re.Match[str], values: Mapping[str, str]) -> str:
    """Return a placeholder's value, in capitals if it is written in them."""
    value = values.get(name_in(match) or "", match[0])
    return value.upper() if match[1].isupper() else value


def fill(template: str, values: Mapping[str, str]) -> list[str]:
    """Fill a text's placeholders, and return one string for each character of the template.

    A value stands at the position where its placeholder began, and the placeholder's other
    positions are empty. So a caller can split the result as the template was split.
    """
    letters = list(template)

    def replace(result: re.Match[str], value: str) -> None:
        letters[result.start() : result.end()] = [value, *[""] * (len(result[0]) - 1)]

    for match in BRACKETS.finditer(template):
        replace(match, value := value_for(match, values))
        if not value and template.endswith(", ", 0, match.start()):  # a delegate without a group
            letters[match.start() - 2 : match.start()] = ["", ""]
        lacks_hour = name_in(match) in DAYS and not _HOUR.match(value)
        if lacks_hour and (lead := _BEFORE_HOUR.search(template, 0, match.start())):
            replace(lead, _before_day(lead[0]))
    return letters


def _before_day(before_hour: str) -> str:
    """Return "on" or "vào" to replace "at" or "lúc" before a day without an hour, in its case."""
    word = "on" if before_hour.lower() == "at" else "vào"
    if before_hour.isupper():
        return word.upper()
    return word.capitalize() if before_hour[0].isupper() else word


def values_of(summons: Summons, language: str, to: Delegate | None) -> dict[str, str]:
    """Return the placeholders' values by name. Dots stand for what must be written by hand."""
    details = summons.details
    typed = {name: getattr(details, name) or DOTS for name in ("number", "place", "signer")}
    return typed | {
        "name": to.name if to else format_placeholder(language, "name"),
        "group": to.group if to else format_placeholder(language, "group"),
        "council": summons.council,
        "session": summons.session,
        "venue": summons.venue or DOTS,
        "opening": _moment(language, summons.events[0].starts),
        "closing": dated(summons.last_day, language),
        "answer_by": dated(details.answer_by, language),
        "day": dated(details.day, language),
        "signer_post": details.signer_post or text(language, "convening.usual_post"),
        "note": details.note,
    }


def _moment(language: str, iso: str) -> str:
    """Return a day in words, after its hour if it has one."""
    day = dated(date.fromisoformat(iso[:10]), language)
    if hour := iso[11:16]:
        return text(language, "convening.at_hour", hour=hour[:2], minute=hour[3:], day=day)
    return day


def event_heading(language: str, event: Event | None) -> str:
    """Return `Phiên khai mạc: Thứ Ba, ngày 23 tháng 02 năm 2027, từ 08 giờ 00`."""
    if event is None:
        return text(language, "convening.undated")
    title, when = _without_day(event), _when(language, event)
    if not title or when.casefold().startswith(f"{title.casefold()},"):  # it is the weekday
        return when
    return text(language, "convening.sitting_named", title=title, when=when)


def _when(language: str, event: Event) -> str:
    t = partial(text, language)
    if event.ends[:10] > event.starts[:10]:
        first, last = _moment(language, event.starts), _moment(language, event.ends)
        return t("convening.sitting_days", first=first, last=last)
    starts, ends = (
        iso[11:] and t("convening.hour", hour=iso[11:13], minute=iso[14:16])
        for iso in (event.starts, event.ends)
    )
    form = "day" if not starts else "hours" if ends else "from"
    weekday, day = t(f"dates.weekday_{event.day.isoweekday()}"), dated(event.day, language)
    return t(f"convening.sitting_{form}", weekday=weekday, day=day, starts=starts, ends=ends)


def _without_day(event: Event) -> str:
    """Return a sitting's title without its own date. A title that is only a date becomes empty."""
    found = _LAST_DAY.search(event.title)
    if found is None:
        return event.title
    rest = event.title[: found.start()].rstrip(" ,:-–")
    is_own = (int(found["day"]), int(found["month"])) == (event.day.day, event.day.month)
    return rest if is_own or not rest else event.title
