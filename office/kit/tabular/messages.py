"""Formats import problems for display."""

from hub.catalogue import text
from office.kit.tabular.problems import Problem
from office.kit.tabular.review import Question


def format_location(problem: Problem | Question, language: str) -> str:
    """Return a problem's location, or "" if it concerns the whole file."""
    where = {"sheet": problem.sheet, "row": problem.row, "column": problem.column}
    if problem.row and problem.column and problem.cell:
        return text(language, "office.import.at_cell", cell=problem.cell, **where)
    if problem.row and problem.column:
        return text(language, "office.import.at_field", **where)
    if problem.row:
        return text(language, "office.import.at_row", **where)
    if problem.column and problem.sheet:
        return text(language, "office.import.at_column", **where)
    return problem.sheet or problem.column


def format_problem(problem: Problem, language: str) -> str:
    defaults: dict[str, str | int] = {"sheet": problem.sheet, "cell": problem.cell, "value": ""}
    values = {**defaults, **problem.values}
    if kind := problem.values.get("kind"):
        values["kind"] = text(language, f"office.kind_{kind}")
    return text(language, problem.key, **values)


def format_severity(problem: Problem, language: str) -> str:
    return text(language, f"office.import.severity_{problem.severity}")
