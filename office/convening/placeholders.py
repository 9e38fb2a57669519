"""The words in square brackets that a template may hold, and what takes their place."""

import re
from collections.abc import Mapping
from datetime import date
from functools import cache

from hub.catalogue import LANGUAGES, text
from office.convening.rules import Event, Summons
from office.kit.rendering import hours
from office.kit.tables.words import plain
from office.kit.written import weekday
from office.members.rules import Delegate
from office.session.paper.blocks import DOTS

AGENDA = "agenda"
NAMES = (
    *("name", "group", "council", "session", "venue", "opening", "closing", "answer_by"),
    *("number", "day", "place", "signer_post", "signer", "note", AGENDA),
)
# Brackets without a letter, as in [1] or […], are the template's own text.
BRACKETS = re.compile(r"\[(?=[^\[\]]*?[^\W\d_])([^\[\]]{1,60})\]")


def spelled(language: str, name: str) -> str:
    return f"[{text(language, f'convening.slot_{name}')}]"


@cache
def known() -> dict[str, str]:
    """Return the placeholders by their words in any language, without accents or capitals."""
    return {plain(text(its, f"convening.slot_{it}")): it for it in NAMES for its in LANGUAGES}


def name_in(found: re.Match[str]) -> str | None:
    return known().get(plain(found[1]))


def value_for(found: re.Match[str], values: Mapping[str, str]) -> str:
    """Return a placeholder's value, in capitals if it is written in them."""
    value = values.get(name_in(found) or "", found[0])
    return value.upper() if found[1].isupper() else value


def values_of(summons: Summons, language: str, to: Delegate | None) -> dict[str, str]:
    """Return what fills a notice; dots where a pen must go on."""
    details, first = summons.details, summons.events[0]
    opening = long_day(language, first.day)
    if hour := first.starts[11:16]:
        opening = text(language, "convening.at_hour", hour=hour[:2], minute=hour[3:], day=opening)
    typed = {name: getattr(details, name) or DOTS for name in ("number", "place", "signer")}
    return typed | {
        "name": to.name if to else spelled(language, "name"),
        "group": to.group if to else spelled(language, "group"),
        "council": summons.council,
        "session": summons.session,
        "venue": summons.venue or DOTS,
        "opening": opening,
        "closing": long_day(language, summons.last_day),
        "answer_by": long_day(language, details.answer_by),
        "day": long_day(language, details.day),
        "signer_post": details.signer_post or text(language, "convening.usual_post"),
        "note": details.note,
    }


def long_day(language: str, day: date) -> str:
    """Return a day as Decree 30/2020 writes it: a zero before days below 10 and months 1 and 2."""
    month = f"{day.month:02}" if day.month < 3 else day.month
    return text(language, "convening.long_day", day=f"{day:%d}", month=month, year=day.year)


def event_heading(language: str, event: Event | None) -> str:
    if event is None:
        return text(language, "convening.undated")
    parts = weekday(language, event.day, 0), hours(event.starts, event.ends), event.title
    return " · ".join(filter(None, parts))
