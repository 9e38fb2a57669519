"""Reads a pasted programme with the import's reader. This runs in a child process."""

import re
from itertools import dropwhile

from office.kit.tables.prose import cells_of
from office.kit.tables.review import Decisions
from office.kit.tables.words import split_marker
from office.session.reading import Reading, open_source, read_sources, with_first_day
from office.session.reading.headings import guess_item_kind
from office.session.reading.outline import tells_time

HEADINGS = "TT\tThời gian\tNội dung"
TITLE = re.compile(r"(?i)\s*((dự kiến )?chương trình( kỳ họp| làm việc|\s*$)|kỳ họp|địa điểm:)")
PARTICULARS = re.compile(r"(?i)\s*(\(|khóa |khoá |(thời gian|chủ tọa|chủ trì|thành phần|số) ?:)")


def read_programme(pasted: str, first_day: str) -> Reading:
    """Read pasted text, whether a table or plain lines, as sittings and items."""
    lines = list(filter(str.strip, pasted.splitlines()))
    is_table = any("\t" in split_marker(line)[1].strip() for line in lines)
    body = list(dropwhile(_is_heading, lines))
    # The import takes a line without number or hour for a heading, and leaves it out.
    if not is_table and not all(cells_of(line) or tells_time(line) for line in body):
        pasted = _as_table(body)
    decisions = with_first_day(Decisions(), first_day)
    sources = (open_source(pasted.encode()),)
    return read_sources(sources, decisions, frozenset({"session", "delegates"}))


def _is_heading(line: str) -> bool:
    """Return whether a line above the items belongs to the programme's letterhead or title."""
    is_name = line.isupper() and not (cells_of(line) or tells_time(line) or guess_item_kind(line))
    return is_name or bool(TITLE.match(line) or PARTICULARS.match(line))


def _as_table(lines: list[str]) -> str:
    """Make each line a row. Among numbered lines, one in lower case continues the line above."""
    rows, hour = [HEADINGS], ""
    is_list = any(split_marker(line)[0] for line in lines)
    for number, line in enumerate(lines, 1):
        marker, hours, title = cells_of(line) or ("", "", line.strip())
        if tells_time(line):
            rows.append(f"\t\t{' '.join(line.split())}")
        elif title:
            rows.append(f"{marker if is_list else number}\t{hours or hour}\t{title}")
        hour = "" if title else hours  # an hour on a line of its own belongs to the line below
    return "\n".join(rows)
