"""Turns the findings into a report, the same for the office's pages and the tablet."""

import re
from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import Struct

from hub.catalogue import text
from office.decisions.library.acts import Act, status_key
from office.decisions.library.draft_check.amendments import place_name
from office.decisions.library.draft_check.check import CitedPlace, Comparison, Findings
from office.decisions.library.draft_check.lookup import Library
from office.decisions.library.draft_check.mentions import Quote
from office.decisions.record.life.force import Force, effect_of
from office.decisions.record.life.rules import AMENDS, ENDED, IN_FORCE
from office.sessions.documents.compare.clauses import Place
from office.sessions.documents.compare.rules import Fragment, diff_words

MAX_QUOTES = 3
QUOTE_CONTEXT = 140  # characters on each side
MAX_DIFF = 12_000  # characters; marking the words of longer texts takes too long


class Entry(Struct, frozen=True):
    """One finding, with its quotes or the two sides of a comparison."""

    title: str
    note: str = ""
    act: str = ""  # the key of the act that the title opens
    anchor: str = ""
    quotes: list[list[Fragment]] = []
    sides: list[tuple[str, list[Fragment]]] = []


class Group(Struct, frozen=True):
    """The entries of one kind: warnings, comparisons, citations or related acts."""

    name: str
    title: str
    entries: list[Entry]


class Report(Struct, frozen=True):
    summary: str
    note: str
    warnings: int = 0
    groups: list[Group] = []


class Reporter:
    def __init__(self, language: str, library: Library) -> None:
        self._language, self._library = language, library

    def without_text(self) -> Report:
        """Return the report for a draft that has no readable text."""
        return Report(self._text("no_text"), self._text("no_text_note"))

    def report(self, findings: Findings) -> Report:
        entries = {
            "warnings": list(self._warnings(findings)),
            "comparisons": [self._comparison(change) for change in findings.comparisons],
            "citations": [self._citation(cited) for cited in findings.citations],
            "related": [self._related(act) for act in findings.related],
        }
        groups = [
            Group(name, self._text(f"group_{name}", count=len(listed)), listed)
            for name, listed in entries.items()
            if listed
        ]
        warnings = len(entries["warnings"])
        unverified = sum(
            _is_unverified(cited) for cited in findings.citations if not cited.is_warning
        )
        summary = _join(
            self._text("warnings", count=warnings) if warnings else "",
            self._text("unverified", count=unverified) if unverified else "",
            "" if findings.complete else self._text("incomplete"),
        )
        note = self._text("note", day=_day(self._library.day))
        return Report(summary or self._text("no_warnings"), note, warnings, groups)

    def _warnings(self, findings: Findings) -> Iterator[Entry]:
        for cited in findings.citations:
            if cited.is_warning:
                yield self._citation(cited, cited.quotes)
        for place, quotes in findings.missing_own.items():
            note = _join(self._text("missing_own"), self._occurrences(quotes))
            yield Entry(_title(place, ""), note, quotes=_excerpts(quotes))
        for body, quotes in findings.abolished.items():
            successor = body.successor and self._text("successor", name=body.successor)
            ended = self._text("abolished", day=_day(body.since))
            note = _join(ended, successor, self._occurrences(quotes))
            yield Entry(_title(Place(), body.name), note, quotes=_excerpts(quotes))

    def _citation(self, cited: CitedPlace, quotes: Sequence[Quote] = ()) -> Entry:
        title, act = _title(cited.place, cited.name), cited.act
        if cited.absent:
            reasons = self._reasons(cited.absent, cited.place)
            note = _join(*reasons, self._text("absent"), self._occurrences(quotes))
            return Entry(title, note, quotes=_excerpts(quotes))
        if act is None:
            return Entry(title, self._text(cited.status))
        if cited.exists:
            note = self._status(act, cited.place, cited.annex)
        else:
            problem = self._text("place_unverified" if cited.exists is None else "missing_place")
            note = _join(problem, self._text("whole_act", status=self._status_label(act.status)))
        note = _join(note, self._occurrences(quotes))
        return Entry(title, note, act.key, cited.anchor, _excerpts(quotes))

    def _comparison(self, change: Comparison) -> Entry:
        title, act = _title(change.place, change.name), change.act
        if act is None or not change.place.level:
            return Entry(title, self._text("no_old_text"), act.key if act else "")
        old, new = change.old, change.new
        force = act.force(change.place, change.annex)
        status = force.status
        is_repealed = status in ENDED and act.status not in ENDED
        absent = "repealed" if is_repealed else "not_found" if old is None else "added"
        before = [(old or self._text(absent), False)]
        after = [(change.instructions if new is None else new or self._text("removed"), False)]
        if old and new and len(old) + len(new) <= MAX_DIFF:
            before, after = diff_words(old, new)
        # An unconfirmed amendment is among the unapplied ones, unless a later one rewords it.
        is_only_amended = status == "uncertain" and {doubt.kind for doubt in force.doubts} == {
            AMENDS
        }
        is_only_amended &= not force.dates_doubted
        is_current = (status in IN_FORCE or is_only_amended) and not change.unapplied
        sides = [
            (self._text("side_in_force" if is_current else "side_stored"), before),
            (self._text("side_instruction" if new is None else "side_new"), after),
        ]
        note = self._status(act, change.place, change.annex) if old or status in ENDED else ""
        if change.unapplied:
            note = self._text("unapplied", numbers=", ".join(change.unapplied))
        return Entry(title, note, act.key, change.anchor, sides=sides)

    def _related(self, act: Act) -> Entry:
        note = _join("" if act.own else act.issuer, self._status(act, Place()))
        return Entry(_join(act.number, act.title), note, act.key)

    def _status(self, act: Act, place: Place, annex: int | None = None) -> str:
        territory = act.territory and self._text("territory", name=act.territory)
        return _join(*self._reasons(act.force(place, annex), place, act.key), territory)

    def _reasons(self, force: Force, place: Place, key: str = "") -> Iterator[str]:
        if force.status not in {effect_of(change, place) for change in force.changes}:
            yield self._status_label(force.status)
        if force.status == "not_yet" and force.starts:
            yield text(self._language, "life.starts_on", day=_day(force.starts))
        for wording, relations in (("proposed", force.doubts), ("cause", force.changes)):
            for relation in relations:
                is_own = not key or key in relation.meant
                status = self._status_label(effect_of(relation, place if is_own else Place()))
                part = f" ({relation.part})" if relation.part and not place.level else ""
                source = self._library.source_of(relation)
                reason = self._text(wording, status=status + part, number=source)
                limits = (
                    text(self._language, limit.key, value=limit.value) for limit in relation.limits
                )
                reason = ", ".join((reason, *limits))
                yield reason if is_own else f"{relation.label}: {reason}"
        if force.dates_doubted:
            yield text(self._language, "life.dates_doubted")
        undone = tuple(lapse for lapse in force.undone if self._library.acts([lapse.key]))
        for lapse in force.lapses + undone:
            status = self._status_label(lapse.status)
            source = self._library.source_of(lapse.cause) if lapse.cause else ""
            reason = self._text("cause", status=status, number=source) if source else status
            yield f"{lapse.number}: {reason}"

    def _occurrences(self, quotes: Sequence[Quote]) -> str:
        return self._text("occurrences", count=len(quotes)) if quotes[MAX_QUOTES:] else ""

    def _status_label(self, status: str) -> str:
        return text(self._language, status_key(status))

    def _text(self, key: str, **values: object) -> str:
        return text(self._language, f"draft_check.{key}", **values)


def _is_unverified(cited: CitedPlace) -> bool:
    """Return whether the library cannot vouch for a cited act or place."""
    if not (cited.act and cited.act.checked):
        return True
    return cited.exists is None or cited.status == "uncertain" or bool(cited.act.hints)


def _title(place: Place, name: str) -> str:
    """Return an entry's title, such as "Khoản 2 Điều 3 Luật Đất đai"."""
    title = f"{place_name(place)} {name}".strip()
    return title[:1].upper() + title[1:]


def _excerpts(quotes: Sequence[Quote]) -> list[list[Fragment]]:
    """Cut the first quotes down to their marked words and some context."""
    excerpts = []
    for paragraph, start, end in quotes[:MAX_QUOTES]:
        before, after = paragraph[:start], paragraph[end:]
        if len(before) > QUOTE_CONTEXT:
            before = re.sub(r"^\S*", "…", before[-QUOTE_CONTEXT:])
        if len(after) > QUOTE_CONTEXT:
            after = after[:QUOTE_CONTEXT].rpartition(" ")[0] + " …"
        excerpts.append([(before, False), (paragraph[start:end], True), (after, False)])
    return excerpts


def _day(day: date) -> str:
    return f"{day:%d/%m/%Y}"


def _join(*parts: str) -> str:
    return " · ".join(dict.fromkeys(filter(None, parts)))
