"""Gives each field and body one spelling: the office's own, or else the file's commonest.

Here the names are those of policy areas (the column "field") and of agencies (the column "body") in
an imported table.
"""

import re
from collections import defaultdict
from collections.abc import Callable
from difflib import get_close_matches

from msgspec import Struct

from office.casework.petitions.directory import Directory, body_key, field_key, spelled_out
from office.kit.fingerprints import fingerprint_of
from office.kit.tabular.findings import literal_choice
from office.kit.tabular.review import KEEP
from office.kit.tabular.rows import Row
from office.kit.tabular.words import canonical_words, search_words

MOST_COMPARED = 300
# Names that differ by a letter or a tone, and yet are two bodies.
_LOCAL = "xã(?! hội)|phường|huyện|quận|thị trấn|đặc khu|\\d+|[ivx]+"


class Spellings(Struct, frozen=True):
    """Unifies spellings. `fields` and `bodies` are the names that stored petitions have."""

    directory: Directory | None = None
    fields: tuple[str, ...] = ()
    bodies: tuple[str, ...] = ()

    def unify(self, rows: list[Row]) -> None:
        fields, bodies = [*self.fields], [*self.bodies]
        if directory := self.directory:
            fields += [subject.name for subject in directory.fields.values()]
            bodies += [unit.name for unit in directory.units.values()]
            for raw_value, named_rows in _by_name(rows, "field").items():
                _rename(named_rows, "field", directory.whole_field(raw_value))
            for raw_value, named_rows in _by_name(rows, "body").items():
                _rename(named_rows, "body", directory.body(raw_value)["body"])
        _unify(rows, "field", fields, field_key)
        _unify(rows, "body", bodies, _body_key)

    def report_unlisted(self, rows: list[Row]) -> None:
        for name, named_rows in _by_name(rows, "body").items():
            if self.directory and self.directory.body(name)["unit"] is None:
                named_rows[0].report("parts.body_unlisted", "body", value=name)


def _body_key(name: str) -> str:
    """Normalize a body's name. Local bodies keep their tone marks, which tell them apart."""
    if search_words(_LOCAL, name):
        return re.sub("^ủy ban nhân dân", "ubnd", canonical_words(name))
    return body_key(name)


def _by_name(rows: list[Row], field: str) -> dict[str, list[Row]]:
    result = defaultdict(list)
    for row in rows:
        if canonical_words(row.written(field)):
            result[row.written(field)].append(row)
    return result


def _rename(rows: list[Row], field: str, name: str) -> None:
    for row in rows:
        if row.written(field) != name:
            row.put(field, name)


def _unify(rows: list[Row], field: str, known: list[str], key_of: Callable[[str], str]) -> None:
    """Give the names that share a key one spelling: a known one, or else the file's best."""
    names, written = {key_of(value): value for value in known if value}, _by_name(rows, field)

    def rank(name: str) -> tuple[bool, bool, int]:
        """Sort the best spelling first: unabbreviated, with capitals and diacritics, frequent."""
        shortened = any(value.isupper() and len(value) > 1 for value in name.split())
        return shortened, name.islower() or name.isascii(), -len(written[name])

    for at, raw_value in enumerate(sorted(written, key=rank)):
        key = key_of(raw_value)
        if key not in names and at < MOST_COMPARED and not search_words(_LOCAL, raw_value):
            key = spelled_out(key, names)
            names[key] = names.get(key) or _ask_if_alike(written[raw_value][0], field, key, names)
        _rename(written[raw_value], field, names.setdefault(key, raw_value))


def _ask_if_alike(row: Row, field: str, key: str, names: dict[str, str]) -> str:
    """Ask whether a name is a misspelling of a similar one, and return the one to use."""
    raw_value = row.written(field)
    alike = get_close_matches(key, names, 2, 0.92)
    if field == "body":  # the same name with a province's
        alike += [
            value
            for value in names
            if key.startswith(f"{value} ") or value.startswith(f"{key} tinh")
        ]
    offered = {fingerprint_of(names[value]): names[value] for value in alike[:4]}
    if not offered:
        return raw_value
    labels = (
        literal_choice(KEEP, raw_value),
        *(literal_choice(*entry) for entry in offered.items()),
    )
    return offered.get(
        row.ask_once(fingerprint_of([field, key]), "spelling", field, labels), raw_value
    )
