"""Guesses who is competent for a petition, and keeps the reasons. It decides nothing."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace

from office.kit.tables.words import plain
from office.petitions.directory import Directory
from office.petitions.rules import Level
from office.petitions.triage import cues
from office.petitions.triage.phrases import Found, Said, listed
from office.petitions.triage.precedents import Precedent, Precedents, commonest

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from sqlalchemy import Connection

DELEGATION = "Đoàn đại biểu Quốc hội tỉnh"
PRACTICE = 3  # so many similar petitions at least


class Grounds(Struct, frozen=True, kw_only=True):
    """What was found in a text; each `meaning` is a field, a level, a body or a kind of letter."""

    fields: list[Found]
    addressed: list[Found]
    kept_by: list[Found]
    named: list[Found]
    helping: list[Found]
    letter: list[Found]
    precedents: list[Precedent]


class Guess(Struct, frozen=True):
    """`field` and `body` are empty where nothing points to one."""

    level: str
    field: str
    body: str
    words: tuple[str, ...]  # those that led to it, as the text has them
    helping: str
    bodies: dict[str, str]  # who would lead at each level
    marked: list[tuple[str, bool]]  # the text in pieces, and whether each is underlined
    grounds: Grounds


class Guesser:
    """Read once for many guesses; communes and bodies are those of `day`, or else the latest."""

    def __init__(self, connection: Connection, day: date = date.max) -> None:
        self.directory, self._day = Directory(connection), day
        self._precedents = Precedents(connection)
        self.units = [it for it in self.directory.units.values() if (it.last_day or day) >= day]
        self._names = {it.name for it in self.units}
        self._departments = [(it.name, it.name) for it in self.units if it.kind == "department"]
        subjects = self.directory.fields.values()
        self._keywords = [
            *((word, it.name) for it in subjects for word in listed(it.keywords)),
            *((word, it.name) for it in subjects for word in listed(it.name) if " " in word),
        ]

    def guess(
        self,
        text: str,
        place_columns: Mapping[Any, Any],
        *,
        without: int = 0,
        but: Collection[str] = (),
    ) -> Guess:
        """`without` is the petition's own id, and `but` the bodies that have handed it back."""
        said = Said(text)
        grounds = self._grounds(said, without)
        field, level = self._field(grounds), _level(grounds)
        if not grounds.precedents:  # looser ones say who answers, but not at which level
            keywords = (it.words for it in grounds.fields if it.meaning == field)
            grounds = replace(grounds, precedents=self._precedents.saying(field, keywords, without))
        likely = self._bodies(grounds, field, place_columns)
        bodies = {it: "" if body in but else body for it, body in likely.items()}
        others = dict.fromkeys(it.meaning for it in (*grounds.named, *grounds.helping))
        helping = "; ".join(it for it in others if it != bodies[level])
        marked = list(said.marked(_used(grounds, field, level)))
        words = tuple(dict.fromkeys(piece for piece, underlined in marked if underlined))
        return Guess(level, field, bodies[level], words, helping, bodies, marked, grounds)

    def usual_body(self, field: str) -> str:
        found = self.directory.fields.get(plain(field))
        return found.body if found else ""

    def _grounds(self, said: Said, without: int) -> Grounds:
        return Grounds(
            fields=said.find(self._keywords),
            addressed=said.find(cues.ADDRESSED),
            kept_by=said.find(cues.KEPT_BY),
            named=said.find(self._departments),
            helping=said.find(cues.HELPING),
            letter=said.find(cues.LETTER),
            precedents=self._precedents.like(said.pairs(), without),
        )

    def _field(self, grounds: Grounds) -> str:
        """The council's practice comes first. Long phrases say more, and so does the first."""
        known = [it for it in grounds.precedents if plain(it.field) in self.directory.fields]
        found = commonest((it.field, it.score**2) for it in known) or commonest(
            (it.meaning, len(it.words.split()) + 1.5 * (at == 0))
            for at, it in enumerate(grounds.fields)
        )
        return str(self.directory.field(found)["field"])

    def _bodies(self, grounds: Grounds, field: str, place: Mapping[Any, Any]) -> dict[str, str]:
        return {
            Level.PROVINCE: self._department(grounds, field),
            Level.COMMUNE: self._commune(place),
            Level.CENTRAL: _practice(grounds, Level.CENTRAL) or DELEGATION,
            Level.COUNCIL: self.directory.field(field)["committee"],
            Level.OTHER: _practice(grounds, Level.OTHER),
        }

    def _department(self, grounds: Grounds, field: str) -> str:
        """A body of earlier petitions that is no unit today gives way to one that is."""
        named = (it.meaning for it in grounds.named)
        likely = [*named, _practice(grounds, Level.PROVINCE), self.usual_body(field)]
        names = [self.directory.body(it)["body"] for it in likely if it]
        return str(max(names, key=self._names.__contains__, default=""))

    def _commune(self, place: Mapping[Any, Any]) -> str:
        places = self.directory.places
        known = places.by_id.get(place.get("commune") or 0)
        title = places.on(known, self._day).title if known else place.get("place", "")
        return str(self.directory.body(f"UBND {title}")["body"]) if title else ""


def _used(grounds: Grounds, field: str, level: str) -> list[Found]:
    return [
        *(it for it in grounds.fields if it.meaning == field),
        *(it for it in (*grounds.addressed, *grounds.kept_by) if it.meaning == level),
        *grounds.named,
        *grounds.helping,
        *grounds.letter,
    ]


def _level(grounds: Grounds) -> str:
    """Most petitions are the province's. Whose a thing usually is makes only a doubt."""
    return (
        commonest((it.meaning, 1) for it in grounds.addressed)
        or (Level.PROVINCE if grounds.named else "")
        or _settled_level(grounds.precedents)
        or Level.PROVINCE
    )


def _settled_level(precedents: list[Precedent]) -> str:
    """One subject often goes to several levels: a practice has four fifths of the weight."""
    level = commonest((it.level, it.score**2) for it in precedents)
    weights = [it.score**2 for it in precedents if it.level == level]
    agreed = 5 * sum(weights) >= 4 * sum(it.score**2 for it in precedents)
    return level if agreed and len(weights) >= PRACTICE else ""


def _practice(grounds: Grounds, level: str) -> str:
    return commonest((it.body, it.score**2) for it in grounds.precedents if it.level == level)
