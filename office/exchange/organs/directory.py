"""Finds bodies by an identifier or by a line of "Nơi nhận", as they stand on one day."""

from __future__ import annotations

import re
from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.exchange.organs.tables import organs
from office.kit.tables.words import plain

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, Row

SHORT = {"uy ban nhan dan": "ubnd", "hoi dong nhan dan": "hdnd", "mat tran to quoc": "mttq"}
PURPOSE = re.compile(r"\((?:để|đ/|b/c|báo cáo)[^)]*\)", re.IGNORECASE)


class Directory:
    def __init__(self, connection: Connection, day: date) -> None:
        self._day = day
        rows = sorted(connection.execute(select(organs).order_by(organs.c.id)), key=self._in_force)
        # An identifier may be given anew: the body in force comes last, and so has it.
        self._coded = {code: it for it in rows for code in (it.former_code, it.code) if code}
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
        named = self._heirs(self._named[_key(line)])
        if len(named) > 1:
            named = {code: name for code, name in named.items() if name == line}
        return named if len(named) == 1 else self._heirs(self._grouped[_key(line)])

    def inherits(self, code: str, line: str) -> bool:
        """Say that the line names one other body, which this one has succeeded."""
        named, own = self._named[_key(line)] or self._grouped[_key(line)], self.codes_of(code)
        if len(named) != 1 or named[0].code in own:
            return False
        row, passed = self._coded.get(named[0].successor_code), set()
        while row and row.code not in own and row.id not in passed:
            passed.add(row.id)
            row = self._coded.get(row.successor_code)
        return bool(row and row.code in own)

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


def _key(name: str) -> str:
    key = plain(PURPOSE.sub("", name))
    for whole, short in SHORT.items():
        key = key.replace(whole, short)
    return key
