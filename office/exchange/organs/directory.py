"""Finds bodies by an identifier or by a line of "Nơi nhận", as they stand on one day."""

from __future__ import annotations

import re
from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.exchange.organs.tables import organs
from office.kit.council.profile import current_profile
from office.kit.tables.words import normalize_text
from office.official.texts import territory_of

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, Row

SHORT = {"uy ban nhan dan": "ubnd", "hoi dong nhan dan": "hdnd", "mat tran to quoc": "mttq"}
PURPOSE = re.compile(r"\((?:để|đ/|b/c|báo cáo)[^)]*\)", re.IGNORECASE)
WITH_CODE = re.compile(r"(.+) \(([0-9A-Z.]+)\)")
MOST_WORDS = 12
# Every territory has these bodies, so a line without a territory means the council's own.
LOCAL_BODY = re.compile(r"(ubnd|uy ban mttq)(?: viet nam)?(?: (.+))?")


class Directory:
    def __init__(self, connection: Connection, day: date) -> None:
        self._day = day
        rows = sorted(connection.execute(select(organs).order_by(organs.c.id)), key=self._in_force)
        # An identifier may be given anew: the body in force comes last, and so has it.
        self._coded = {
            code: entry for entry in rows for code in (entry.former_code, entry.code) if code
        }
        self._named: dict[str, list[Row[Any]]] = defaultdict(list)
        self._grouped: dict[str, list[Row[Any]]] = defaultdict(list)
        for row in rows:
            self._named[_key(row.name)].append(row)
            for name in filter(str.strip, re.split(r"[;\n]", row.also)):
                self._grouped[_key(name)].append(row)

    def name_of(self, code: str) -> str:
        return self._coded[code].name if code in self._coded else ""

    def codes_of(self, code: str) -> set[str]:
        """Return the old and the new identifier of the body that has this one."""
        row = self._coded.get(code)
        return {row.code, row.former_code or code} if row else {code}

    def current(self, code: str) -> str:
        """Return the identifier under which this body, or its successor, is reached today."""
        heir = self._heir(self._coded.get(code))
        return heir.code if heir else code

    def meant_by(self, line: str) -> dict[str, str]:
        """Return names by identifier. A name that two bodies bear means neither of them."""
        if (coded := WITH_CODE.fullmatch(line)) and self.name_of(coded[2]) == coded[1]:
            return self._heirs([self._coded[coded[2]]])
        key = self._key_of(line)
        named = self._heirs(self._named[key])
        if len(named) > 1:
            named = {code: name for code, name in named.items() if name == line}
        return named if len(named) == 1 else self._heirs(self._grouped[key])

    def line_for(self, code: str) -> str:
        """Return a line that means this body and none of its namesakes."""
        name = self.name_of(code)
        return name if [*self.meant_by(name)] == [code] else f"{name} ({code})"

    def search(self, asked: str) -> list[Row[Any]]:
        """Return the bodies in force in which each typed word begins a word."""
        terms = search_terms(asked)
        found = []
        for code, row in self._coded.items():
            if code != row.code or not self._in_force(row):
                continue
            words = search_text(f"{row.name} {code} {row.former_code} {row.also}")
            if all(term in words for term in terms):
                found.append(row)
        return found

    def inherits(self, code: str, line: str) -> bool:
        """Say that the line names one other body, which this one has succeeded."""
        rows, own = self._bearing(self._key_of(line)), self.codes_of(code)
        if len(rows) != 1 or rows[0].code in own:
            return False
        row, passed = self._coded.get(rows[0].successor_code), set()
        while row and row.code not in own and row.id not in passed:
            passed.add(row.id)
            row = self._coded.get(row.successor_code)
        return bool(row and row.code in own)

    def _key_of(self, line: str) -> str:
        """Return a line's key. If no body has it, try the fuller names that mean just one."""
        key = _key(line)
        fuller = (name for name in _own_names(key) if len(self._heirs(self._bearing(name))) == 1)
        return key if self._bearing(key) else next(fuller, key)

    def _bearing(self, key: str) -> list[Row[Any]]:
        return self._named[key] or self._grouped[key]

    def _heirs(self, rows: list[Row[Any]]) -> dict[str, str]:
        return {heir.code: heir.name for heir in map(self._heir, rows) if heir}

    def _heir(self, row: Row[Any] | None) -> Row[Any] | None:
        passed = set()
        while row and row.id not in passed:
            if self._in_force(row):
                return row
            passed.add(row.id)
            row = self._coded.get(row.successor_code)
        return None

    def _in_force(self, row: Row[Any]) -> bool:
        return bool((row.first_day or self._day) <= self._day <= (row.last_day or self._day))


def search_terms(asked: str) -> list[str]:
    """Return the strings that a body's `search_text` must contain."""
    return [f" {word}" for word in _key(asked).split()[:MOST_WORDS]]


def search_text(name: str) -> str:
    """Return the words without diacritics, with "UBND" and the like both short and in full."""
    key = _key(name)
    return " ".join(["", key, *(whole for whole, short in SHORT.items() if short in key)])


def _own_names(key: str) -> list[str]:
    """Return what "UBND", "UBND tỉnh" or "UBND cùng cấp" is called in the council's territory."""
    profile = current_profile()
    level = _key(profile.level_word)
    if not (match := LOCAL_BODY.fullmatch(key)) or match[2] not in (None, level, "cung cap"):
        return []
    places = filter(None, (_key(territory_of(profile.name)), level))
    return [f"{match[1]}{country} {place}" for place in places for country in ("", " viet nam")]


def _key(name: str) -> str:
    key = normalize_text(PURPOSE.sub("", name))
    for whole, short in SHORT.items():
        key = key.replace(whole, short)
    return key
