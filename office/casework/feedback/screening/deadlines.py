"""When a report must have been screened. The portal tells its reporter the same time."""

from datetime import datetime

from sqlalchemy import Connection

from hub.clock import localtime
from office.casework.feedback import switches
from office.casework.feedback.screening.rules import screen_by
from office.council.deadlines.calculator import load_deadlines


def due_by(connection: Connection, received_at: int) -> datetime:
    """Return the time by which a report must be screened, counted in office hours."""
    hours = switches.read(connection).screening_hours
    return screen_by(localtime(received_at), hours, load_deadlines(connection).works)
