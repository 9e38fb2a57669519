"""Makes petitions of a file's rows. All of this runs in a child process."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

import msgspec

from hub.catalogue import text
from office.kit.imports.draft import TWICE, Record
from office.kit.imports.reading import FormReader
from office.kit.tables.cells import as_date, shown, written
from office.kit.tables.findings import quoted
from office.kit.tables.review import KEEP, SKIP
from office.kit.tables.words import is_dateline, plain, says, split_marker
from office.petitions.columns import RESULTS
from office.petitions.importing import rules
from office.petitions.importing.doubles import Doubles, Known, traits_of
from office.petitions.importing.sections import Sections, is_heading, line_of

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import date

    from office.kit.tables.blocks import Block
    from office.kit.tables.rows import Row
    from office.places.rules import Commune, Gazetteer

Values = dict[str, Any]
LONGEST_STATUS = 60
MOST_OFFERED = 12


class PetitionReader(FormReader, frozen=True, dict=True):
    """A record holds the form's values, its `identity`, and `links` from a repeat to its first."""

    stored: list[Values]
    places: Gazetteer
    today: date
    letterheads: dict[str, tuple[str, date | None]] = msgspec.field(default_factory=dict)  # by row

    def arrange(self, blocks: list[Block]) -> None:
        sheets = {block.sheet.id: block.sheet for block in blocks}
        for sheet in sheets.values():
            own, sections = [it for it in blocks if it.sheet.id == sheet.id], Sections()
            head = sheet.lines([it for it in sheet.rows if it < own[0].top])
            if len(sheets) > 1:
                sections.begin(sheet.name, sure=False)
            for line in head[-3:]:
                if split_marker(line)[0]:
                    sections.begin(line)
            rows, letterhead = [row for it in own for row in it.rows], _from_letterhead(head)
            _follow(rows, sections)
            self.letterheads.update({row.id: letterhead for row in rows})

    def records(self, rows: list[Row]) -> dict[str, Record]:
        doubles = Doubles(self.stored)
        read = [(row, known) for row in rows if (known := self._read(row, doubles))]
        new = {row.id: known for row, known in read if not row.why}
        links = _links(read, doubles)
        return {
            id: Record(
                msgspec.json.encode({**known.values, "links": links.get(id, [])}).decode(),
                known.values["forced"],
            )
            for id, known in new.items()
        }

    def _read(self, row: Row, doubles: Doubles) -> Known | None:
        """Return the petition that a good row is, whether that is new or not."""
        mended = partial(self._was_mended, row, doubles)
        if (values := self.values(row, mended)) is None or self._is_ahead(row, values, mended):
            return None
        title, signed = self.letterheads[row.id]
        values["round"] = rules.round_of(values["round"], values["batch"]) or title
        traits = traits_of(values)
        double = doubles.claim(traits)
        if double and not row.wanted:
            row.leave_out(TWICE)
            self._report_news(row, values, double)
            return double
        if not double and (other := doubles.reworded(traits)):
            row.doubt("reworded", SKIP, KEEP, other=shown(other.values["text"]), code=other.handle)
        if row.why:
            return None
        values["received"] = values["received"] or self._likely_day(values, signed)
        values["place"] = self._place(row, values)
        row.fill("round", title)
        row.fill("received", written(values["received"]))
        values |= {"identity": traits.identity, "forced": bool(double)}
        doubles.add(known := Known(traits, traits.identity, values))
        return known

    def _was_mended(self, row: Row, doubles: Doubles, good: Values) -> bool:
        """Leave out a faulty row that an earlier import has corrected and stored."""
        batch = rules.round_of(good["round"], good["batch"]) or self.letterheads[row.id][0]
        there = not row.wanted and doubles.is_stored(traits_of(good | {"round": batch}))
        if there:
            row.leave_out(TWICE)
        return there

    def _is_ahead(self, row: Row, values: Values, mended: Callable[[Values], bool]) -> bool:
        """Report each day of something done that lies after today."""
        days = ("received", "sent_on", "answered_on")
        ahead = [it for it in days if values[it] and values[it] > self.today]
        if ahead and mended(values | dict.fromkeys(ahead)):
            return True
        for name in ahead:
            said = text(self.language, "petitions.day_to_come").removesuffix(".")
            row.report("office.import.cell_invalid", name, value=said, suggestion="")
        return bool(ahead)

    def _likely_day(self, values: Values, signed: date | None) -> date:
        """Without a day of its own, a petition came no later than all else that is dated."""
        days: list[date | None] = [values[it] for it in ("sent_on", "answered_on", "due")]
        return min(filter(None, (signed, *days, self.today)))

    def _report_news(self, row: Row, values: Values, double: Known) -> None:
        """An import changes no petition, so say which result it leaves in the file."""
        new, old = rules.standing(values)[1], double.values.get("result")
        if new and new != old and "code" in double.values:
            other = text(self.language, RESULTS[old]) if old else "–"
            said = {"value": text(self.language, RESULTS[new]), "other": other}
            row.report("office.import.cell_differs", "state", **said)

    def _place(self, row: Row, values: Values) -> str:
        """Return the words for the place. A doubt is asked, but holds no row back."""
        typed: str = values["place"]
        day, district = values["received"], values["district"]
        parts = (typed, *typed.split(","))
        found = next(filter(None, (self.places.candidates(it, day, typed) for it in parts)), [])
        if not typed or not self.places.by_id or self.places.find(typed, day, district):
            return typed
        if several := self.places.several(typed, day):
            found = several
        elif len(found) == 1 and "," in typed and not says("(xã|phường).*(xã|phường)", typed):
            return _named(found[0], values)
        offered = {str(it.id): it for it in (found[1:] and found) or self._within(typed, day)}
        if not offered:
            row.report("office.import.unknown_place", "place", value=shown(typed))
            return typed
        labels = (quoted(id, f"{it.title} {it.district}".strip()) for id, it in offered.items())
        answer = row.put_question("place", "place", (quoted(KEEP, typed), *labels))
        return _named(offered[answer], values) if answer in offered else typed

    def _within(self, district: str, day: date) -> list[Commune]:
        """Return the communes into which a former district has gone."""
        former = (it for it in self.places.by_id.values() if plain(it.district) == plain(district))
        return list(dict.fromkeys(self.places.on(it, day) for it in former))[:MOST_OFFERED]


def _named(commune: Commune, values: Values) -> str:
    values["district"] = commune.district or values["district"]
    return commune.title


def _follow(rows: list[Row], sections: Sections) -> None:
    """Give each row what the headings and the merged cells above it say."""
    above: Row | None = None
    for row in rows:
        if row.why and row.why != "by_hand":
            continue
        if is_heading(row):
            sections.begin(line_of(row))
            row.leave_out("heading")
            continue
        if row.across and not row.corrected:
            _ask_about_paragraph(row)
        sections.fill(row)
        if above and not row.has("text") and row.fields["text"].merged:
            _continue(row, above)
        else:
            above = row
        _sort_cells(row)


def _ask_about_paragraph(row: Row) -> None:
    """A numbered paragraph is most likely a petition, any other a remark."""
    marker, said = split_marker(" ".join(row.texts))
    row.fill("text", said)
    row.doubt("paragraph", *((KEEP, SKIP) if marker or row.numbered else (SKIP, KEEP)))


def _continue(row: Row, above: Row) -> None:
    """One text beside two places is two petitions; beside two bodies, the second helps."""
    if any(row.written(it) not in ("", above.written(it)) for it in ("place", "reference")):
        row.put("text", "\n".join(above.lines("text")))
        return
    row.leave_out("continued")
    for field, into in (("body", "helping"), ("answer", "answer")):
        if row.written(field) not in ("", above.written(field)) and into not in above.corrected:
            above.put(into, "; ".join(filter(None, (above.written(into), row.written(field)))))


def _sort_cells(row: Row) -> None:
    """Take a place from the text's beginning, and prose under "Kết quả" as the answer.

    Of several bodies in one cell, the first leads.
    """
    lead, _, others = (it.strip() for it in row.written("body").partition(";"))
    if lead and others:
        row.put("body", lead)
        if "helping" not in row.corrected:
            row.put("helping", "; ".join(filter(None, (others, row.written("helping")))))
    row.fill("place", rules.place_in(row.written("text")))
    if len(row.written("result")) > LONGEST_STATUS:
        row.put("answer", "\n".join([*row.lines("answer"), *row.lines("result")]))
        row.put("result", "")


def _from_letterhead(lines: list[str]) -> tuple[str, date | None]:
    signed = next((as_date(it)[0] for it in lines if is_dateline(it)), None)
    return rules.round_in(" ".join(it for it in lines if says("kỳ họp", it))), signed


def _links(read: list[tuple[Row, Known]], doubles: Doubles) -> dict[str, list[tuple[str, str]]]:
    """Give each link to the later of its rows, since a large file is stored in portions."""
    coded = {plain(row.written("reference")): (at, it) for at, (row, it) in enumerate(read)}
    links: dict[str, list[tuple[str, str]]] = {}
    for at, (row, known) in enumerate(read):
        named = "" if row.why else known.values["repeat_of"]
        if not plain(named):
            continue
        there, first = coded.get(plain(named)) or (at, doubles.coded(named))
        if first and first.handle != known.handle:
            later = read[there][0] if there > at and not read[there][0].why else row
            links.setdefault(later.id, []).append((known.handle, first.handle))
        else:
            row.report("office.import.unknown_repeat", "repeat_of", value=shown(named))
    return links
