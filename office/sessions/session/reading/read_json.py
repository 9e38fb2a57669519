"""Reads a session from a JSON file of the form `hdnd-session/1`."""

from collections.abc import Mapping

from office.kit.tabular.findings import Findings
from office.kit.tabular.formats import parse_json
from office.kit.tabular.problems import Problem, Unreadable
from office.kit.tabular.review import SKIP
from office.kit.tabular.rows import Cell, Row
from office.sessions.session.reading import headings
from office.sessions.session.reading.draft import TABLES, Tables

SCHEMA = "hdnd-session/1"
UNKNOWN_LIMIT = 20

# What a file may hold beside the tables, and beside the columns that an office fills in:
# where each figure comes from, and figures that the hall does not need.
_ASIDE = {"schema", "language", "legend", "sources", "note"}
_ALSO: dict[str, set[str]] = {
    "session": {"reports_total", "draft_resolutions_planned", "observers"}
    | {"hotline_voters", "hotline_issues"},
    "agenda": {"parent"},
    "delegates": {"role"},
}
_ALWAYS = {"prov", "note"}


def read_json(data: bytes, findings: Findings) -> Tables:
    """Return the file's rows; raise Unreadable if it is no such file at all."""
    document = _document(data)
    tables = Tables(findings)
    for name, value in document.items():
        if name in TABLES:
            tables.rows[name] = _rows(name, value, findings)
        elif name not in _ASIDE:
            findings.problems.append(Problem(key="office.import.sheet_unknown", sheet=_short(name)))
    for name in ("agenda", "delegates"):
        if name not in document:
            findings.problems.append(
                Problem(key="office.import.sheet_missing", sheet=name, field=name)
            )
    return tables


def _document(data: bytes) -> dict[str, object]:
    """Decode the file, and raise Unreadable unless it is a JSON object of the right schema."""
    try:
        document: object = parse_json(data)
    except (ValueError, RecursionError) as broken:
        raise Unreadable("office.import.file_not_json") from broken
    schema = document.get("schema") if isinstance(document, dict) else None
    if not isinstance(document, dict) or schema != SCHEMA:
        text = schema if isinstance(schema, str) else ""
        raise Unreadable("office.import.file_other_schema", schema=SCHEMA, found=_short(text))
    return document


def _short(text: str) -> str:
    return text[:60]


def _rows(table: str, value: object, findings: Findings) -> list[Row]:
    records = [value] if table == "session" else value
    if not isinstance(records, list):
        findings.problems.append(Problem(key="office.import.not_a_table", sheet=table))
        return []
    headings.SCHEMA.tables[table].check_length(len(records))
    rows: list[Row] = []
    unknown: dict[str, int] = {}
    first = 0 if table == "session" else 1
    for number, record in enumerate(records, first):
        if isinstance(record, dict):
            rows.append(_row(table, number, record, findings))
            for name in record.keys() - _allowed_keys(table):
                unknown.setdefault(name, number)
        else:
            findings.problems.append(
                Problem(key="office.import.not_a_record", sheet=table, row=number)
            )
    for name, number in sorted(unknown.items())[:UNKNOWN_LIMIT]:
        key = "office.import.column_unknown"
        findings.problems.append(Problem(key=key, sheet=table, row=number, column=_short(name)))
    return [row for row in rows if not row.why]


def _allowed_keys(table: str) -> set[str]:
    return headings.SCHEMA.tables[table].columns.keys() | _ALSO.get(table, set()) | _ALWAYS


def _row(table: str, number: int, record: Mapping[str, object], findings: Findings) -> Row:
    """Return a JSON record as a row, without its unknown keys and its provenance (`prov`).

    It is marked as left out if the clerk has chosen to skip it.
    """
    fields = {
        name: Cell(_flat(value), heading=name)
        for name, value in record.items()
        if name in _allowed_keys(table) and name != "prov"
    }
    row = Row(f"{table}.{number}" if number else table, table, table, number, fields, findings)
    row.why = "by_hand" if row.answer == SKIP else ""
    row.report_untidy()
    return row


def _flat(value: object) -> object:
    """Return a list of numbers as it would stand in a cell: `1, 2, 3`."""
    if isinstance(value, list) and all(type(part) in {int, str} for part in value):
        return ", ".join(str(part) for part in value)
    return value
