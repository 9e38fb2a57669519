"""Knows a petition again, also from a file that has other columns.

Equal words are one petition, unless place, district, code, day or session tell them apart.
"""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any, NamedTuple

from office.kit.form_marks import mark_of
from office.kit.imports.draft import identity_of
from office.kit.tables.words import plain, split_marker
from office.petitions.importing.rules import bare_place, session_in

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

FROM_FILE = "file"
STORED = ("identity", "code", "reference", "text", "place", "district", "received", "round")


class Traits(NamedTuple):
    """What a file says of a petition; what it leaves out is empty."""

    words: str
    place: str
    district: str
    code: str
    day: str
    round: str

    @property
    def identity(self) -> str:
        return "|".join((FROM_FILE, *self))

    def fits(self, other: Traits) -> bool:
        """Of code, day and round the first that both have decides."""
        both = [(it, its) for it, its in zip(self, other, strict=True)]
        deciding = [pair for pair in both[3:] if all(pair)][:1]
        return all(it == its for it, its in (*both[:3], *deciding) if it and its)


class Known(NamedTuple):
    """`handle` is the code of a stored petition, or the identity of one that is about to be."""

    traits: Traits
    handle: str
    values: Mapping[str, Any]


def traits_of(values: Mapping[str, Any]) -> Traits:
    words = identity_of(("text",), {"text": split_marker(values["text"])[1]})
    district = plain(values["district"]).removeprefix("huyen ")
    batch = str(session_in(values["round"]) or plain(values["round"]))
    code, day = plain(values["reference"]).replace(" ", ""), str(values["received"] or "")
    return Traits(words, bare_place(values["place"]), district, code, day, batch and mark_of(batch))


class Doubles:
    """The stored petitions, and the rows of a file as they are read."""

    def __init__(self, stored: Iterable[Mapping[str, Any]]) -> None:
        self._by_words: dict[str, list[Known]] = defaultdict(list)
        self._by_code: dict[str, list[Known]] = defaultdict(list)
        for row in stored:
            for traits in _guises(row):
                self.add(Known(traits, row["code"], row))
                self._by_code[traits.code].append(Known(traits, row["code"], row))

    def add(self, known: Known) -> None:
        self._by_words[known.traits.words].append(known)

    def claim(self, traits: Traits) -> Known | None:
        """Return the petition that a row repeats. One without a code stands for one code only."""
        alike = self._by_words[traits.words]
        fitting = (it for it in alike if it.traits.fits(traits))
        found = max(fitting, key=lambda it: len({*it.traits} & {*traits} - {""}), default=None)
        if found:
            fuller = Traits(*(it or its for it, its in zip(found.traits, traits, strict=True)))
            alike[:] = [it for it in alike if it.handle != found.handle]
            alike.append(found._replace(traits=fuller))
        return found

    def is_stored(self, traits: Traits) -> bool:
        return any(
            "code" in it.values and it.traits.fits(traits) for it in self._by_words[traits.words]
        )

    def reworded(self, traits: Traits) -> Known | None:
        """Return the stored petition that has this code, place and time under other words."""
        for it in self._by_code[traits.code] if traits.code else ():
            dated = (traits.day and it.traits.day) or (traits.round and it.traits.round)
            if dated and it.traits._replace(words="", code="").fits(traits):
                return it
        return None

    def coded(self, written: str) -> Known | None:
        """Return the latest stored petition with this code, a file's or the office's own."""
        code = plain(written).replace(" ", "")
        return next(reversed(self._by_code[code]), None) if code else None


def _guises(row: Mapping[str, Any]) -> set[Traits]:
    """A petition is known as its file had it, and as an export of the list has it now."""
    now = traits_of({**row, "reference": row["code"]})
    source, *then = row["identity"].split("|")
    if source == FROM_FILE:
        return {now, Traits(*then)}
    return {now, now._replace(code=traits_of(row).code)}
