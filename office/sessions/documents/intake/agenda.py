"""A session's agenda in the form needed to guess which item an uploaded file belongs to.

The web process stores the points, because the background worker has no live session.
"""

from sqlalchemy import Connection, Engine, select

from db.engine import write
from hub.meeting.kinds import ItemStage
from hub.meeting.state.meeting import Meeting
from office.sessions.documents.intake.guessing.items import Point
from office.sessions.documents.intake.tables import agendas


def points_of(meeting: Meeting) -> list[Point]:
    items = enumerate(map(meeting.items.__getitem__, meeting.agenda), 1)
    kept = ((number, item) for number, item in items if item.stage is not ItemStage.DROPPED)
    return [Point(item.id, number, item.title, item.kind) for number, item in kept]


def store_agenda(office: Engine, session: int, points: list[Point]) -> None:
    """Store the agenda for the worker, if it has changed."""
    with office.connect() as connection:
        if stored_agenda(connection, session) == points:
            return
    with write(office) as connection:
        connection.execute(agendas.delete().filter_by(session=session))
        connection.execute(agendas.insert().values(session=session, points=points))


def stored_agenda(connection: Connection, session: int) -> list[Point]:
    stored = connection.scalar(select(agendas.c.points).filter_by(session=session))
    return [Point(*point) for point in stored or ()]
