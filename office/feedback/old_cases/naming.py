"""Finds a row's state, kind, commune and body. An unknown word is asked about once for all rows."""

from __future__ import annotations

from difflib import get_close_matches
from typing import TYPE_CHECKING

from msgspec import Struct

from office.feedback.old_cases import rules
from office.feedback.old_cases.rules import Standing
from office.feedback.receiving import KINDS
from office.feedback.strangers import without_people
from office.kit.form_marks import mark_of
from office.kit.tables.cells import shown
from office.kit.tables.findings import quoted
from office.kit.tables.review import Choice, Question
from office.kit.tables.words import plain, says
from office.petitions.directory import Directory

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from datetime import date

    from office.kit.tables.rows import Row
    from office.places.rules import Commune

MOST_QUESTIONS, MOST_OFFERED = 60, 5
_AS_IS = "none"


class Naming(Struct, frozen=True):
    directory: Directory

    def standing(self, row: Row, *, has_end: bool) -> Standing:
        typed, by_day = row.written("state"), Standing.CLOSED if has_end else Standing.OPEN
        found = rules.standing_in(typed)
        # Open311 knows only "closed", and says the rest in its notes.
        if found is Standing.CLOSED and says("^(duplicate|trùng)", row.written("answer")):
            return Standing.REJECTED
        if found or not typed:
            return found or by_day
        offered = [Choice(it.value, f"old_cases.standing_{it}") for it in Standing]
        answer = _asked(row, "state", lambda: offered)
        return Standing(answer) if answer else by_day

    def kind(self, row: Row) -> str:
        field = "kind" if row.has("kind") else "service"
        found = rules.kind_in(row.written("service")) or rules.kind_in(row.written("kind"))
        if found or not row.has(field):
            return found or "other"
        offered = [Choice(it, f"feedback.kind_{it}") for it in KINDS if it != "other"]
        return _asked(row, "kind", lambda: offered, field) or "other"

    def commune(self, row: Row, day: date, today: date) -> Commune | None:
        """Return what the commune of that day has become, since figures go by today's."""
        places, typed = self.directory.places, row.written("place")
        found = places.in_address(typed or row.written("address"), day)
        if not found and typed:
            answer = _asked(row, "place", lambda: self._communes_like(typed, day))
            found = places.by_id[int(answer)] if answer else None
        return found and places.on(found, today)

    def body(self, row: Row) -> tuple[str, int | None]:
        typed = row.written("body")[:200]
        found = self.directory.body(typed)
        if found["unit"] or not typed:
            return found["body"], found["unit"]
        answer = _asked(row, "body", lambda: self._bodies_like(typed))
        return (self.directory.units[int(answer)].name, int(answer)) if answer else (typed, None)

    def _communes_like(self, typed: str, day: date) -> list[Choice]:
        places = self.directory.places
        named = {str(it.id): f"{it.title} {it.district}".strip() for it in places.by_id.values()}
        alike = [str(it.id) for it in places.candidates(typed, day)]
        return [quoted(it, named[it]) for it in alike] or _closest(typed, named)

    def _bodies_like(self, typed: str) -> list[Choice]:
        return _closest(typed, {str(id): it.name for id, it in self.directory.units.items()})


def _closest(typed: str, named: dict[str, str]) -> list[Choice]:
    ids = {plain(name): id for id, name in named.items()}
    close = get_close_matches(plain(typed), ids, MOST_OFFERED, 0.7)
    return [quoted(ids[it], named[ids[it]]) for it in close]


def _asked(row: Row, about: str, offered: Callable[[], Iterable[Choice]], field: str = "") -> str:
    """Return what the clerk has chosen for this word; without a choice, name the row's fault."""
    field = field or about
    typed, findings = row.written(field), row.findings
    value, id = shown(without_people(typed)), f"{about}.{mark_of(plain(typed))}"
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
