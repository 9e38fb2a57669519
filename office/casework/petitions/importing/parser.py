"""Makes petitions of a file's rows. All of this runs in a child process.

A sheet is a table of the file, a block is a run of its rows, and the letterhead is the text above
the first block. `row.why` says why a row is left out, and `row.wanted` that the clerk wants it
anyway. Questions to the clerk are asked through the row.
"""

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import Any

import msgspec

from hub.catalogue import text
from office.casework.petitions.columns import RESULTS
from office.casework.petitions.importing import rules
from office.casework.petitions.importing.bodies import split_bodies
from office.casework.petitions.importing.duplicates import (
    DuplicateIndex,
    ExistingPetition,
    traits_of,
)
from office.casework.petitions.importing.forms import STATUSES
from office.casework.petitions.importing.sections import Sections, is_heading
from office.casework.petitions.importing.spellings import Spellings
from office.casework.petitions.importing.statuses import settle_statuses
from office.casework.petitions.personal_data import unchecked
from office.casework.petitions.rules import Result
from office.council.places.rules import Commune, Gazetteer
from office.kit.imports.draft import DUPLICATE, ImportRecord
from office.kit.imports.readers import FormReader, reject
from office.kit.imports.surroundings import exclude_state_headings, follow_headings, line_of
from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import abbreviate_value, as_date, format_value
from office.kit.tabular.findings import choices, literal_choice
from office.kit.tabular.review import KEEP, SKIP, UNDECIDED
from office.kit.tabular.rows import Row
from office.kit.tabular.words import is_dateline, normalize_text, search_words, split_marker
from office.text.privacy.detection import mask_flagged, segments

Cells = dict[str, Any]  # a row's parsed values, by field
MOST_OFFERED = 12


class PetitionReader(FormReader, frozen=True, dict=True):
    """Reads a file's rows as petitions.

    A record holds the form's values, its `identity`, and `links` from a repeat to the earlier
    petition.
    """

    stored: list[Cells]
    places: Gazetteer
    today: date
    spellings: Spellings = Spellings()
    letterheads: dict[str, tuple[str, date | None]] = msgspec.field(default_factory=dict)  # by row

    def arrange(self, blocks: list[Block]) -> None:
        """Fill each row in from its sheet's letterhead and headings, and read its status."""
        sheets = {block.sheet.id: block.sheet for block in blocks}
        for sheet in sheets.values():
            sheet_blocks, sections = (
                [block for block in blocks if block.sheet.id == sheet.id],
                Sections(),
            )
            head = sheet.lines([value for value in sheet.rows if value < sheet_blocks[0].top])
            if len(sheets) > 1:
                sections.begin(sheet.name, sure=False)
            for line in head[-3:]:
                if split_marker(line)[0]:
                    sections.begin(line)
            rows, letterhead = (
                [row for block in sheet_blocks for row in block.rows],
                _from_letterhead(head),
            )
            _follow(rows, sections)
            for block in sheet_blocks:
                exclude_state_headings(block)
            follow_headings(sheet_blocks)
            settle_statuses([row for row in rows if not row.why], self.today)
            self.letterheads.update({row.id: letterhead for row in rows})

    def records(self, rows: list[Row]) -> dict[str, ImportRecord]:
        directory = self.spellings.directory
        for row in rows:
            if not (directory and directory.body(row.written("body"))["unit"]):
                split_bodies(row)
        self.spellings.unify(rows)
        doubles = DuplicateIndex(self.stored)
        read = [
            (row, existing_petition)
            for row in rows
            if (existing_petition := self._read(row, doubles))
        ]
        new = {row.id: known for row, known in read if not row.why}
        self.spellings.report_unlisted([row for row in rows if row.id in new])
        links = _links(read, doubles)
        return {
            id: ImportRecord(
                msgspec.json.encode({**known.values, "links": links.get(id, [])}).decode(),
                known.values["forced"],
            )
            for id, known in new.items()
        }

    def _read(self, row: Row, doubles: DuplicateIndex) -> ExistingPetition | None:
        """Return the petition that a row stands for, new or duplicate, or None if it is unusable.

        A duplicate row is left out. A new petition gets its missing round and day, and is added to
        `doubles`.
        """
        mended = partial(self._was_mended, row, doubles)
        if (values := self.values(row, mended)) is None or self._is_ahead(row, values, mended):
            return None
        title, signed = self.letterheads[row.id]
        values["round"] = rules.round_of(values["round"], values["batch"]) or title
        traits = traits_of(values)
        double = doubles.claim(traits)
        if double and not row.wanted:
            row.leave_out(DUPLICATE)
            self._report_news(row, values, double)
            return double
        if not double and (other := doubles.reworded(traits)):
            row.doubt(
                "reworded",
                SKIP,
                KEEP,
                other=abbreviate_value(other.values["text"]),
                code=other.handle,
            )
        if row.why or not self._confirm_result(row, values):
            return None
        values["received"] = values["received"] or self._likely_day(values, signed)
        values["place"] = self._place(row, values)
        values["text"] = _checked_text(row, values["text"])
        row.fill("round", title)
        row.fill("received", format_value(values["received"]))
        values |= {"identity": traits.identity, "forced": bool(double)}
        doubles.add(existing_petition := ExistingPetition(traits, traits.identity, values))
        return existing_petition

    def _confirm_result(self, row: Row, values: Cells) -> bool:
        """Check a "resolved" against the row's remark. Return False until the clerk decides."""
        fields = [value for value in ("state", "result") if values[value] == Result.RESOLVED]
        if not fields:
            return True
        result = STATUSES.confirm_ended(row, fields[0], Result.RESOLVED)
        for field in fields if result != UNDECIDED else ():
            values[field] = result
            row.put(field, text(self.language, STATUSES.labels[result]))
        return result != UNDECIDED

    def _was_mended(self, row: Row, doubles: DuplicateIndex, good: Cells) -> bool:
        """Return whether a faulty row's `good` cells match a stored petition. If so, leave it out.

        That happens when the clerk corrected the row during an earlier import of the same file.
        """
        batch = rules.round_of(good["round"], good["batch"]) or self.letterheads[row.id][0]
        there = not row.wanted and doubles.is_stored(traits_of(good | {"round": batch}))
        if there:
            row.leave_out(DUPLICATE)
        return there

    def _is_ahead(self, row: Row, values: Cells, mended: Callable[[Cells], bool]) -> bool:
        """Return whether a row dates a past event after today, and report each such day."""
        days = ("received", "sent_on", "answered_on")
        ahead = [day for day in days if values[day] and values[day] > self.today]
        if ahead and mended(values | dict.fromkeys(ahead)):
            return True
        for name in ahead:
            reject(row, name, self.language, "petitions.day_to_come")
        return bool(ahead)

    def _likely_day(self, values: Cells, signed: date | None) -> date:
        """Guess the day of receipt: the earliest of the row's days, the letterhead's and today."""
        days: list[date | None] = [values[value] for value in ("sent_on", "answered_on", "due")]
        return min(filter(None, (signed, *days, self.today)))

    def _report_news(self, row: Row, values: Cells, double: ExistingPetition) -> None:
        """Warn if a duplicate has another result than the stored petition, which stays as it is."""
        new, old = rules.infer_status(values)[1], double.values.get("result")
        if new and new != old and "code" in double.values:
            other = text(self.language, RESULTS[old]) if old else "–"
            facts = {"value": text(self.language, RESULTS[new]), "other": other}
            row.report("office.import.cell_differs", "state", **facts)

    def _place(self, row: Row, values: Cells) -> str:
        """Return the name of the row's commune, or the cell's text if it cannot be resolved.

        If several communes fit, ask the clerk. The row is imported even without an answer.
        """
        raw_value: str = values["place"]
        day, district = values["received"], values["district"]
        parts = (raw_value, *raw_value.split(","))
        communes = next(
            filter(None, (self.places.candidates(part, day, raw_value) for part in parts)), []
        )
        if not raw_value or not self.places.by_id or self.places.find(raw_value, day, district):
            return raw_value
        if several := self.places.several(raw_value, day):
            communes = several
        elif (
            len(communes) == 1
            and "," in raw_value
            and not search_words("(xã|phường).*(xã|phường)", raw_value)
        ):
            return _commune_title(communes[0], values)
        offered = {
            str(commune.id): commune
            for commune in (communes[1:] and communes) or self._within(raw_value, day)
        }
        if not offered:
            row.report("office.import.unknown_place", "place", value=abbreviate_value(raw_value))
            return raw_value
        labels = (
            literal_choice(id, f"{commune.title} {commune.district}".strip())
            for id, commune in offered.items()
        )
        answer = row.put_question("place", "place", (literal_choice(KEEP, raw_value), *labels))
        return _commune_title(offered[answer], values) if answer in offered else raw_value

    def _within(self, district: str, day: date) -> list[Commune]:
        former = (
            commune
            for commune in self.places.by_id.values()
            if normalize_text(commune.district) == normalize_text(district)
        )
        return list(dict.fromkeys(self.places.on(commune, day) for commune in former))[
            :MOST_OFFERED
        ]


def _checked_text(row: Row, words: str) -> str:
    """Return a row's text with its flagged personal data masked, unless the clerk confirms it."""
    if not unchecked([words]):
        return words
    flagged = abbreviate_value("; ".join(part.text for part in segments(words) if part.kind))
    answer = row.put_question("personal", "text", choices("masked", "as_written"), found=flagged)
    return words if answer == "as_written" else mask_flagged(words)


def _commune_title(commune: Commune, values: Cells) -> str:
    values["district"] = commune.district or values["district"]
    return commune.title


def _follow(rows: list[Row], sections: Sections) -> None:
    """Fill each row in from the headings and merged cells above it, and leave the headings out."""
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
        row.fill("place", rules.place_in(row.written("text")))


def _ask_about_paragraph(row: Row) -> None:
    """Ask whether a paragraph is a petition. Propose yes only if it is numbered."""
    marker, content = split_marker(" ".join(row.texts))
    row.fill("text", content)
    row.doubt("paragraph", *((KEEP, SKIP) if marker or row.numbered else (SKIP, KEEP)))


def _continue(row: Row, above: Row) -> None:
    """Handle a row that shares a merged text with the one above.

    With another place or code it is a second petition. Otherwise it is joined to the row above, and
    its body becomes a helper.
    """
    if any(
        row.written(value) not in ("", above.written(value)) for value in ("place", "reference")
    ):
        row.put("text", "\n".join(above.lines("text")))
        return
    row.leave_out("continued")
    for field, into in (("body", "helping"), ("answer", "answer"), ("result", "result")):
        if row.written(field) not in ("", above.written(field)) and into not in above.corrected:
            above.put(into, "; ".join(filter(None, (above.written(into), row.written(field)))))


def _from_letterhead(lines: list[str]) -> tuple[str, date | None]:
    """Return the round and the day that the lines above a table name."""
    signed = next((as_date(line)[0] for line in lines if is_dateline(line)), None)
    return rules.round_in(" ".join(line for line in lines if search_words("kỳ họp", line))), signed


def _links(
    read: list[tuple[Row, ExistingPetition]], doubles: DuplicateIndex
) -> dict[str, list[tuple[str, str]]]:
    """Return the links from repeats to earlier petitions, by the id of the row that stores each.

    That is the later of the two rows, since a large file is stored in portions.
    """
    coded = {
        normalize_text(row.written("reference")): (at, petition)
        for at, (row, petition) in enumerate(read)
    }
    links: dict[str, list[tuple[str, str]]] = {}
    for at, (row, existing_petition) in enumerate(read):
        named = "" if row.why else existing_petition.values["repeat_of"]
        if not normalize_text(named):
            continue
        there, first = coded.get(normalize_text(named)) or (at, doubles.coded(named))
        if first and first.handle != existing_petition.handle:
            later = read[there][0] if there > at and not read[there][0].why else row
            links.setdefault(later.id, []).append((existing_petition.handle, first.handle))
        else:
            row.report("office.import.unknown_repeat", "repeat_of", value=abbreviate_value(named))
    return links
