"""Reads a session from uploaded files and checks it, before anything is stored.

Where a file is unclear, the reader assumes the likely answer and adds a question for the clerk to
the `Review`, which the import's preview shows. `Decisions` are the clerk's answers and corrections.

A block is one table of a file. Of a row, `key` is its name or title, `why` the reason why it is
left out, `wanted` says that the clerk keeps it, and `across` that one text spans several columns.
"""

from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from office.kit.tabular.findings import Findings
from office.kit.tabular.formats import is_json, open_file
from office.kit.tabular.grid import Grid
from office.kit.tabular.problems import Problem, Severity, Unreadable
from office.kit.tabular.review import Decisions, Review
from office.sessions.session.reading.build import draft_of
from office.sessions.session.reading.headings import SCHEMA
from office.sessions.session.reading.plan import SessionPlan
from office.sessions.session.reading.read_json import read_json
from office.sessions.session.reading.read_sheets import read_sheets
from office.sessions.session.reading.rules import check

if TYPE_CHECKING:
    from office.sessions.session.reading.draft import Tables

__all__ = (
    "Problem",
    "Reading",
    "SessionPlan",
    "Severity",
    "Source",
    "open_source",
    "read_session",
    "read_sources",
    "with_first_day",
)

_LACKS = {
    "office.import.no_items": "agenda",
    "office.import.no_delegates": "delegates",
    "office.import.session_unnamed": "session",
}
_GRAVITY = {Severity.ERROR: 0, Severity.WARNING: 1, Severity.NOTE: 2}


class Reading(Struct, frozen=True):
    plan: SessionPlan
    problems: tuple[Problem, ...]
    review: Review = Review()

    @property
    def acceptable(self) -> bool:
        return all(problem.severity is not Severity.ERROR for problem in self.problems)


class Source(Struct, frozen=True):
    name: str
    grids: tuple[Grid, ...] = ()
    json: bytes = b""
    problem: Problem | None = None


def open_source(data: bytes, name: str = "") -> Source:
    """Open a file as JSON or as sheets. An unreadable file is returned with its problem."""
    try:
        return Source(name, json=data) if is_json(data) else Source(name, open_file(data, name))
    except Unreadable as unreadable:
        return Source(name, problem=replace(unreadable.problem, sheet=name))


def read_session(data: bytes) -> Reading:
    return read_sources((open_source(data),), Decisions())


def read_sources(
    sources: tuple[Source, ...], decisions: Decisions, supplied: frozenset[str] = frozenset()
) -> Reading:
    """Read a session from opened files. Mistakes are returned as problems, never raised.

    The tables named in `supplied` come from elsewhere and may be absent.
    """
    if unread := tuple(source.problem for source in sources if source.problem):
        return Reading(SessionPlan(), unread)
    findings = Findings(SCHEMA, decisions)
    try:
        tables = _tables(sources, findings)
        _check_lengths(tables)
    except Unreadable as unreadable:
        return Reading(SessionPlan(), (unreadable.problem,), Review(tables=tuple(findings.tables)))
    draft = draft_of(tables)
    check(draft)
    problems = [problem for problem in findings.problems if _lacking(problem) not in supplied]
    problems.sort(key=lambda problem: _GRAVITY[problem.severity])
    return Reading(draft.plan(), tuple(problems), findings.review())


def with_first_day(decisions: Decisions, day: str) -> Decisions:
    """Supply the session's first day (ISO), for a programme that names none."""
    session = {"start": day} | decisions.cells.get("session", {})
    return replace(decisions, cells=decisions.cells | {"session": session})


def _tables(sources: tuple[Source, ...], findings: Findings) -> Tables:
    if not any(source.json for source in sources):
        return read_sheets((grid for source in sources for grid in source.grids), findings)
    if len(sources) > 1:
        raise Unreadable("office.import.json_alone")
    return read_json(sources[0].json, findings)


def _check_lengths(tables: Tables) -> None:
    for key, rows in tables.rows.items():
        SCHEMA.tables[key].check_length(len(rows))


def _lacking(problem: Problem) -> str | None:
    missing = problem.key == "office.import.sheet_missing"
    return problem.field if missing else _LACKS.get(problem.key)
