"""Finds a row's state, kind, commune and body. An unknown word is asked about once for all rows."""

from collections.abc import Callable, Iterable
from datetime import date
from difflib import get_close_matches

from msgspec import Struct

from office.casework.feedback.intake import KINDS
from office.casework.feedback.old_cases import rules
from office.casework.feedback.old_cases.rules import ImportedStatus
from office.casework.petitions.directory import Directory
from office.council.places.rules import Commune
from office.kit.fingerprints import fingerprint_of
from office.kit.tabular.cells import abbreviate_value
from office.kit.tabular.findings import literal_choice
from office.kit.tabular.review import Choice, Question
from office.kit.tabular.rows import Row
from office.kit.tabular.words import normalize_text, search_words
from office.text.privacy.strangers import without_people

MOST_QUESTIONS, MOST_OFFERED = 60, 5
STANDING_CHOICES = [Choice(status, key) for status, key in rules.STANDINGS.labels.items()]
_AS_IS = "none"


class NameLookup(Struct, frozen=True):
    directory: Directory

    def standing(self, row: Row, *, has_end: bool) -> ImportedStatus:
        """Return a row's status. Without a known one, it is closed if it has a closing day."""
        raw_value = row.written("state")
        by_day = ImportedStatus.CLOSED if has_end else ImportedStatus.OPEN
        imported_status = rules.parse_status(raw_value)
        # Open311 knows only "closed", and says the rest in its notes.
        if imported_status is ImportedStatus.CLOSED and search_words(
            "^(duplicate|trùng)", row.written("answer")
        ):
            return ImportedStatus.REJECTED
        if imported_status or not raw_value:
            return imported_status or by_day
        answer = _ask_choice(row, "state", lambda: STANDING_CHOICES)
        return ImportedStatus(answer) if answer else by_day

    def kind(self, row: Row) -> str:
        """Return a row's kind. Ask the clerk about an unknown one, and fall back on "other"."""
        field = "kind" if row.has("kind") else "service"
        result = rules.kind_in(row.written("service")) or rules.kind_in(row.written("kind"))
        if result or not row.has(field):
            return result or "other"
        offered = [Choice(kind, f"feedback.kind_{kind}") for kind in KINDS if kind != "other"]
        return _ask_choice(row, "kind", lambda: offered, field) or "other"

    def commune(self, row: Row, day: date, today: date) -> Commune | None:
        """Return the row's commune, or its successor: statistics use today's communes."""
        places, raw_value = self.directory.places, row.written("place")
        commune = places.in_address(raw_value or row.written("address"), day)
        if not commune and raw_value:
            answer = _ask_choice(row, "place", lambda: self._communes_like(raw_value, day))
            commune = places.by_id[int(answer)] if answer else None
        return commune and places.on(commune, today)

    def body(self, row: Row) -> tuple[str, int | None]:
        """Return the name of the row's lead body, and its unit if that is known."""
        raw_value = row.written("body")[:200]
        result = self.directory.body(raw_value)
        if result["unit"] or not raw_value:
            return result["body"], result["unit"]
        answer = _ask_choice(row, "body", lambda: self._bodies_like(raw_value))
        return (
            (self.directory.units[int(answer)].name, int(answer)) if answer else (raw_value, None)
        )

    def _communes_like(self, raw_value: str, day: date) -> list[Choice]:
        """Return the communes that may be meant by a name, or else those spelled most like it."""
        places = self.directory.places
        named = {
            str(commune.id): f"{commune.title} {commune.district}".strip()
            for commune in places.by_id.values()
        }
        alike = [str(commune.id) for commune in places.candidates(raw_value, day)]
        return [literal_choice(value, named[value]) for value in alike] or _closest(
            raw_value, named
        )

    def _bodies_like(self, raw_value: str) -> list[Choice]:
        return _closest(
            raw_value, {str(id): unit.name for id, unit in self.directory.units.items()}
        )


def _closest(raw_value: str, named: dict[str, str]) -> list[Choice]:
    """Return as choices the names that are spelled most like a text. `named` maps ids to names."""
    ids = {normalize_text(name): id for id, name in named.items()}
    close = get_close_matches(normalize_text(raw_value), ids, MOST_OFFERED, 0.7)
    return [literal_choice(ids[value], named[ids[value]]) for value in close]


def _ask_choice(
    row: Row, about: str, offered: Callable[[], Iterable[Choice]], field: str = ""
) -> str:
    """Ask the clerk what an unknown word means, and return their choice.

    If they have made none, report the fault on the row and return "".
    """
    field = field or about
    raw_value, findings = row.written(field), row.findings
    value = abbreviate_value(without_people(raw_value))
    id = f"{about}.{fingerprint_of(normalize_text(raw_value))}"
    question = findings.questions.get(id)
    if not question and len(findings.questions) < MOST_QUESTIONS and (others := (*offered(),)):
        question = Question(
            id=id,
            key=f"old_cases.ask_{about}",
            choices=(Choice(_AS_IS, f"old_cases.leave_{about}"), *others),
            values={"value": value},
            sheet=row.sheet,
            row=row.number,
            column=row.heading(field),
        )
    answer = findings.put_question(question) if question else _AS_IS
    if answer != _AS_IS:
        return answer
    row.report(f"old_cases.unknown_{about}", field, value=value)
    return ""
