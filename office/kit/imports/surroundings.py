"""Reads what surrounds an imported row: its sheet's name, the headings above, merged cells."""

import re
from collections.abc import Mapping

from office.kit.tabular.blocks import Block
from office.kit.tabular.rows import Heading, Row
from office.kit.tabular.states import read_state
from office.kit.tabular.words import split_marker

_RANKS = (r"[IVX]+\W*", r"[A-E]\W*", r"\d+\W*", r"[\d.]+", r"[a-zđ]\W*")
_UNMARKED = -1


def line_of(row: Row) -> str:
    """Return a row as one line, with the marker that may stand in a column of its own."""
    marker, line = row.written("order"), " ".join(row.texts)
    return line if not marker or line.startswith(marker) else f"{marker.rstrip('.)/')}. {line}"


def rank_of(line: str) -> int:
    """Return a number for the kind of a heading's marker, such as Roman numerals or letters.

    A heading ends the section that the last one of its kind began: "II." ends "I.".
    """
    marker = split_marker(line)[0]
    return next((at for at, rank in enumerate(_RANKS) if re.fullmatch(rank, marker)), _UNMARKED)


def exclude_state_headings(block: Block) -> None:
    """Exclude rows that hold nothing but a state, such as "Đã hoàn thành", as headings."""
    for row in block.rows:
        is_alone = len(row.texts) == 1 and not (row.why or row.numbered or row.corrected)
        is_merged = any(cell.merged for cell in row.fields.values())
        if is_alone and not is_merged and (row.key or row.written("order")):
            reading = read_state(split_marker(row.texts[0])[1], is_heading=True)
            if reading.plain_words and not reading.unread:
                row.leave_out("heading")


def follow_headings(blocks: list[Block]) -> None:
    """Give each row its sheet's name, its table's title and its sections, outermost first."""
    for block in blocks:
        titles = [line for line in block.caption[-2:] if rank_of(line) == _UNMARKED]
        outer = [Heading(line) for line in (block.sheet.name, *titles)]
        sections: list[tuple[int, Heading]] = []
        for line in block.caption[-2:]:
            if line not in titles:
                sections = _begin_section(sections, line)
        for row in block.rows:
            if row.why in ("heading", "subheading"):
                sections = _begin_section(sections, line_of(row))
            row.headings = (*outer, *(heading for _, heading in sections))


def _begin_section(sections: list[tuple[int, Heading]], line: str) -> list[tuple[int, Heading]]:
    rank = rank_of(line)
    ranks = [rank for rank, _ in sections]
    if rank in ranks:
        sections = sections[: ranks.index(rank)]
    elif _UNMARKED in (rank, *ranks):  # nothing shows whether it lies within the last or follows it
        sections = [(rank, heading._replace(is_certain=False)) for rank, heading in sections]
    return [*sections, (rank, Heading(split_marker(line)[1]))]


def join_merged_rows(block: Block, joined: Mapping[str, str]) -> None:
    """Read the rows that share one merged key cell, such as a task's text.

    A row that only adds to the fields in `joined` continues the one above; each maps to the field
    that takes its text. Any other is a record of its own with the same key.
    """
    above: Row | None = None
    for row in (row for row in block.rows if not row.why):
        key = row.key_fields[0]
        if not above or row.has(key) or not row.fields[key].merged:
            above = row
            continue
        row.put(key, "\n".join(above.lines(key)))
        differing = [
            field
            for field in row.fields
            if field != "order" and row.written(field) not in ("", above.written(field))
        ]
        if row.wanted or not set(differing) <= set(joined):
            continue
        row.leave_out("continued")
        for field in (field for field in differing if joined[field] not in above.corrected):
            above.put(joined[field], "\n".join((*above.lines(joined[field]), *row.lines(field))))
