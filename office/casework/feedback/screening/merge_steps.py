"""The lines of a case's history that tell of the reports merged into it."""

from collections import defaultdict
from itertools import pairwise

from msgspec.structs import replace
from sqlalchemy import Connection, select

from office.casework.feedback.rules import Step, format_code
from office.casework.feedback.tables import CaseStep, FeedbackCase, cases, steps
from office.kit.database.records import fetch_all


def merge_steps(connection: Connection, case_id: int) -> list[CaseStep]:
    """Return the steps by which other reports came into a case and left it, with their codes."""
    is_related = (cases.c.same_as == case_id) | (cases.c.was_same_as == case_id)
    related = fetch_all(connection, FeedbackCase, select(cases).where(is_related))
    if not related:
        return []
    query = select(steps).where(
        steps.c.feedback.in_(select(cases.c.id).where(is_related)),
        steps.c.step.in_((Step.MERGED, Step.RESTORED)),
    )
    moves: defaultdict[int, list[CaseStep]] = defaultdict(list)
    for step in fetch_all(connection, CaseStep, query.order_by(steps.c.id)):
        moves[step.feedback].append(step)
    return [
        replace(step, step=f"other_{step.step}", text=format_code(report.code))
        for report in related
        for step in _concerning(case_id, report, moves[report.id])
    ]


def _concerning(case_id: int, report: FeedbackCase, moves: list[CaseStep]) -> list[CaseStep]:
    """Return those of a report's merges and restorations that are known to concern a case.

    A step names no main case, and a report knows only its present one and the last that it left.
    """
    found: list[CaseStep] = []
    if report.was_same_as == case_id:
        ended = [pair for pair in pairwise(moves) if pair[0].step == Step.MERGED]
        found += ended[-1] if ended and ended[-1][1].step == Step.RESTORED else ()
    if report.same_as == case_id:
        found += [step for step in moves[-1:] if step.step == Step.MERGED]
    return found
