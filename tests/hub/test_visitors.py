"""Whoever is inside stays inside until the doors say otherwise, and of nobody else."""

from pathlib import Path

from db.engine import write
from hub.app.socket_users import SocketUser, SocketUsers
from hub.auth import sessions
from hub.auth.service import ClientInfo, Door
from hub.auth.sessions import ActiveSessions
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR, SECRETARY
from tests.hub.served import Hub, a_hub


async def admitted(hub: Hub, visitors: SocketUsers, person: str) -> SocketUser:
    visit = ClientInfo(device=person, address="127.0.0.1")
    with write(hub.engine) as connection:
        entered = sessions.create_session(
            connection, hub.doors.settings, person, Door.DESK, visit, hub.clock.now()
        )
    visitor = await visitors.admit(entered.token)
    assert visitor is not None
    return visitor


class BusyDoor(SocketUsers):
    """Somebody comes in just while the doors are asked about the others."""

    newcomer: SocketUser
    told: list[str]

    def _read_active(self) -> ActiveSessions:
        answer = super()._read_active()
        self.register(self.newcomer, self.told.append)
        return answer


async def test_who_comes_while_the_doors_are_asked_is_not_shown_out(tmp_path: Path) -> None:
    with a_hub(tmp_path, ForkedHub) as hub:
        hub.prepare()
        visitors = BusyDoor(hub.doors, hub.clock)
        visitors.told = []
        visitors.register(await admitted(hub, visitors, CHAIR), visitors.told.append)
        visitors.newcomer = await admitted(hub, visitors, SECRETARY)
        await visitors.check()
        assert visitors.told == []
        assert visitors.newcomer.signed_in
        assert visitors.newcomer.latest
        visitors.close()
