"""The demonstration's council as a real one, served by `nghitruong serve` on this machine alone."""

import os
import random
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from msgspec.structs import replace

from db.engine import write
from hub import settings
from hub.app.operations import SubmitCommand, create_session, enrol
from hub.auth import pairing, sessions
from hub.auth.service import ClientInfo, Door
from hub.catalogue import text
from hub.meeting.base import HALL, HUB_ACTOR, SECOND, Command, CommandContext
from hub.meeting.sitting.session import Plan, PlanSession
from hub.meeting.state.host_state import BodyKind
from hub.meeting.state.meeting import Meeting
from hub.web.users import cookie_name
from nghitruong.app.application import Application
from nghitruong.demo.office import install_demo_hooks
from nghitruong.demo.office.meetings import demo_meeting, read_meeting
from nghitruong.demo.office.registry import add_demo_data
from nghitruong.demo.questioning import Questioning
from nghitruong.demo.story import demonstration_plan
from office.papers.exchange.simulator.bodies import DEMO_COUNCIL
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

type Tell = Callable[[SubmitCommand, int], object]

CHAIR, SECRETARY, CLERK, OTHER_CLERK, TECHNICIAN = "HG001", "HG006", "VP01", "VP02", "KT01"
ADMINISTRATOR = "QT01"
PORTS = range(21_170, 21_180)
NOT_INHERITED = ("NGHITRUONG_", "DATABASE_URL", "REDIS_URL")  # they may name a real record
DAY = 24 * 3600 * SECOND


def plan() -> Plan:
    """Return the made-up session without the mark that a reader's screens do not have."""
    made = demonstration_plan()
    unrecorded = replace(made.settings, record_sittings=False)  # the hall here has no sound feed
    return replace(made, mark=None, settings=unrecorded)


def prepared(send: SubmitCommand, now: int) -> tuple[Callable[[str, Command], Meeting], Meeting]:
    """Tell what the office did days before; return the way to tell more, and the session."""

    def do(who: str, command: Command, _seconds: float = 0) -> Meeting:
        return send(CommandContext(who, now - 3 * DAY), command)

    planned = plan()
    meeting = do(HUB_ACTOR, PlanSession(plan=planned))
    Questioning(do, CHAIR, CLERK, SECRETARY).prepare(planned.items)
    return do, meeting


class Council:
    """A data folder with one session; `meeting` is what that was before the hub started."""

    def __init__(self, data: Path, tell: Tell, axis: str = "") -> None:
        port = _free_port()
        self.url = f"http://127.0.0.1:{port}"
        chosen = {"host": "127.0.0.1", "port": port, "media_port": port, "language": "vi"}
        chosen |= {"tls": "false", "totp_required": "false", "media_hosts": "127.0.0.1"}
        chosen |= {"log_level": "error", "hub_name": "hoi-truong"}
        chosen |= {"portal_port": free_port()}
        if axis:
            chosen |= {"exchange_url": axis, "exchange_organ_id": DEMO_COUNCIL.id}
        self.portal = f"http://127.0.0.1:{chosen['portal_port']}"
        own = {f"NGHITRUONG_{key.upper()}": str(one) for key, one in chosen.items()}
        plain = {key: one for key, one in os.environ.items() if not key.startswith(NOT_INHERITED)}
        self.data, self.environment = data, plain | own
        self.house = Application(settings.load(data, self.environment))
        doors, now = self.house.doors, self.house.clock.now()
        made = create_session(self.house.engine, lambda send: tell(send, now))
        self.meeting, self.path = made.meeting, f"/office/sessions/{made.number}"
        enrol(doors, made.meeting, now)
        self.house.load()
        install_demo_hooks()
        add_demo_data(self.house.site)
        self.number = made.number
        self.held_meeting = demo_meeting(self.house.site, BodyKind.STANDING)
        self.planned_meeting = demo_meeting(self.house.site, BodyKind.COMMITTEE, held=False)
        self.wall = pairing.make_display(doors, text("vi", "demo.display"), HALL, now).id

    def read(self, number: int) -> Meeting:
        """Return a meeting as it is now."""
        return read_meeting(self.house.site, number)

    def command(self, *words: str) -> list[str]:
        """Return a command of the product for this data folder."""
        return [sys.executable, "-m", "nghitruong", *words, "--data", str(self.data)]

    def back_up(self) -> None:
        """Take a backup, as a technician would have: the screens warn until there is one."""
        folder = self.data.with_name("backups")
        folder.mkdir()
        command = self.command("backup", str(folder))
        subprocess.run(command, env=self.environment, check=True, stdout=subprocess.DEVNULL)

    def cookies(self, who: str, door: Door, device: str = "") -> dict[str, str]:
        """Sign somebody in on a device of their own."""
        house, visit = self.house, ClientInfo(device=f"{who}-{door}-{device}", address="127.0.0.1")
        with write(house.engine) as connection:
            came = sessions.create_session(
                connection, house.settings, who, door, visit, house.clock.now()
            )
        return {cookie_name(house.site, door): came.token}


def _free_port() -> int:
    for port in random.sample(PORTS, len(PORTS)):
        with socket.socket() as trying, suppress(OSError):
            trying.bind(("127.0.0.1", port))
            return port
    raise RuntimeError(f"no port is free from {PORTS[0]} to {PORTS[-1]}")


@contextmanager
def served(data: Path, tell: Tell, axis: str = "") -> Iterator[Council]:
    """Give the council once its hub answers; the hub ends with the block."""
    with serving(Council(data, tell, axis)) as council:
        yield council


@contextmanager
def serving(council: Council) -> Iterator[Council]:
    """Start the hub of a council that the caller has prepared."""
    council.house.close()  # or the hub would find the record held; signing in needs no hold
    command = council.command("serve")
    with subprocess.Popen(command, env=council.environment, stdout=subprocess.PIPE) as hub:
        try:
            if not hub.stdout or not hub.stdout.readline():  # it prints its address when it answers
                raise RuntimeError("the hub did not start")
            yield council
        finally:
            hub.terminate()
            with suppress(subprocess.TimeoutExpired):
                hub.wait(PATIENCE)
            hub.kill()
            for engine in (council.house.engine, council.house.record.office):
                engine.dispose()  # signing in has connected again
