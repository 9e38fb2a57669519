"""Templates of letters that the office can reword, with placeholders in square brackets."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Table, select

from hub.catalogue import LANGUAGES, text
from office.convening.placeholders import BRACKETS
from office.kit.forms import Invalid, LongTextField
from office.kit.tables.words import plain

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection

    from office.kit.changes import Change


class Wording(Struct, frozen=True):
    """The words are `<area>.slot_<slot>` and `<area>.usual_<name>`; `table` keeps what differs."""

    area: str
    table: Table
    slots: tuple[str, ...]
    worded: tuple[str, ...]

    def spelled(self, language: str) -> dict[str, str]:
        return {slot: f"[{text(language, f'{self.area}.slot_{slot}')}]" for slot in self.slots}

    def slot(self, written: str) -> str | None:
        spellings = (pair for one in LANGUAGES for pair in self.spelled(one).items())
        return {plain(it[1:-1]): slot for slot, it in spellings}.get(plain(written))

    def filled(self, words: str, values: Mapping[str, str]) -> str:
        return BRACKETS.sub(lambda found: values.get(self.slot(found[1]) or "", found[0]), words)

    def read(self, connection: Connection) -> dict[str, str]:
        return self._usual() | {it.id: it.words for it in connection.execute(select(self.table))}

    def save(self, c: Change, typed: Mapping[str, str]) -> None:
        """A template that is emptied becomes the usual one again."""
        kept = set(c.connection.scalars(select(self.table.c.id)))
        for name, usual in self._usual().items():
            if typed[name] in ("", usual):
                if name in kept:
                    c.delete(self.table, name)
            elif name in kept:
                c.update(self.table, name, words=typed[name])
            else:
                c.insert(self.table, id=name, words=typed[name])

    def _usual(self) -> dict[str, str]:
        usual = {name: text(LANGUAGES[0], f"{self.area}.usual_{name}") for name in self.worded}
        return {"signer": ""} | usual


class TemplateField(LongTextField):
    def __init__(self, label: str, wording: Wording, **more: Any) -> None:
        super().__init__(label, **more)
        self.wording = wording

    def parse(self, typed: str) -> str:
        if unknown := [it[0] for it in BRACKETS.finditer(typed) if not self.wording.slot(it[1])]:
            raise Invalid(self, "outgoing.slot_unknown", slot=unknown[0])
        return typed
