"""Reads a session from sheets and documents as an office writes them."""

import re
from collections.abc import Iterable

from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import as_date
from office.kit.tabular.date_columns import resolve_date_order
from office.kit.tabular.findings import Findings
from office.kit.tabular.grid import Grid
from office.kit.tabular.problems import Problem
from office.kit.tabular.reader import read_tables
from office.kit.tabular.records import read_labelled_record
from office.kit.tabular.rows import Row
from office.sessions.session.reading.draft import Tables
from office.sessions.session.reading.headings import SCHEMA
from office.sessions.session.reading.hours import in_order, share_minutes
from office.sessions.session.reading.mandates import LISTS
from office.sessions.session.reading.outline import parents, read_outline
from office.sessions.session.reading.roster import read_roster
from office.sessions.session.reading.timetable import Timetable, ask_swapped
from office.sessions.session.reading.titles import parse_titles
from office.sessions.session.reading.totals import check_totals


def read_sheets(grids: Iterable[Grid], findings: Findings) -> Tables:
    blocks = read_tables(grids, findings)
    programme = [block for block in blocks if block.table == "agenda"]
    read_roster([block for block in blocks if block.table in LISTS])
    read_outline(programme)
    tables = Tables(findings, rows={block.table: [] for block in blocks}, parents={})
    for row in (row for block in blocks for row in block.rows):
        _take(row, tables)
    tables.rows["session"] = [_session(blocks, programme, findings)]
    bounded = all(map(tables.of("session")[0].has, ("start", "end")))
    resolve_date_order(blocks, ["date"], bounded=bounded)
    if programme:
        _schedule(programme, tables)
    check_totals(blocks)
    for table in ("agenda", "delegates"):
        if table not in tables.rows:
            name = SCHEMA.tables[table].names[0]
            missing = Problem(key="office.import.sheet_missing", sheet=name, field=table)
            findings.problems.append(missing)
    return tables


def _take(row: Row, tables: Tables) -> None:
    if row.table not in ("agenda", *LISTS):
        filled = set(filter(row.has, row.fields)) - {"order"}
        if row.across or (len(filled) < 2 and row.rules.missing(filled)):
            row.leave_out("heading")
    if not row.why:
        row.report_untidy()
        row.report_formulas()
        tables.rows.setdefault(row.table, []).append(row)


def _session(blocks: list[Block], programme: list[Block], findings: Findings) -> Row:
    """Return the session's own record, with what only the title lines say."""
    sheet = next((block.sheet for block in blocks if block.table == "session"), None)
    fields = read_labelled_record(sheet, "session", findings) if sheet else {}
    row = Row("session", "session", sheet.name if sheet else "", 0, fields, findings)
    lines = [line for block in programme for line in block.caption]
    others = [line for block in blocks for line in (*block.caption, block.sheet.name)]
    from_titles = parse_titles(lines, findings.covers + others)
    added = [field for field in from_titles if not row.has(field)]
    for field in added:
        row.put(field, from_titles[field])
    if added:
        row.report("office.import.from_title", columns=", ".join(map(row.heading, added)))
    return row


def _schedule(programme: list[Block], tables: Tables) -> None:
    session, items = tables.of("session")[0], tables.of("agenda")
    first, last = (as_date(session.value(end))[0] for end in ("start", "end"))
    ask_swapped(items, first, last)
    titles = programme[0].caption or tables.findings.covers
    years = re.findall(r"(?:năm |/)(20\d\d)", " ".join(titles), re.I)
    year = first.year if first else int(max(years, default=0))
    timetable = Timetable(first, year, listed=bool(tables.of("sittings")))
    for block in programme:
        timetable.read(block)
    if items and not timetable.listed and not items[0].has("date"):
        items[0].report("office.import.no_day", "date")
    for end in ("start", "end") if first == last else ():
        # One day in a title may be the opening's, or one sheet's: the sittings know better.
        if (
            end in session.fields
            and not session.fields[end].address
            and end not in session.corrected
        ):
            session.put(end, None)
    tables.rows["agenda"] = items = in_order(items)
    tables.parents = parents(items)
    share_minutes(items, tables.parents)
    _note_sections(programme, tables.parents)


def _note_sections(programme: list[Block], above: dict[Row, Row]) -> None:
    """Store in each item the heading or parent above it.

    Under `Biểu quyết`, for example, a resolution's title is a vote.
    """
    heading = ""
    for row in (row for block in programme for row in block.rows):
        if row.why in ("heading", "day"):
            heading = " ".join(row.texts)
        row.put("under", above[row].key if row in above else heading)
