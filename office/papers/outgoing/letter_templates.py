"""Templates of letters that the office can reword, with placeholders in square brackets."""

from collections.abc import Mapping
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, Table, select

from hub.catalogue import LANGUAGES, text
from office.kit.changes import Change
from office.kit.council.workspace import (
    workspace_key,
)
from office.kit.forms import Invalid, LongTextField
from office.kit.tabular.words import normalize_text
from office.text.official.placeholders import BRACKETS


class Wording(Struct, frozen=True):
    """A module's letter templates, which the office can reword.

    `slots` are the placeholders, named by the catalogue keys `<area>.slot_<slot>`. `worded` are the
    templates, whose default texts are `<area>.usual_<name>`. `table` stores those that differ from
    the default.
    """

    area: str
    table: Table
    slots: tuple[str, ...]
    worded: tuple[str, ...]

    def spelled(self, language: str) -> dict[str, str]:
        """Return each placeholder as it is written in a language, with its brackets."""
        return {slot: f"[{text(language, f'{self.area}.slot_{slot}')}]" for slot in self.slots}

    def slot(self, written: str) -> str | None:
        """Return the placeholder that this text names in any language, or None."""
        spellings = (pair for language in LANGUAGES for pair in self.spelled(language).items())
        return {normalize_text(value[1:-1]): slot for slot, value in spellings}.get(
            normalize_text(written)
        )

    def filled(self, words: str, values: Mapping[str, str]) -> str:
        """Return a template's text with its placeholders filled. Unknown ones stay as written."""
        return BRACKETS.sub(lambda match: values.get(self.slot(match[1]) or "", match[0]), words)

    def read(self, connection: Connection) -> dict[str, str]:
        """Return the current workspace's templates by name: as reworded, or else the default."""
        stored = {row.id: row.words for row in connection.execute(select(self.table))}
        return {
            name: stored.get(workspace_key(name), usual) for name, usual in self._defaults().items()
        }

    def save(self, tx: Change, typed: Mapping[str, str]) -> None:
        """Store the templates that differ from the default. An emptied one is reset to it."""
        kept = set(tx.connection.scalars(select(self.table.c.id)))
        for name, usual in self._defaults().items():
            key = workspace_key(name)
            if typed[name] in ("", usual):
                if key in kept:
                    tx.delete(self.table, key)
            elif key in kept:
                tx.update(self.table, key, words=typed[name])
            else:
                tx.insert(self.table, id=key, words=typed[name])

    def _defaults(self) -> dict[str, str]:
        usual = {name: text(LANGUAGES[0], f"{self.area}.usual_{name}") for name in self.worded}
        return {"signer": ""} | usual


class TemplateField(LongTextField):
    """A template's text. It refuses an unknown placeholder."""

    def __init__(self, label: str, wording: Wording, **more: Any) -> None:
        super().__init__(label, **more)
        self.wording = wording

    def parse(self, raw_value: str) -> str:
        if unknown := [
            match[0] for match in BRACKETS.finditer(raw_value) if not self.wording.slot(match[1])
        ]:
            raise Invalid(self, "outgoing.slot_unknown", slot=unknown[0])
        return raw_value
