"""Puts together what lists of people spread over cells: names, sex and year, groups."""

import re
from itertools import count

from office.kit.tabular.cells import as_date, as_flag, as_year
from office.kit.tabular.findings import choices, literal_choice
from office.kit.tabular.names import (
    is_capitalised,
    is_nobody,
    is_person,
    names_in,
    split_honorific,
    split_name,
)
from office.kit.tabular.records import part_of
from office.kit.tabular.rows import Cell, Row
from office.kit.tabular.words import COMMON, canonical_words, parse_numeral, search_words
from office.sessions.session.reading.headings import choose

_PARTS = ("family", "middle", "given")
_WITH_DAY = re.compile(r"\d+ ?[/.-] ?\d+ ?[/.-] ?\d+|\d+ tháng \d+", re.IGNORECASE)
_NUMBERED = (
    r"^(tổ|t|đơn vị|đvbc)? ?(đại biểu |đb |bầu cử |thảo luận )?(hđnd \w+ )?(số )?(\d+|[ivx]+)"
)
_GROUP_AND_POST = re.compile(r"([^(),;:–-]+?) ?[(,;–-] ?(tổ (?:trưởng|phó))\)?", re.I)
_GROUPS = re.compile(r"tổ (số )?\d+( ?([,;/&+]|và) ?(tổ (số )?)?\d{1,2})+", re.I)


def one_each(row: Row) -> list[Row]:
    """Return the row, followed by a row for each person if its cell names several.

    The original row is then marked as left out.
    """
    names = [] if row.why or row.wanted else names_in(row.lines("name"))
    parts = []
    for at, name in enumerate(names):
        lines = {value: row.lines(value) for value in row.fields if value not in row.rules.shared}
        cells = {
            value: Cell(cell_lines[at] if len(cell_lines) == len(names) else None)
            for value, cell_lines in lines.items()
        }
        parts.append(part_of(row, at + 1, cells | {"name": Cell(name)}))
        row.leave_out("split")
    return [row, *parts]


def complete_names(rows: list[Row]) -> None:
    both = [row for row in rows if row.has("name") and row.has("given")]
    # Beside whole names, a column of given names only serves to sort by.
    sorting = 2 * sum(
        entry.written("name").endswith(entry.written("given")) for entry in both
    ) > len(both)
    titled = 2 * sum(bool(split_honorific(row.key)[0]) for row in rows) > len(rows)
    for row in rows:
        if "name" not in row.corrected:
            _join(row, sorting=sorting)
            _strip(row, titled=titled)
        _split_group(row)
    for field in ("delegation_no", "district", "standing"):
        _carry(rows, field)
    _ask_unmarked([row for row in rows if not row.why and not is_nobody(row.key)])


def _append(row: Row, field: str, text: str) -> None:
    if text not in row.written(field) and field not in row.corrected:
        row.put(field, ", ".join(filter(None, ("\n".join(row.lines(field)), text))))


def _split_group(row: Row) -> None:
    for field in () if row.why else ("delegation_no", "delegation", "discussion_group"):
        cell = row.written(field)
        if _GROUPS.fullmatch(cell):
            offered = tuple(literal_choice(number, number) for number in re.findall(r"\d+", cell))
            row.put(field, row.ask_once(f"{row.id}.{field}", "group", field, offered))
        elif field != "discussion_group" and (match := _GROUP_AND_POST.fullmatch(cell)):
            row.put(field, match[1])
            if not row.fields[field].merged:
                _append(row, "role_vi", match[2])


def _ask_unmarked(rows: list[Row]) -> None:
    """Ask what an empty cell means where others are marked as having a vote."""
    empty = [row for row in rows if not row.has("votes") and not row.has("invited")]
    if empty and any(as_flag(row.value("votes"))[0] for row in rows):
        answer = empty[0].put_question(
            "unmarked", "votes", choices("people", "delegates"), count=len(empty)
        )
        for row in empty if answer == "people" else ():
            row.put("votes", COMMON.no[0])


def _join(row: Row, *, sorting: bool) -> None:
    """Join the columns of family, middle and given name into `name`.

    `sorting` says that the column of given names only repeats the end of the whole names.
    """
    if "given" not in row.fields or (sorting and row.has("name")):
        return
    if row.numbered and row.has("family") and not is_nobody(row.written("family")):
        row.needed("given")
    first = row.written("name") or row.written("family")
    row.put("name", " ".join(filter(None, (first, *map(row.written, _PARTS[1:])))))


def _strip(row: Row, *, titled: bool) -> None:
    """Remove honorifics, posts and remarks from `name`, and move them to their own fields.

    `titled` says that most names in the list begin with an honorific.
    """
    lines = row.lines("name")
    below = " ".join(lines[1:])
    whole = (" " if is_capitalised(below) and not search_words(COMMON.post, below) else ", ").join(
        lines
    )
    if is_nobody(whole):
        return
    name, rest = split_name(whole)
    if search_words(COMMON.post, rest) or len(rest.split()) > 1:
        _append(row, "note" if row.has("role_vi") else "role_vi", rest)
    elif rest.strip("*") and not choose("sexes", rest):
        name = whole  # `(A)` and `(1975)` tell namesakes apart
    # Ông is also a family name.
    while (parts := split_honorific(name))[0] and (
        titled or len(parts[0]) > 3 or is_person(parts[1])
    ):
        row.fill("sex", choose("sexes", parts[0]))
        name, titled = parts[1], False
    if name != row.written("name"):
        row.put("name", name)


def ask_cut_names(rows: list[Row]) -> None:
    """Ask whether a column of the names is missing if many begin or end with `Thị`.

    `Thị` is a middle name, so such names have probably lost their first or last part.
    """
    cut = [row for row in rows if search_words("thị$", row.key) and not row.key.isascii()]
    headless = [row for row in rows if search_words("^thị", row.key)]
    if len(odd := cut + headless) > max(1, len(rows) / 20):
        odd[0].put_question("cut_names", "name", choices("whole"), count=len(odd))


def _carry(rows: list[Row], field: str) -> None:
    """Copy a value that is written only beside a group's first member to the rows below."""
    people = [row for row in rows if not is_nobody(row.key) and not row.why]
    values = [row.written(field) for row in people if row.has(field)]
    if len(values) < 2 or len(set(values)) < len(values) or not people[0].has(field):
        return
    above: object = None
    for row in people:
        row.fill(field, above)
        above = row.value(field)


def complete_details(rows: list[Row]) -> None:
    """Fill in sex and date of birth. An unreadable one does not stop the import."""
    for row in rows:
        for field, sex in (("male", "Nam"), ("female", "Nữ")):
            if row.written(field).strip("-0"):
                row.fill("sex", sex)
                row.fill("birth_year", _year(row, field))
                row.fill("born", _full_date(row, field))
        row.fill("born", _full_date(row, "birth_year"))
        for field in ("male", "female", "birth_year"):
            written = row.written(field)
            if _WITH_DAY.search(written) and _year(row, field) and not _full_date(row, field):
                row.report("office.import.birthday_unread", field, value=written)
        if as_year(row.value("birth_year"))[1]:
            year = _year(row, "birth_year")
            if year is None:
                row.report(
                    "office.import.year_unread", "birth_year", value=row.written("birth_year")
                )
            row.put("birth_year", year)


def _full_date(row: Row, field: str) -> str | None:
    """Return an ISO day. A year of two digits is not guessed."""
    day = as_date(row.value(field))[0]
    return day.isoformat() if day and str(day.year) in row.written(field) else None


def _year(row: Row, field: str) -> int | None:
    if match := re.search(r"\b(19|20)\d\d\b", row.written(field)):
        return int(match[0])
    day = as_date(row.value(field))[0]
    return day.year if day else None


def number_groups(rows: list[Row]) -> None:
    for row in rows:
        row.fill("delegation_no", row.value("delegation"))
    for field in ("delegation_no", "discussion_group"):
        names = dict.fromkeys(filter(None, (canonical_words(row.written(field)) for row in rows)))
        stated = {
            value: parse_numeral(match.groups()[-1])
            for value in names
            if (match := search_words(_NUMBERED, value))
        }
        taken = set(stated.values())
        free = (number for number in count(1) if number not in taken)
        numbers = {name: stated[name] if name in stated else next(free) for name in names}
        for row in (entry for entry in rows if entry.has(field)):
            name = row.written(field)
            if (
                field == "delegation_no"
                and canonical_words(name)
                and not search_words(f"{_NUMBERED}$", name)
            ):
                row.fill("delegation", name)
            row.put(field, numbers.get(canonical_words(name)))
