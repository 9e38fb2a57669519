"""Recognizes a petition that was imported before, even from a file with other columns.

Equal texts are one petition, unless place, district, code, day or session tell them apart.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from office.casework.petitions.importing.rules import bare_place, session_in
from office.kit.fingerprints import fingerprint_of
from office.kit.imports.draft import identity_of
from office.kit.tabular.words import normalize_text, split_marker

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
        """The text under which an imported petition is stored and recognized."""
        return "|".join((FROM_FILE, *self))

    def fits(self, other: Traits) -> bool:
        """Return whether both may describe one petition.

        Words, place and district must agree where both have them. Of code, day and round, only the
        first that both have must agree.
        """
        both = [(value, other_value) for value, other_value in zip(self, other, strict=True)]
        deciding = [pair for pair in both[3:] if all(pair)][:1]
        return all(
            value == other_value
            for value, other_value in (*both[:3], *deciding)
            if value and other_value
        )


class ExistingPetition(NamedTuple):
    """A petition that is stored or about to be.

    `handle` is the code of a stored one, or else its identity.
    """

    traits: Traits
    handle: str
    values: Mapping[str, Any]


def traits_of(values: Mapping[str, Any]) -> Traits:
    words = identity_of(("text",), {"text": split_marker(values["text"])[1]})
    district = normalize_text(values["district"]).removeprefix("huyen ")
    batch = str(session_in(values["round"]) or normalize_text(values["round"]))
    code, day = normalize_text(values["reference"]).replace(" ", ""), str(values["received"] or "")
    return Traits(
        words, bare_place(values["place"]), district, code, day, batch and fingerprint_of(batch)
    )


class DuplicateIndex:
    """An index of the stored petitions and of the rows read so far, for finding duplicates."""

    def __init__(self, stored: Iterable[Mapping[str, Any]]) -> None:
        self._by_words: dict[str, list[ExistingPetition]] = defaultdict(list)
        self._by_code: dict[str, list[ExistingPetition]] = defaultdict(list)
        for row in stored:
            for traits in _known_traits(row):
                self.add(ExistingPetition(traits, row["code"], row))
                self._by_code[traits.code].append(ExistingPetition(traits, row["code"], row))

    def add(self, existing_petition: ExistingPetition) -> None:
        self._by_words[existing_petition.traits.words].append(existing_petition)

    def claim(self, traits: Traits) -> ExistingPetition | None:
        """Return the known petition that a row duplicates, or None.

        The index then fills that petition's empty traits from the row. So a petition without a code
        matches only the first row that has one, and not later rows with other codes.
        """
        alike = self._by_words[traits.words]
        fitting = (petition for petition in alike if petition.traits.fits(traits))
        existing_petition = max(
            fitting, key=lambda petition: len({*petition.traits} & {*traits} - {""}), default=None
        )
        if existing_petition:
            fuller = Traits(
                *(
                    value or other_value
                    for value, other_value in zip(existing_petition.traits, traits, strict=True)
                )
            )
            alike[:] = [
                petition for petition in alike if petition.handle != existing_petition.handle
            ]
            alike.append(existing_petition._replace(traits=fuller))
        return existing_petition

    def is_stored(self, traits: Traits) -> bool:
        """Return whether a stored petition, not just an earlier row, fits these traits."""
        return any(
            "code" in existing_petition.values and existing_petition.traits.fits(traits)
            for existing_petition in self._by_words[traits.words]
        )

    def reworded(self, traits: Traits) -> ExistingPetition | None:
        """Return the stored petition that has this code, place and time under other words."""
        for existing_petition in self._by_code[traits.code] if traits.code else ():
            dated = (traits.day and existing_petition.traits.day) or (
                traits.round and existing_petition.traits.round
            )
            if dated and existing_petition.traits._replace(words="", code="").fits(traits):
                return existing_petition
        return None

    def coded(self, written: str) -> ExistingPetition | None:
        """Return the latest stored petition with this code, a file's or the office's own."""
        code = normalize_text(written).replace(" ", "")
        return next(reversed(self._by_code[code]), None) if code else None


def _known_traits(row: Mapping[str, Any]) -> set[Traits]:
    now = traits_of({**row, "reference": row["code"]})
    source, *then = row["identity"].split("|")
    if source == FROM_FILE:
        return {now, Traits(*then)}
    return {now, now._replace(code=traits_of(row).code)}
