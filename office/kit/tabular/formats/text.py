"""Parses CSV and pasted text, detecting the column separator.

A record is one line split into fields, or several lines if a quoted field spans them.
"""

import csv
import re
from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from office.kit.old_fonts.encodings import to_nfc
from office.kit.tabular.formats.book import Book, cell_of
from office.kit.tabular.words import normalize_text

_SPACES = " "
_PUNCTUATION = (";", ",")
# Where two fit equally well, the earlier is taken.
_SEPARATORS = ("\t", "|", *_PUNCTUATION, _SPACES)
_SAMPLE_LINES = 300
_TITLE_LINES = 12
_DECLARED = re.compile(r'"?sep=([^"\n])"?[,;\t]*\n', re.IGNORECASE)
_BETWEEN_GAPS = re.compile(r"\S+(?:[ \xa0]\S+)*")
_RULE = re.compile(r"(?=.*[-=]{3})[-=+|:\s]+|```\w*")
_MARK = r"(?:\d+(?:\.\d+)*[.)/]|[IVX]+[.)]|[a-zđ][.)]|[-+*•·–\uf000-\uf0ff])"
_LIST_LINE = re.compile(rf"\s*(?:{_MARK}\s|\d\d?[hg:]\d*\s*[:–\- ])[-–:\s\dhg]*[^\W\dhg]")
_FIRST_COLUMN = re.compile(r"s?tt|họ (?:và )?tên|thời gian|nội dung", re.IGNORECASE)
_AFTER_FIRST_HEADING = re.compile(
    rf'"?(?:{_FIRST_COLUMN.pattern})"?([:#~^!@$*\\\x1f])\S', re.IGNORECASE
)
_USUAL_HEADING = re.compile(
    r"(?:s?tt|so tt|ma|ho (?:va )?ten|ten|noi dung|y kien|kien nghi|trich yeu|ngay|linh vuc"
    r"|text|name|description|date)\b(?: [a-z]+){0,6}$"
)
_KEPT_AS_TEXT = re.compile(r'^="(.*)"$')


class _Record(NamedTuple):
    line: str
    fields: list[str]


def read_text(text: str, book: Book) -> None:
    """Read CSV or pasted text onto one sheet. Lines outside a table become paragraphs."""
    text = to_nfc(re.sub(r"\r+\n?", "\n", text))
    declared = _DECLARED.match(text)
    lines = text[declared.end() if declared else 0 :].split("\n")
    separator = declared[1] if declared else _separator(lines)
    sheet = book.add_sheet()
    in_table = bool(declared)
    records = list(_records(lines, separator))
    headings = _headings_at(records, separator)
    for number, record in enumerate(_aligned(records) if separator == _SPACES else records, 1):
        if _RULE.fullmatch(record.line):
            continue
        in_table = in_table or number - 1 == headings or _is_row(record, separator)
        if _is_prose(record, separator, in_table):
            whole = record.fields[0] if len(record.fields) == 1 else record.line
            sheet.put_prose(number, cell_of(whole.strip().replace("\t", " ")))
            continue
        for column, field in enumerate(record.fields):
            if field:
                sheet.put(number, column, cell_of(_KEPT_AS_TEXT.sub(r"\1", field.strip())))


def _is_prose(record: _Record, separator: str, in_table: bool) -> bool:
    if separator not in _PUNCTUATION:
        return len(record.fields) < 2
    # Above a table, a title may have commas of its own; a spreadsheet pads it with more.
    padded = len(record.fields) > 1 and not all(record.fields)
    return not (in_table or padded)


def _separator(lines: list[str]) -> str:
    """Return the separator that makes the most rows of one width; empty for plain lines."""
    sample = [line for line in lines if line.strip(" \t,;")][:_SAMPLE_LINES]
    unusual = [match[1] for line in sample if (match := _AFTER_FIRST_HEADING.match(line))]
    fits = {
        separator: _count_fitting_rows(sample, separator) for separator in (*_SEPARATORS, *unusual)
    }
    best = max(fits, key=fits.__getitem__)
    return best if fits[best] else ""


def _count_fitting_rows(lines: list[str], separator: str) -> int:
    records = list(_records(lines, separator))
    if (top := _headings_at(records, separator)) is not None:
        return sum(len(record.fields) == len(records[top].fields) for record in records[top:])
    first = next(
        (position for position, record in enumerate(records) if _is_row(record, separator)), None
    )
    if first is None:
        return 0
    widths = Counter(len(record.fields) for record in records[first:] if len(record.fields) > 1)
    if separator == "\t":  # unlike the others, it does not occur in sentences
        return widths.total()
    rows = sum(_is_row(record, separator) for record in records)
    alike = max(widths.values())
    # It is a table if it begins with a usual first heading, or most of its lines are rows.
    headed = _FIRST_COLUMN.fullmatch(records[first].fields[0].strip()) and widths.total() > 1
    plenty = rows >= min(2, len(records)) and 2 * widths.total() > len(records) - first
    return alike if headed or plenty else 0


def _headings_at(records: list[_Record], separator: str) -> int | None:
    """Return the position of the heading row in a table with a space after each comma, or None.

    Such a table looks like sentences, so only its headings reveal it.
    """
    for position, record in enumerate(records[:_TITLE_LINES] if separator in _PUNCTUATION else ()):
        if _is_row(record, separator):
            break
        names = [normalize_text(field) for field in record.fields]
        short = all(len(name.split()) < 14 and not name[:1].isdigit() for name in names)
        if names[1:] and short and ":" not in record.line and any(map(_USUAL_HEADING.match, names)):
            below = [row for row in records[position + 1 : _SAMPLE_LINES] if row.line.strip()]
            rows = (row for row in below if not _LIST_LINE.match(row.line))
            if 2 * sum(len(row.fields) == len(names) for row in rows) >= max(1, len(below)):
                return position
    return None


def _is_row(record: _Record, separator: str) -> bool:
    """Return whether a line is plainly one of a table, and not a sentence or an entry of a list."""
    filled = [field for field in record.fields if field.strip()]
    if len(filled) < 2 or (len(filled) == 2 and re.fullmatch(_MARK, filled[0].strip())):
        return False
    if separator in {"\t", "|"} or _FIRST_COLUMN.fullmatch(filled[0].strip()):
        return True
    if _LIST_LINE.match(filled[0]):
        return False
    return separator not in _PUNCTUATION or _is_tight(record.line, separator)


def _is_tight(line: str, separator: str) -> bool:
    """Return whether most of a line's separators have no space after them, as in a CSV file.

    People put a space after their commas, except in a number such as "1,5".
    """
    bare = re.sub(r'"[^"]*"', "x", line)
    tight = re.findall(rf"(?<!\d){separator}(?! )|{separator}(?![ \d])|;(?=\d)", bare)
    return len(tight) > bare.count(f"{separator} ")


def _records(lines: list[str], separator: str) -> Iterator[_Record]:
    """Split lines into records. A quoted field may span several lines."""
    if separator == "|":
        lines = _unframed(lines)
    position = failed_at = 0
    while position < len(lines):
        # A quotation that is open before the line where another has failed would fail there too.
        end = position + 1 if position < failed_at else len(lines)
        fields, line_count = _read_quoted(lines, range(position, end), separator)
        if fields is None:
            failed_at = max(failed_at, position + line_count - 1)
            fields, line_count = _split(lines[position], separator), 1
        yield _Record("\n".join(lines[position : position + line_count]), fields)
        position += line_count


def _read_quoted(lines: list[str], within: range, separator: str) -> tuple[list[str] | None, int]:
    """Return the fields of a well-quoted record, or else None, and how many lines were read.

    Each record is tried by itself, so that a stray quotation mark swallows no rows.
    """
    if '"' not in lines[within.start] or separator == _SPACES:
        return None, 1
    following = (lines[index] + "\n" for index in within)
    if separator:  # the csv module takes no space after a closing quotation mark
        gap = re.compile(f'(?<=[^"{re.escape(separator)}]") +(?={re.escape(separator)})')
        following = (gap.sub("", line) for line in following)
    reader = csv.reader(following, delimiter=separator or "\t", strict=True, skipinitialspace=True)
    try:
        fields = next(reader)
    except csv.Error:
        return None, reader.line_num
    return fields if separator else [" ".join(fields)], reader.line_num


def _unframed(lines: list[str]) -> list[str]:
    """Remove the left border of a table drawn with `|`."""
    if all(line.lstrip().startswith("|") for line in lines if "|" in line):
        return [line.lstrip().removeprefix("|") for line in lines]
    return lines


def _aligned(records: list[_Record]) -> Iterator[_Record]:
    """Pad short rows with empty cells if their fields align with those of the widest row."""
    columns = _starts(max(records, key=lambda record: len(record.fields)).line)
    for record in records:
        placed = dict(zip(_starts(record.line), record.fields, strict=True))
        if len(placed) > 1 and placed.keys() <= set(columns):
            yield _Record(record.line, [placed.get(start, "") for start in columns])
        else:
            yield record


def _starts(line: str) -> list[int]:
    return [field.start() for field in _BETWEEN_GAPS.finditer(line)]


def _split(line: str, separator: str) -> list[str]:
    if separator == _SPACES:
        return _BETWEEN_GAPS.findall(line)
    return line.split(separator) if separator else [line]
