"""The words in square brackets that a template may hold, and what takes their place."""

import re
from collections.abc import Mapping
from functools import cache

from hub.catalogue import LANGUAGES, text
from office.convening.rules import Event, Summons
from office.kit.formats import format_weekday
from office.kit.rendering import hours
from office.kit.tables.words import normalize_text
from office.members.rules import Delegate
from office.official.document import DOTS
from office.official.placeholders import BRACKETS
from office.official.texts import dated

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


def format_placeholder(language: str, name: str) -> str:
    return f"[{text(language, f'convening.slot_{name}')}]"


@cache
def placeholders_by_label() -> dict[str, str]:
    """Return the placeholders by their words in any language, without accents or capitals."""
    return {
        normalize_text(text(its, f"convening.slot_{name}")): name
        for name in NAMES
        for its in LANGUAGES
    }


def name_in(match: re.Match[str]) -> str | None:
    return placeholders_by_label().get(normalize_text(match[1]))


def value_for(match: re.Match[str], values: Mapping[str, str]) -> str:
    """Return a placeholder's value, in capitals if it is written in them."""
    value = values.get(name_in(match) or "", match[0])
    return value.upper() if match[1].isupper() else value


def fill(template: str, values: Mapping[str, str]) -> list[str]:
    """Return what takes the place of each character. A value stands where its placeholder began."""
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
    word = "on" if before_hour.lower() == "at" else "vào"
    if before_hour.isupper():
        return word.upper()
    return word.capitalize() if before_hour[0].isupper() else word


def values_of(summons: Summons, language: str, to: Delegate | None) -> dict[str, str]:
    """Return what fills a notice; dots where a pen must go on."""
    details, first = summons.details, summons.events[0]
    opening = dated(first.day, language)
    if hour := first.starts[11:16]:
        opening = text(language, "convening.at_hour", hour=hour[:2], minute=hour[3:], day=opening)
    typed = {name: getattr(details, name) or DOTS for name in ("number", "place", "signer")}
    return typed | {
        "name": to.name if to else format_placeholder(language, "name"),
        "group": to.group if to else format_placeholder(language, "group"),
        "council": summons.council,
        "session": summons.session,
        "venue": summons.venue or DOTS,
        "opening": opening,
        "closing": dated(summons.last_day, language),
        "answer_by": dated(details.answer_by, language),
        "day": dated(details.day, language),
        "signer_post": details.signer_post or text(language, "convening.usual_post"),
        "note": details.note,
    }


def event_heading(language: str, event: Event | None) -> str:
    if event is None:
        return text(language, "convening.undated")
    parts = format_weekday(language, event.day, 0), hours(event.starts, event.ends), event.title
    return " · ".join(filter(None, parts))
