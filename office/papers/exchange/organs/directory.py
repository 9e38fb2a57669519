"""Finds bodies by an identifier or by a line of "Nơi nhận", as they stand on one day.

Its other names (`also`) may be shared, so that one line can mean a group of bodies.
"""

import re
from collections import defaultdict
from datetime import date

from sqlalchemy import Connection, select

from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_all
from office.kit.tabular.words import normalize_text
from office.papers.exchange.organs.tables import DirectoryEntry, organs
from office.text.official.texts import territory_of

SHORT = {"uy ban nhan dan": "ubnd", "hoi dong nhan dan": "hdnd", "mat tran to quoc": "mttq"}
PURPOSE = re.compile(r"\((?:để|đ/|b/c|báo cáo)[^)]*\)", re.IGNORECASE)
WITH_CODE = re.compile(r"(.+) \(([0-9A-Z.]+)\)")
MOST_WORDS = 12
# Every territory has these bodies, so a line without a territory means the council's own.
LOCAL_BODY = re.compile(r"(ubnd|uy ban mttq)(?: viet nam)?(?: (.+))?")


class Directory:
    """The council's directory of bodies on one day. An ended body leads to its successor."""

    def __init__(self, connection: Connection, day: date) -> None:
        self._day = day
        bodies = fetch_all(connection, DirectoryEntry, select(organs).order_by(organs.c.id))
        bodies.sort(key=self._in_force)
        # An identifier may be given anew: the body in force comes last, and so has it.
        self._by_code = {
            code: entry for entry in bodies for code in (entry.former_code, entry.code) if code
        }
        self._by_name: dict[str, list[DirectoryEntry]] = defaultdict(list)
        self._by_other_name: dict[str, list[DirectoryEntry]] = defaultdict(list)
        for body in bodies:
            self._by_name[_key(body.name)].append(body)
            for name in filter(str.strip, re.split(r"[;\n]", body.also)):
                self._by_other_name[_key(name)].append(body)

    def name_of(self, code: str) -> str:
        return self._by_code[code].name if code in self._by_code else ""

    def codes_of(self, code: str) -> set[str]:
        """Return the old and the new identifier of the body that has this one."""
        body = self._by_code.get(code)
        return {body.code, body.former_code or code} if body else {code}

    def current(self, code: str) -> str:
        """Return the identifier under which this body, or its successor, is reached today."""
        heir = self._successor(self._by_code.get(code))
        return heir.code if heir else code

    def meant_by(self, line: str) -> dict[str, str]:
        """Return the bodies that a line of "Nơi nhận" means, as names by identifier.

        A name that two bodies share means neither of them.
        """
        if (coded := WITH_CODE.fullmatch(line)) and self.name_of(coded[2]) == coded[1]:
            return self._successors([self._by_code[coded[2]]])
        key = self._key_of(line)
        named = self._successors(self._by_name[key])
        if len(named) > 1:
            named = {code: name for code, name in named.items() if name == line}
        return named if len(named) == 1 else self._successors(self._by_other_name[key])

    def line_for(self, code: str) -> str:
        """Return a line that means this body and none of its namesakes."""
        name = self.name_of(code)
        return name if [*self.meant_by(name)] == [code] else f"{name} ({code})"

    def search(self, asked: str) -> list[DirectoryEntry]:
        """Return the bodies in force in which each typed word begins a word."""
        terms = search_terms(asked)
        found = []
        for code, body in self._by_code.items():
            if code != body.code or not self._in_force(body):
                continue
            words = search_text(f"{body.name} {code} {body.former_code} {body.also}")
            if all(term in words for term in terms):
                found.append(body)
        return found

    def inherits(self, code: str, line: str) -> bool:
        """Return whether the line names one other body, which this one has succeeded."""
        bodies, codes = self._with_name(self._key_of(line)), self.codes_of(code)
        if len(bodies) != 1 or bodies[0].code in codes:
            return False
        body, passed = self._by_code.get(bodies[0].successor_code), set()
        while body and body.code not in codes and body.id not in passed:
            passed.add(body.id)
            body = self._by_code.get(body.successor_code)
        return bool(body and body.code in codes)

    def _key_of(self, line: str) -> str:
        """Return the key under which a line is looked up.

        That is the line's own normalized text, if any body has that name. Otherwise a short local
        name such as "UBND tỉnh" is completed with the council's territory, if that means exactly
        one body.
        """
        key = _key(line)
        fuller = (
            name for name in _local_names(key) if len(self._successors(self._with_name(name))) == 1
        )
        return key if self._with_name(key) else next(fuller, key)

    def _with_name(self, key: str) -> list[DirectoryEntry]:
        """Return the bodies with this name, or else those that list it among their other names."""
        return self._by_name[key] or self._by_other_name[key]

    def _successors(self, bodies: list[DirectoryEntry]) -> dict[str, str]:
        """Return the bodies in force that stand for these, as names by identifier."""
        return {heir.code: heir.name for heir in map(self._successor, bodies) if heir}

    def _successor(self, body: DirectoryEntry | None) -> DirectoryEntry | None:
        """Return the body itself if it is in force, or else its first successor that is."""
        passed = set()
        while body and body.id not in passed:
            if self._in_force(body):
                return body
            passed.add(body.id)
            body = self._by_code.get(body.successor_code)
        return None

    def _in_force(self, body: DirectoryEntry) -> bool:
        return (body.first_day or self._day) <= self._day <= (body.last_day or self._day)


def search_terms(asked: str) -> list[str]:
    """Return the strings that a body's `search_text` must contain."""
    return [f" {word}" for word in _key(asked).split()[:MOST_WORDS]]


def search_text(name: str) -> str:
    """Return the words without diacritics, with "UBND" and the like both short and in full."""
    key = _key(name)
    return " ".join(["", key, *(whole for whole, short in SHORT.items() if short in key)])


def _local_names(key: str) -> list[str]:
    """Return what "UBND", "UBND tỉnh" or "UBND cùng cấp" is called in the council's territory."""
    profile = current_profile()
    level = _key(profile.level_word)
    if not (match := LOCAL_BODY.fullmatch(key)) or match[2] not in (None, level, "cung cap"):
        return []
    places = filter(None, (_key(territory_of(profile.name)), level))
    return [f"{match[1]}{country} {place}" for place in places for country in ("", " viet nam")]


def _key(name: str) -> str:
    """Return a name without diacritics, abbreviated, and without a purpose such as "(để biết)"."""
    key = normalize_text(PURPOSE.sub("", name))
    for whole, short in SHORT.items():
        key = key.replace(whole, short)
    return key
