"""The simulation's sign-ins beside those of visitors."""

from contextlib import closing

import pytest

from db.engine import write
from hub.auth import sessions
from hub.auth.service import Door
from hub.settings import Settings
from nghitruong.cli.demo import open_demonstration
from nghitruong.demo.links import simulation_orders
from tests.hub.served import at

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120), pytest.mark.no_cover]


def test_visitors_keep_their_seats_when_the_simulation_starts_again(tmp_path):
    settings = Settings(data_dir=tmp_path / "data", tls=False, media="off")
    with closing(open_demonstration(settings)) as app:
        meeting, now = app.current().processor.meeting, app.clock.now()
        simulation_orders(app, meeting)
        taken = {"HG001": Door.DESK, meeting.committee.members[0]: Door.SEAT}
        with write(app.engine) as connection:
            for person, door in taken.items():
                sessions.create_session(connection, settings, person, door, at(person, door), now)
        superseded = set()
        for actor in simulation_orders(app, meeting).actors:
            [token] = actor.cookies.values()
            if not sessions.is_latest(app.doors, sessions.find(app.doors, token, now).id, now):
                superseded.add(actor.person)
    assert superseded == set(taken)
