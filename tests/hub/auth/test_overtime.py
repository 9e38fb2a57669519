"""A sign-in that runs out during a vote keeps its screen until the vote is over."""

from types import SimpleNamespace

import pytest

from hub.app.socket_users import SocketUsers
from hub.auth import sessions
from tests.hub.auth.hall import HA, THE_HUB

HOUR = 3600


@pytest.mark.parametrize("ending", ["vote closes", "an hour passes", "revoked"])
async def test_a_tablet_outlasts_its_sign_in_only_for_the_vote(hall, ending):
    new, told, vote = hall.enter(HA, hall.pin_of(HA), "tablet"), [], SimpleNamespace(is_open=False)
    users = SocketUsers(hall.doors, SimpleNamespace(now=lambda: hall.now), lambda: vote.is_open)
    tablet = await users.admit(new.token)
    users.register(tablet, told.append)
    hall.later(hall.doors.settings.seat_session_hours * HOUR - 10)
    await users.check()
    vote.is_open = True
    hall.later(60)
    await users.check()
    assert (told, tablet.signed_in, tablet.latest) == ([], True, True)

    if ending == "vote closes":
        vote.is_open = False
    elif ending == "an hour passes":
        hall.later(HOUR)
    else:
        sessions.revoke(hall.doors, new.session.id, THE_HUB, hall.now)
    await users.check()
    users.close()
    assert told == ["revoked"]
