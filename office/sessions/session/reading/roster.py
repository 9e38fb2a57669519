"""Sorts the rows of an imported list of people into delegates, guests and rows to leave out."""

import re
from dataclasses import dataclass, replace
from itertools import pairwise

from office.kit.tabular.blocks import Block
from office.kit.tabular.findings import choices
from office.kit.tabular.names import is_nobody, is_person
from office.kit.tabular.review import KEEP, SKIP
from office.kit.tabular.rows import Row
from office.kit.tabular.words import (
    first_matching_key,
    normalize_text,
    search_words,
    split_marker,
    unbracketed,
)
from office.sessions.session.reading.headings import WORDINGS
from office.sessions.session.reading.mandates import DELEGATES, LISTS, PEOPLE, ask_remarks, is_guest
from office.sessions.session.reading.roster_cells import (
    ask_cut_names,
    complete_details,
    complete_names,
    number_groups,
    one_each,
)
from office.sessions.session.reading.totals import is_counted

_TELLING = ("id", "birth_year", "born", "delegation_no", "district", "seat", "sex")


@dataclass(frozen=True)
class Section:
    """What the last heading says of the rows below it.

    `table` is DELEGATES, PEOPLE (guests and staff) or SKIP, and `last` is the latest person's row.
    `signed` and `summed` say that a signature or a total has been passed.
    """

    table: str
    group: str = ""
    last: Row | None = None
    signed: bool = False
    summed: bool = False


def read_roster(blocks: list[Block]) -> None:
    ended: dict[tuple[str, str], Section] = {}
    several = sum(block.table == DELEGATES for block in blocks) > 1
    for block in blocks:
        block.rows = [part for row in block.rows for part in one_each(row)]
        complete_names(block.rows)
        # Column names that are repeated on a new page don't end the guests' section.
        place = block.row_id(0), block.table
        section = ended.get(place)
        if section is None or (section.signed and _is_titled(block)):
            section = Section(block.table, _group_of(block, several=several))
        ended[place] = _read_list(block, section)
        kept = [row for row in block.rows if not row.why]
        complete_details(kept)
        # `Hoà` is a word in Unicode and `Hồ` in VNI; only as a family name is it suspect.
        for row in (
            entry for entry in kept if block.sheet.grid.recoded and not is_person(entry.key)
        ):
            row.report("office.import.name_recoded", "name", value=row.key)
    rows = [row for block in blocks for row in block.rows if row.table == DELEGATES and not row.why]
    number_groups(rows)
    _ask_twice(rows)
    ask_cut_names(rows)


def _group_of(block: Block, *, several: bool) -> str:
    named = (
        re.search(r"\bTổ (đại biểu|số|\d).*", value, re.I) for value in reversed(block.caption[-3:])
    )
    lines = [
        *(match[0] for match in named if match and several),
        *block.caption[-1:],
        block.sheet.name,
    ]
    lines = [split_marker(line)[1] for line in lines]
    sheet_group = (
        block.sheet.name if several and " " in block.sheet.name and _is_place(lines[-1]) else ""
    )
    return next(
        (_group(line) for line in lines if search_words(WORDINGS.sections["group"], line)),
        sheet_group,
    )


def _is_titled(block: Block) -> bool:
    return any(
        first_matching_key(WORDINGS.sections, value) in ("members", "group")
        for value in block.caption[-3:]
    )


def _group(heading: str) -> str:
    """Return a group's name from its heading, without "danh sách" and the number of members."""
    counted = r"^danh sách (đại biểu )?|[\s:,(–-]*(gồm |có )?\d+ (đại biểu|đb|người|vị)\)?\.?$"
    return re.sub(counted, "", heading, flags=re.I).strip(": ")


def _read_list(block: Block, section: Section) -> Section:
    """Classify one block's rows, starting in `section`. Return the section in which it ends."""
    people = [row for row in block.rows if not row.why and is_person(row.key)]
    numbered = 2 * sum(row.numbered for row in people) > len(people)
    detailed = len(people) > 1 and all(len(row.texts) > 1 for row in people[:-1])
    units, rich = _numbered_units(block.rows), numbered or detailed
    for row in block.rows:
        if row.why == "signature":
            section = replace(section, signed=True)
        elif row.why == "total":
            section = replace(section, summed=True)
        if row in units:
            row.leave_out("heading")
            section = Section(section.table, row.key)
        elif row.why in ("", "by_hand", "hidden") and _is_heading(row, section, rich):
            row.leave_out("heading")
            section = _under(row, section, block)
        elif row.why in ("", "by_hand"):
            section = _after_break(row, section)
            _place(row, section)
            if row.table == DELEGATES:
                odd = _is_odd(row, block, numbered=numbered, detailed=detailed)
                _ask_mandate(row, block, odd=odd)
    return section


def _numbered_units(rows: list[Row]) -> set[Row]:
    """Return the rows numbered like `2` that a `2.1` follows.

    They are headings even if they look like names, since a place may be named after a person.
    """
    above = (
        row
        for row, below in pairwise(rows)
        if below.written("order") == f"{row.written('order')}.1"
    )
    return {
        row for row in above if len(row.texts) == 1 and not row.wanted and not is_nobody(row.key)
    }


def _is_heading(row: Row, section: Section, rich: bool) -> bool:
    """Return whether a row is a heading. `rich` says that people's rows have numbers or details."""
    words = [text for text in row.texts if not re.fullmatch(r"\(?\d+( \D{2,9})?\)?", text)]
    if (row.wanted and row.key) or not row.texts:
        return False
    if not row.key:
        return not row.numbered or len(words) < 2
    if len(words) > 1 and not is_nobody(row.key):
        return False
    if re.fullmatch(r"([IVX]+|[A-H])[.)/]?", row.written("order")):
        return True
    if row.texts[-1].endswith(":"):
        return True
    if row.numbered:
        return section.table == DELEGATES and len(words) < 2 and _names_section(row.key)
    return is_nobody(row.key) or (
        not is_person(row.key) and (rich or row.across) and _is_title(row)
    )


def _names_section(text: str) -> bool:
    return is_nobody(text) and first_matching_key(WORDINGS.sections, text) is not None


def _is_title(row: Row) -> bool:
    return len(row.texts) == 1 and (row.across or row.key != row.key.title())


def _under(row: Row, section: Section, block: Block) -> Section:
    """Return the section that a heading begins.

    After guests, only a heading that plainly names delegates returns to them.
    """
    heading = split_marker(row.key if row.key and len(row.texts) > 1 else row.texts[0])[1]
    if _continues(row, section):
        return section
    kind = first_matching_key(WORDINGS.sections, heading)
    if kind in ("guests", "former"):
        return Section(PEOPLE if kind == "guests" else SKIP)
    at = block.rows.index(row)
    first = all(entry.why or entry.table != DELEGATES for entry in block.rows[:at])
    grouping = kind == "group" or (kind is None and (first or section.group) and _is_place(heading))
    # A unit that was asked about stood among the groups: the answer holds for it alone.
    resumes = grouping and search_words(WORDINGS.vague, section.group)
    if section.table != DELEGATES and not resumes:
        named = kind == "members" or search_words("^(tổ (đại biểu|số|\\d+)|đơn vị bầu cử)", heading)
        back = named and block.table != PEOPLE
        if not back or (not first and _ask_section(row, DELEGATES) != DELEGATES):
            return Section(section.table)
    if kind in ("members", "bodies"):
        return Section(DELEGATES)
    if grouping:
        return Section(_of_group(row, heading, section), _group(heading))
    if all(entry.why or is_nobody(entry.key) for entry in block.rows[at + 1 :]):
        return replace(section, signed=True)
    return Section(_ask_section(row, PEOPLE if kind == "outsiders" else DELEGATES))


def _of_group(row: Row, heading: str, above: Section) -> str:
    if _is_other_unit(heading, above.group):
        return _ask_section(row, PEOPLE)
    return _ask_section(row, DELEGATES) if above.group and above.table != DELEGATES else DELEGATES


def _is_other_unit(heading: str, before: str) -> bool:
    """Return whether a heading names some other unit than a delegate group.

    `Tổ Phong Hải` names a place, and `Tổ kỹ thuật` doesn't. For a heading in capitals, the group
    above decides.
    """
    vague = search_words(WORDINGS.vague, heading)
    name = " ".join(_group(heading).split()[len(vague[0].split()) :]) if vague else ""
    common = any(value.islower() for value in unbracketed(name).split()[:2])
    unlike = name.isupper() and before and not search_words(WORDINGS.vague, before)
    return bool(common or unlike or search_words(WORDINGS.sections["outsiders"], name))


def _is_place(heading: str) -> bool:
    words = re.findall(r"\w+", unbracketed(heading))
    return len(words) < 5 and all(word[0].isupper() for word in words) and not is_nobody(heading)


def _continues(row: Row, section: Section) -> bool:
    """Add a row that only continues a post to the person above. Return whether it did."""
    above = section.last
    if above is None or row.key or row.across or row.has("order") or not row.has("role_vi"):
        return False
    post = "role_vi" if above.table == DELEGATES else "title"
    if post not in above.corrected:
        above.put(post, "\n".join([*above.lines(post), row.written("role_vi")]))
    row.why = "continued"
    return True


def _ask_section(row: Row, likely: str) -> str:
    return row.put_question("section", "", choices(likely, *LISTS, SKIP))


def _after_break(row: Row, section: Section) -> Section:
    """Return the section for a person's row.

    If the list has ended, or counts from 1 again without a heading, ask who follows.
    """
    last = section.last
    again = last and re.fullmatch(r"0*1[.)]?", row.written("order"))
    same = last and all(
        row.written(value) in ("", last.written(value)) for value in ("delegation_no", "district")
    )
    ended = section.signed or ((again or section.summed) and same)
    if section.table == DELEGATES and ended and not row.wanted:
        section = Section(row.put_question("second_list", "name", choices(PEOPLE, *LISTS, SKIP)))
    return replace(section, last=row, summed=False)


def _place(row: Row, section: Section) -> None:
    table = PEOPLE if section.table == DELEGATES and is_guest(row) else section.table
    table = row.answer if row.answer in LISTS else table
    if table == SKIP:
        row.leave_out("section")
    elif table == DELEGATES:
        row.table = DELEGATES
        row.fill("role_vi", row.value("title"))
        row.fill("delegation_no", section.group)
    else:
        row.table = PEOPLE
        row.fill("title", row.value("role_vi"))
        row.fill("role", WORDINGS.duties["invitee"][0])


def _is_odd(row: Row, block: Block, *, numbered: bool, detailed: bool) -> bool:
    """Return whether a row looks unlike the list's people, as a name under a signature does.

    `numbered` says that most people's rows have a number, and `detailed` that they have several
    cells.
    """
    bare = all(map(is_person, row.texts)) and not row.has("note")
    last = all(entry.why for entry in block.rows[block.rows.index(row) + 1 :])
    serves = search_words(WORDINGS.staff, row.written("role_vi"))
    apart = numbered and bool(
        serves or not is_person(row.key) or not block.sheet.texts(row.number - 1)
    )
    return (
        not row.numbered
        and row.id == row.whole_id
        and (apart or (bare and (numbered or (detailed and last))))
    )


def _ask_mandate(row: Row, block: Block, *, odd: bool) -> None:
    answer = ask_remarks(row)
    if answer == PEOPLE:
        _place(row, Section(PEOPLE))
    elif answer is None and row.key and (odd or is_nobody(row.key)):
        counted = not is_nobody(row.key) and is_counted(row, block)
        row.doubt("nobody", DELEGATES if counted else SKIP, SKIP, *LISTS)


def _ask_twice(rows: list[Row]) -> None:
    """Ask about namesakes whom nothing tells apart, since one person must not have two votes."""
    earlier: dict[str, list[Row]] = {}
    for row in filter(lambda entry: entry.key, rows):
        namesakes = earlier.setdefault(row.key.casefold(), [])
        if twin := next(
            (namesake for namesake in namesakes[:20] if not _differ(row, namesake)), None
        ):
            row.doubt("twice", SKIP, KEEP, sheet=twin.sheet, row=twin.number)
            for field in (*_TELLING, "delegation") if row.why else ():
                twin.fill(field, row.value(field))
        namesakes.append(row)


def _differ(first: Row, other: Row) -> bool:
    both = (value for value in _TELLING if first.has(value) and other.has(value))
    return any(
        normalize_text(first.written(value)) != normalize_text(other.written(value))
        for value in both
    )
