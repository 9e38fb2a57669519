"""Rounds a case's position for the public, and searches by that rounded position.

The position may be the reporter's home, so it is exact only if a clerk has confirmed that it is a
public place.
"""

from datetime import date
from math import cos, radians

import sqlalchemy as sa
from sqlalchemy import ColumnElement, Connection

from office.casework.feedback.rules import METRES_A_DEGREE, metres
from office.casework.feedback.store import COUNTED, MOST_NEAR, NEAR_DAYS
from office.casework.feedback.tables import FeedbackCase, cases
from office.council.maps.shapes import Point
from office.kit.database.records import fetch_all

# A fixed grid of about 550 m. Random offsets would average out over one person's reports.
CELLS_A_DEGREE = 200


def public_position(case: FeedbackCase) -> Point | None:
    """Return the position that the public sees. It is exact only for a confirmed public place."""
    if case.position is None:
        return None
    lat, lon = case.position
    return (lat, lon) if case.public_place else (_rounded(lat), _rounded(lon))


def public_near(
    connection: Connection, at: Point, today: date, *which: ColumnElement[bool], within: int
) -> list[tuple[int, FeedbackCase]]:
    """Return recent public cases that may lie within so many metres, the nearest first.

    Choice, order and distance use the public position only, or a few searches would find the house.
    """
    north = _public_column(cases.c.lat) - at[0]
    east = (_public_column(cases.c.lon) - at[1]) * cos(radians(at[0]))
    squared, reach = north * north + east * east, within / METRES_A_DEGREE + 2 / CELLS_A_DEGREE
    recent = cases.c.received_on >= today - NEAR_DAYS
    query = sa.select(cases).where(cases.c.public, COUNTED, recent, squared <= reach**2, *which)
    query = query.order_by(squared, cases.c.id.desc()).limit(MOST_NEAR)
    nearby = []
    for case in fetch_all(connection, FeedbackCase, query):
        if not (point := public_position(case)):
            continue
        closest_possible = point if case.public_place else _nearest_in_cell(point, at)
        if metres(at, closest_possible) <= within:
            nearby.append((round(metres(at, point)), case))
    return nearby


def _rounded(degrees: float) -> float:
    return round(degrees * CELLS_A_DEGREE) / CELLS_A_DEGREE


def _public_column(column: ColumnElement[float]) -> ColumnElement[float]:
    """Return a coordinate in SQL, rounded as `public_position` rounds it."""
    rounded = sa.func.round(column * CELLS_A_DEGREE, type_=sa.Double) / float(CELLS_A_DEGREE)
    return sa.case((cases.c.public_place, column), else_=rounded)


def _nearest_in_cell(centre: Point, to: Point) -> Point:
    """Return the point of the grid cell around `centre` that is closest to `to`."""
    half = 0.5 / CELLS_A_DEGREE
    lat, lon = (min(max(to[axis], centre[axis] - half), centre[axis] + half) for axis in (0, 1))
    return lat, lon
