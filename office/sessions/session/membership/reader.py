"""Read only the list of delegates from a session's files. This runs in a child process."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from office.kit.tabular.findings import Findings
from office.kit.tabular.problems import Problem
from office.kit.tabular.review import Decisions, Review
from office.sessions.session.importing.state import File, open_files
from office.sessions.session.membership.committee_questions import CommitteeQuestions
from office.sessions.session.reading import Reading, SessionPlan, Source, read_sources
from office.sessions.session.reading.headings import SCHEMA
from office.sessions.session.reading.mandates import DELEGATES, LISTS

_SESSION_FIELDS = ("seat", "room", "discussion_group")
_NOT_KEPT = (*_SESSION_FIELDS, "note", "body")


def read_list(
    files: tuple[File, ...],
    more: Sequence[tuple[str, bytes]],
    decisions: Decisions,
    bodies: Mapping[str, str] | None = None,
    council: str = "",
) -> tuple[tuple[File, ...], Reading]:
    """Open `more` files, and return all files with the delegates that are read from them.

    Problems that concern only the programme, guests or seats are dropped, since the council's
    register of delegates (the roster) stores none of these.
    """
    files, sources = open_files(files, more)
    reading = _read_delegates(sources, decisions)
    review = reading.review
    others = {row.id for row in review.rows if row.table not in LISTS}
    guests = {row.id for row in review.rows if row.table != DELEGATES} - others
    problems = (
        problem
        for problem in reading.problems
        if (problem.at not in others | guests and problem.field not in _SESSION_FIELDS)
        or "delegates" in f"{problem.key} {problem.field}"
    )
    review = replace(
        review,
        rows=tuple(row for row in review.rows if row.id not in others),
        questions=tuple(question for question in review.questions if question.at not in others),
    )
    findings = Findings(SCHEMA, decisions, [*problems, *_columns_not_kept(review)])
    committees = CommitteeQuestions(findings, bodies or {}, reading.plan.session.council or council)
    rows = [row for row in review.rows if row.table == DELEGATES and not row.why]
    for row in rows:
        committees.check_title(row)
    delegates = tuple(
        replace(delegate, seat="", room="", committee=committees.settle(rows, delegate.committee))
        for delegate in reading.plan.delegates
    )
    review = replace(review, questions=(*review.questions, *findings.questions.values()))
    plan = SessionPlan(
        session=reading.plan.session, groups=reading.plan.groups, delegates=delegates
    )
    return files, Reading(plan, tuple(findings.problems), review)


def _read_delegates(sources: tuple[Source, ...], decisions: Decisions) -> Reading:
    """Read the files without requiring a programme.

    If no table lists people, the longest is read as the list, to report the column that it lacks.
    """
    optional = frozenset({"agenda", "session"})
    reading = read_sources(sources, decisions, optional)
    tables = reading.review.tables
    if not tables or any(table.table in LISTS for table in tables):
        return reading
    longest = max(tables, key=lambda table: table.count)
    answers = {longest.id: DELEGATES} | decisions.answers
    as_list = read_sources(sources, replace(decisions, answers=answers), optional)
    # Unless the clerk says so, a programme's speakers are not the delegates.
    return reading if as_list.plan.delegates and not decisions.answers else as_list


def _columns_not_kept(review: Review) -> list[Problem]:
    headings = dict.fromkeys(
        column.heading or column.letter
        for table in review.tables
        for column in table.columns
        if table.table == DELEGATES and column.field in _NOT_KEPT and column.sample
    )
    note = Problem(key="office.import.not_in_roster", values={"columns": ", ".join(headings)})
    return [note] if headings else []
