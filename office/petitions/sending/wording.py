"""The office's own words for its letters, with placeholders in square brackets."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from office.convening.placeholders import BRACKETS
from office.kit.forms import Field, Form, Invalid, LongTextField, TextField
from office.kit.tables.words import plain
from office.petitions.answering.rules import days_in
from office.petitions.sending.tables import wordings

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection

    from office.kit.changes import Change

SLOTS = ("body", "delegation", "council", "count", "limit", "round")
WORDED = ("transfer", "central", "urging", "delegation", "capacity", "recipients")


def spelled(language: str) -> dict[str, str]:
    return {slot: f"[{text(language, f'sending.slot_{slot}')}]" for slot in SLOTS}


def _slot(written: str) -> str | None:
    known = {plain(it[1:-1]): slot for one in LANGUAGES for slot, it in spelled(one).items()}
    return known.get(plain(written))


def filled(words: str, values: Mapping[str, str]) -> str:
    return BRACKETS.sub(lambda found: values.get(_slot(found[1]) or "", found[0]), words)


class TemplateField(LongTextField):
    def parse(self, typed: str) -> str:
        if unknown := [one[0] for one in BRACKETS.finditer(typed) if not _slot(one[1])]:
            raise Invalid(self, "sending.slot_unknown", slot=unknown[0])
        return typed


class DaysField(Field):
    def parse(self, typed: str) -> str:
        if (days := days_in(typed)) is None:
            raise Invalid(self, "sending.days_unreadable")
        return typed if days else ""


class WordingForm(Form):
    """A template that is emptied becomes the usual one again."""

    signer = TextField("sending.field_signer")
    delegation = TextField("sending.field_delegation")
    before = DaysField("sending.field_before")
    after = DaysField("sending.field_after")
    transfer = TemplateField("sending.field_transfer")
    central = TemplateField("sending.field_central")
    urging = TemplateField("sending.field_urging")
    capacity = LongTextField("sending.field_capacity", width=3, longest=200)
    recipients = LongTextField("sending.field_recipients", width=3, longest=1000)


def _usual() -> dict[str, str]:
    return {"signer": ""} | {name: text(LANGUAGES[0], f"sending.usual_{name}") for name in WORDED}


def wording_of(connection: Connection) -> dict[str, str]:
    return _usual() | {row.id: row.words for row in connection.execute(select(wordings))}


def reword(c: Change, typed: Mapping[str, str]) -> None:
    kept = set(c.connection.scalars(select(wordings.c.id)))
    for name, usual in _usual().items():
        if typed[name] in ("", usual):
            if name in kept:
                c.delete(wordings, name)
        elif name in kept:
            c.update(wordings, name, words=typed[name])
        else:
            c.insert(wordings, id=name, words=typed[name])
