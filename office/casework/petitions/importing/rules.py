"""Parses levels, statuses, rounds and places from the wording in an office's own tables."""

import re
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from office.casework.petitions.rules import Level, Result, State
from office.kit.tabular.words import canonical_words, parse_numeral, search_words

LONG_AGO = timedelta(days=180)  # about the time from one regular session to the next

_LEVELS = {
    Level.CENTRAL: "trung ương|tw|tư|t ư|t w|quốc hội|đbqh|chính phủ|bộ|central",
    Level.COUNCIL: "hđnd|hội đồng nhân dân|council",
    Level.DISTRICT: "huyện|thị xã|quận|district",
    Level.COMMUNE: "xã|phường|đặc khu|thị trấn|cơ sở|commune",
    Level.PROVINCE: "tỉnh|thành phố|tp|sở|province",
    Level.OTHER: "khác|đảng|doanh nghiệp|other",
}
_ROUND = "((trước và sau|trước sau|trước|sau) )?kỳ họp( \\w+){0,4}? (thứ|lần thứ|số)|kỳ( họp)?"
_KIND = re.compile(r"^(cử tri |nhân dân )?(xã|phường|thị trấn|đặc khu|xa|phuong|thi tran|tt|x|p) ")
_SPEAKERS = re.compile(
    r"\W*(?:\d+\W+)?Cử tri [^.:;]{0,40}?\b(?<!thị )(xã|phường|thị trấn|đặc khu) "
)


def level_of(written: str) -> str:
    """Return the level that is named first: "UBND huyện, thành phố" is a district's."""
    results = [
        (match.start(), key)
        for key, words in _LEVELS.items()
        if (match := search_words(words, written))
    ]
    return min(results)[1] if results else ""


def infer_status(values: Mapping[str, Any]) -> tuple[State, str]:
    """Return a row's state and its result, which may be "".

    The furthest state that the row supports wins. An answer or a date counts like a written status.
    """
    statuses = [values["result"], values["state"]]
    if result := next((entry for entry in statuses if entry in tuple(Result)), ""):
        return State.EVALUATED, result
    if State.RETURNED in statuses:
        return State.RETURNED, ""
    if State.ANSWERED in statuses or values["answer"] or values["answered_on"]:
        return State.ANSWERED, ""
    if State.SENT in statuses or values["sent_on"]:
        return State.SENT, ""
    classified = State.RECEIVED not in statuses and values["level"] and values["body"]
    return State.CLASSIFIED if classified else State.RECEIVED, ""


def is_old(state: State, values: Mapping[str, Any], today: date) -> bool:
    """Return whether a petition was sent, and nothing has been due or done for half a year."""
    days = filter(None, (values[value] for value in ("received", "sent_on", "due", "answered_on")))
    return state not in (State.RECEIVED, State.CLASSIFIED) and max(days) < today - LONG_AGO


def session_in(written: str) -> int | None:
    match = search_words(_ROUND, written)
    return parse_numeral(canonical_words(written)[match.end() :]) if match else None


def round_in(title: str) -> str:
    """Return the round that a table's title names, as in "Trước Kỳ họp thứ 3", or ""."""
    side, number = search_words("(trước và sau|trước|sau)(?= kỳ)", title), session_in(title)
    return f"{side[0].capitalize() if side else ''} Kỳ họp thứ {number}".strip() if number else ""


def round_of(session: str, batch: str) -> str:
    """Make one round of two columns, such as "3" and "Trước kỳ họp"."""
    session = f"Kỳ họp thứ {session}" if session.isdecimal() else session
    side = search_words("^(trước và sau|trước|sau)(?=( kỳ họp)?$)", batch)
    if session and side and not search_words("trước|sau", session):
        return f"{side[0].capitalize()} {session}"
    return session or batch


def bare_place(written: str) -> str:
    """Return a place's normalized name without its prefix: "Cử tri xã Ưu Lộc" equals "Ưu Lộc"."""
    return _KIND.sub("", canonical_words(written))


def place_in(text: str) -> str:
    """Return the place of a text that begins "Cử tri xã Ưu Lộc đề nghị"."""
    match = _SPEAKERS.match(text)
    if not match:
        return ""
    name = []
    for word in text[match.end() :].split()[:5]:
        if word[0].isupper():
            name.append(word.rstrip(",.:;"))
        if not word[0].isupper() or word[-1] in ",.:;":
            break
    return " ".join((match[1], *name)) if name else ""
