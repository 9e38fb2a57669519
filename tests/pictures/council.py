"""The demonstration's council as a real one, served by `nghitruong serve` on this machine alone."""

from __future__ import annotations

import os
import random
import socket
import subprocess
import sys
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING

from msgspec.structs import replace

from db.engine import write
from hub import settings
from hub.app.house import House
from hub.app.making import enrol, new_session
from hub.auth import pairing, sessions
from hub.auth.doors import Door, Visit
from hub.catalogue import text
from hub.demo.questioning import Questioning
from hub.demo.story import demonstration_plan
from hub.meeting.base import HALL, HUB_ACTOR, SECOND, Asked
from hub.meeting.sitting.session import PlanSession
from hub.web.visit import cookie_name
from office.kit.registry import slices
from tests.pace import PATIENCE

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path

    from hub.app.making import Ask
    from hub.meeting.base import Command
    from hub.meeting.sitting.session import Plan
    from hub.meeting.state.meeting import Meeting

    Tell = Callable[[Ask, int], object]

CHAIR, SECRETARY, CLERK, OTHER_CLERK, TECHNICIAN = "HG001", "HG006", "VP01", "VP02", "KT01"
PORTS = range(21_170, 21_180)
NOT_INHERITED = ("NGHITRUONG_", "DATABASE_URL", "REDIS_URL")  # they may name a real record
DAY = 24 * 3600 * SECOND


def plan() -> Plan:
    """Return the made-up session without the mark that a reader's screens do not have."""
    made = demonstration_plan()
    unrecorded = replace(made.settings, record_sittings=False)  # the hall here has no sound feed
    return replace(made, mark=None, settings=unrecorded)


def prepared(ask: Ask, now: int) -> tuple[Callable[[str, Command], Meeting], Meeting]:
    """Tell what the office did days before; return the way to tell more, and the session."""

    def do(who: str, command: Command, _seconds: float = 0) -> Meeting:
        return ask(Asked(who, now - 3 * DAY), command)

    planned = plan()
    meeting = do(HUB_ACTOR, PlanSession(plan=planned))
    Questioning(do, CHAIR, CLERK, SECRETARY).prepare(planned.items)
    return do, meeting


class Council:
    """A data folder with one session; `meeting` is what that was before the hub started."""

    def __init__(self, data: Path, tell: Tell) -> None:
        port = _free_port()
        self.url = f"http://127.0.0.1:{port}"
        chosen = {"host": "127.0.0.1", "port": port, "media_port": port, "language": "vi"}
        chosen |= {"tls": "false", "totp_required": "false", "media_hosts": "127.0.0.1"}
        chosen |= {"log_level": "error", "hub_name": "hoi-truong"}
        own = {f"NGHITRUONG_{key.upper()}": str(one) for key, one in chosen.items()}
        plain = {key: one for key, one in os.environ.items() if not key.startswith(NOT_INHERITED)}
        self.data, self.environment = data, plain | own
        self.house = House(settings.load(data, self.environment))
        doors, now = self.house.doors, self.house.clock.now()
        made = new_session(self.house.engine, lambda ask: tell(ask, now))
        self.meeting, self.path = made.meeting, f"/office/sessions/{made.number}"
        enrol(doors, made.meeting, now)
        self.house.load()
        for one in slices():
            if one.demo:
                one.demo(self.house.site)
        self.wall = pairing.make_display(doors, text("vi", "demo.display"), HALL, now).id

    def command(self, *words: str) -> list[str]:
        """Return a command of the product for this data folder."""
        return [sys.executable, "-m", "hub", *words, "--data", str(self.data)]

    def back_up(self) -> None:
        """Take a backup, as a technician would have: the screens warn until there is one."""
        folder = self.data.with_name("backups")
        folder.mkdir()
        command = self.command("backup", str(folder))
        subprocess.run(command, env=self.environment, check=True, stdout=subprocess.DEVNULL)

    def cookies(self, who: str, door: Door, device: str = "") -> dict[str, str]:
        """Sign somebody in on a device of their own."""
        house, visit = self.house, Visit(device=f"{who}-{door}-{device}", address="127.0.0.1")
        with write(house.engine) as connection:
            came = sessions.begin(connection, house.settings, who, door, visit, house.clock.now())
        return {cookie_name(house.site, door): came.token}


def _free_port() -> int:
    for port in random.sample(PORTS, len(PORTS)):
        with socket.socket() as trying, suppress(OSError):
            trying.bind(("127.0.0.1", port))
            return port
    raise RuntimeError(f"no port is free from {PORTS[0]} to {PORTS[-1]}")


@contextmanager
def served(data: Path, tell: Tell) -> Iterator[Council]:
    """Give the council once its hub answers; the hub ends with the block."""
    council = Council(data, tell)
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
