"""Sessions a council has held, by the hundred: made once by real commands, then copied."""

from sqlalchemy import text

from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.meeting import Session
from tests.hub.meeting.sentences import CHAIR, plan
from tests.hub.served import Hub

COPIED = text(
    "INSERT INTO event SELECT :copy, number, at, actor, command_id, name, body, salt, digest "
    "FROM event WHERE meeting = :first"
)
HELD = (
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, CloseSitting(sitting="B1")),
    (CHAIR, OpenSitting(sitting="B2")),
    (CHAIR, CloseSitting(sitting="B2")),
    (CHAIR, CloseSession()),
)


def hold(hub: Hub, sessions: int) -> None:
    """Let so many sessions be over before anything else; a journal's seals don't name it."""
    past = Session(
        name="Kỳ họp đã qua", council="HĐND tỉnh", starts="2019-07-08", ends="2019-07-10"
    )
    first = hub.prepare(plan(session=past), *HELD)
    with hub.engine.begin() as connection:
        copies = [{"first": first, "copy": first + more} for more in range(1, sessions)]
        if copies:
            connection.execute(COPIED, copies)
