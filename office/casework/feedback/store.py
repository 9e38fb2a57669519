"""Loads and changes cases and their steps, answers, photos and reporters."""

from datetime import date, timedelta
from math import cos, radians
from typing import TypedDict, Unpack

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Select, func, select

from hub.clock import localtime
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.rules import (
    METRES_A_DEGREE,
    OPEN,
    UNCOUNTED,
    State,
    Step,
    code_in,
    metres,
)
from office.casework.feedback.tables import (
    CaseAnswer,
    CasePhoto,
    CaseStep,
    FeedbackCase,
    Reporter,
    cases,
    reporters,
    steps,
)
from office.council.maps.shapes import Point
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first, get_or_404
from office.kit.derived_columns import derived_values

PATH = "/office/feedback"  # for the centre
WORK = "/office/cases"  # for the body that answers
COUNTED = cases.c.state.not_in(UNCOUNTED)
IS_OPEN = cases.c.state.in_(OPEN)
NEAR_METRES, NEAR_DAYS, MOST_NEAR = 150, timedelta(days=30), 200


def overdue(today: date) -> ColumnElement[bool]:
    return IS_OPEN & (cases.c.due < func.coalesce(cases.c.stopped_on, today))


def get_case(connection: Connection, id: int) -> FeedbackCase:
    """Return a case, or raise NotFound. The caller checks the user's rights."""
    return get_or_404(connection, FeedbackCase, id)


def get_answer(connection: Connection, id: int) -> CaseAnswer:
    return get_or_404(connection, CaseAnswer, id)


def get_photo(connection: Connection, id: int) -> CasePhoto:
    return get_or_404(connection, CasePhoto, id)


def get_reporter(connection: Connection, id: int) -> Reporter:
    return get_or_404(connection, Reporter, id)


def list_steps(connection: Connection, case_id: int) -> list[CaseStep]:
    query = select(steps).filter_by(feedback=case_id).order_by(steps.c.id)
    history, lead = [], ""
    for step in fetch_all(connection, CaseStep, query):
        # Earlier releases stored the naming of an official as a transfer to the same body.
        is_naming = step.step == Step.PASSED_ON and step.body == lead and not step.text
        history.append(replace(step, step=Step.NAMED) if is_naming else step)
        lead = step.body or lead
    return history


def list_reporters(
    connection: Connection, case_id: int, limit: int | None = None
) -> list[Reporter]:
    """Return a case's reporters in the order in which they came."""
    query = select(reporters).filter_by(feedback=case_id).order_by(reporters.c.id)
    return fetch_all(connection, Reporter, query.limit(limit))


def find_by_code(connection: Connection, raw_value: str) -> FeedbackCase | None:
    """Return the case with a look-up code as somebody typed it, or None."""
    return fetch_first(connection, FeedbackCase, select(cases).filter_by(code=code_in(raw_value)))


def main_case(connection: Connection, case: FeedbackCase) -> FeedbackCase:
    """Follow a duplicate to the case that is handled."""
    seen = set()
    while case.same_as and case.id not in seen:
        seen.add(case.id)
        case = get_case(connection, case.same_as)
    return case


def with_merged(case_id: int) -> Select[int]:
    """Select the ids of a case and of all that were merged into it, at any depth."""
    family = select(cases.c.id).filter_by(id=case_id).cte(recursive=True)
    family = family.union(select(cases.c.id).where(cases.c.same_as == family.c.id))
    return select(family.c.id)


def list_merged(connection: Connection, case_id: int) -> list[FeedbackCase]:
    """Return the cases that are merged into a case, at any depth, oldest first."""
    query = select(cases).where(cases.c.id.in_(with_merged(case_id)), cases.c.id != case_id)
    query = query.filter_by(state=State.DUPLICATE).order_by(cases.c.id)
    return fetch_all(connection, FeedbackCase, query)


def list_directly_merged(connection: Connection, case_id: int) -> list[FeedbackCase]:
    """Return the cases that were merged into this very case, oldest first."""
    query = select(cases).filter_by(same_as=case_id).order_by(cases.c.id)
    merged = fetch_all(connection, FeedbackCase, query)
    return [case for case in merged if case.state == State.DUPLICATE]


def list_nearby(
    connection: Connection, at: Point, today: date, *which: ColumnElement[bool]
) -> list[tuple[int, FeedbackCase]]:
    """Return recent cases around a point with their distances in metres, the nearest first."""
    north = NEAR_METRES / METRES_A_DEGREE
    east = north / max(cos(radians(at[0])), 0.01)
    query = select(cases).where(COUNTED, cases.c.received_on >= today - NEAR_DAYS, *which)
    query = query.where(cases.c.lat.between(at[0] - north, at[0] + north))
    query = query.where(cases.c.lon.between(at[1] - east, at[1] + east)).limit(MOST_NEAR)
    nearby = []
    for case in fetch_all(connection, FeedbackCase, query):
        assert case.position  # the query selects by position
        distance = round(metres(at, case.position))
        if distance <= NEAR_METRES:
            nearby.append((distance, case))
    return sorted(nearby, key=lambda entry: entry[0])


class CaseColumns(TypedDict, total=False):
    """The columns that may change after a case is received."""

    kind: str
    title: str
    text: str
    public: bool
    commune: int | None
    place: str
    village: str
    lat: float | None
    lon: float | None
    public_place: bool | None
    people: int
    received_at: int
    received_on: date
    state: str
    reason: str
    remark: str
    same_as: int | None
    urgent: bool
    body: str
    unit: int | None
    person: str
    first_due: date
    due: date
    asked_due: date | None
    stopped_on: date | None
    done_on: date | None
    published_on: date | None
    extended: bool
    proven: bool
    verdict: str
    rating: int | None
    reopened_on: date | None
    last_step: str
    moved_on: date
    own_urgent: bool | None
    own_first_due: date | None
    own_due: date | None
    was_same_as: int | None


def amend(tx: Change, case_id: int, /, **values: Unpack[CaseColumns]) -> None:
    """Update a case's columns and the columns derived from them.

    A lead body that loses the case also loses its links to it.
    """
    before = get_case(tx.connection, case_id).as_dict()
    after = {**before, **values}
    tx.update(cases, case_id, **values, **derived_values(cases, after))
    reassigned = (after["body"], after["unit"]) != (before["body"], before["unit"])
    if reassigned or values.get("state") in UNCOUNTED:
        LINKS.revoke_all(tx.connection, LINKS.subject == case_id, tx.now)


def take_step(
    tx: Change,
    case_id: int,
    step: Step,
    text: str = "",
    day: date | None = None,
    /,
    **values: Unpack[CaseColumns],
) -> FeedbackCase:
    """Update a case, add the step to its history, and return the updated case."""
    values["last_step"], values["moved_on"] = step, today_of(tx)
    amend(tx, case_id, **values)
    case = get_case(tx.connection, case_id)
    payload = {"actor": tx.by.actor, "body": case.body, "text": text, "day": day}
    tx.insert(steps, feedback=case_id, at=tx.now, step=step, **payload)
    return case


def add_step(tx: Change, case_id: int, step: Step) -> None:
    """Add a step to a case's history without changing the case or its `last_step`."""
    payload = {"actor": tx.by.actor, "body": "", "text": ""}
    tx.insert(steps, feedback=case_id, at=tx.now, step=step, **payload)


def has_step(connection: Connection, case_id: int, step: Step) -> bool:
    return bool(
        connection.scalar(select(steps.c.id).filter_by(feedback=case_id, step=step).limit(1))
    )


def today_of(tx: Change) -> date:
    return localtime(tx.now).date()
