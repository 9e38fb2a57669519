"""What the machine says beside a text: who probably answers, and what was asked before."""

from __future__ import annotations

from textwrap import shorten
from typing import TYPE_CHECKING, Any

from msgspec import Struct

from office.kit.search.sources import joined
from office.petitions.likeness.finding import similar
from office.petitions.triage.guessing import Guesser

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

QUOTED = 110


class Twin(Struct, frozen=True):
    """A near-duplicate."""

    id: int
    code: str
    quote: str
    about: str


class Hints:
    """For the texts of one meeting. A guess is only shown: triage decides."""

    def __init__(self, connection: Connection, meeting: Row[Any]) -> None:
        self._guesser = Guesser(connection)
        self._place = {"commune": meeting.commune, "place": meeting.place, "district": ""}

    def guess(self, text: str, without: int) -> dict[str, Any]:
        guess = self._guesser.guess(text, self._place, without=without)
        return {"body": guess.body, "field": guess.field}


def twin_of(connection: Connection, text: str, at: Any, without: int = 0) -> Twin | None:
    """Return the petition most like a text; `at` has the `commune` and `place` it comes from."""
    for found in similar(connection, text, at.commune, at.place, without=without)[:1]:
        row = found.row
        about = joined(row["place"], f"{row['received']:%d/%m/%Y}")
        return Twin(row["id"], row["code"], shorten(row["text"], QUOTED, placeholder="…"), about)
    return None
