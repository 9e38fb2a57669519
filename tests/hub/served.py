"""A real hub for tests: its own process, its own data folder, ordinary clients over sockets."""

import os
import signal
import socket
import ssl
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Protocol
from urllib.error import HTTPError

from sqlalchemy.exc import InternalError, OperationalError

from db.engine import LIVE_FILE, live_engine, write
from db.migrate import upgrade
from hub import settings
from hub.app.operations import SubmitCommand, create_session, enrol
from hub.auth import sessions
from hub.auth.certificates import authority_file
from hub.auth.keys import load_key
from hub.auth.service import AuthService, ClientInfo, Door
from hub.clock import Clock
from hub.meeting.base import HUB_ACTOR, Command, CommandContext
from hub.meeting.sitting.session import Plan, PlanSession
from hub.meeting.state.meeting import Meeting
from nghitruong.app import portal_lease
from nghitruong.demo.screen import SocketScreen
from tests.hub.meeting.sentences import ADMIN, plan
from tests.support.compiled import sharing_statements
from tests.support.migrated import lay_out
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

type Told = Command | Callable[[Meeting], Command]

Launch = Callable[[list[str], dict[str, str]], "Process"]

START_SECONDS = PATIENCE
STOP_SECONDS = 5.0
TRIES = 3
DOORS = {"tablet": Door.SEAT, "desk": Door.DESK, "hall": Door.WALL}


class PatientScreen(SocketScreen):
    """A screen that waits as long as a busy machine may take."""

    answer_seconds = PATIENCE

    async def until(
        self, true: Callable[[dict[str, Any]], bool], seconds: float = PATIENCE
    ) -> None:
        await super().until(true, seconds)


@contextmanager
def closed_port() -> Iterator[int]:
    """Give a port of our own on which nobody answers, and nobody else can listen meanwhile."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        port: int = held.getsockname()[1]
        yield port


def at(device: str, door: Door) -> ClientInfo:
    """Return where somebody signs in from."""
    return ClientInfo(device=f"{device}-{door}", address="127.0.0.1")


def in_peace[Done](deed: Callable[[], Done]) -> Done:
    """Do something in one transaction; anew where a busy machine held us up while we held its lock.

    PostgreSQL takes the lock from whoever is idle with it for a second; of why, nothing need be
    left to read where a wire lies between, only that the line is cut.
    """
    for _ in range(TRIES):
        with suppress(InternalError, OperationalError):
            return deed()
    return deed()


class Process(Protocol):
    """A process, as far as a test needs it."""

    @property
    def pid(self) -> int: ...
    def poll(self) -> int | None: ...
    def wait(self, timeout: float | None = None) -> int: ...
    def send_signal(self, number: int, /) -> None: ...
    def terminate(self) -> None: ...
    def kill(self) -> None: ...


def by_command(arguments: list[str], environment: dict[str, str]) -> Process:
    """Start the command as its user does."""
    command = [sys.executable, "-m", "nghitruong", *arguments]
    return subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL)


class Hub:
    """A hub that can be started, killed and started again on the same data."""

    def __init__(self, data: Path, launch: Launch | None = None, **environment: str) -> None:
        self.data = data
        self.launch = launch or by_command
        self.port = free_port()
        plain = {"NGHITRUONG_TLS": "false", "NGHITRUONG_LANGUAGE": "en", "NGHITRUONG_MEDIA": "off"}
        self.environment = plain | {"NGHITRUONG_PORTAL": "off"} | environment
        scheme = "http" if self.environment["NGHITRUONG_TLS"] == "false" else "https"
        self.url = f"{scheme}://127.0.0.1:{self.port}"
        self.clock = Clock()
        if not (database := environment.get("DATABASE_URL", "")):
            lay_out(data / LIVE_FILE)
        self.engine = live_engine(data, database)
        if not database:
            sharing_statements(self.engine)
        upgrade(self.engine)
        chosen = settings.load(data, self.environment, host="127.0.0.1", port=self.port)
        self.doors = AuthService(self.engine, load_key(chosen.keys_dir, environment), chosen)
        self.process: Process | None = None

    def prepare(self, planned: Plan | None = None, *script: tuple[str, Told]) -> int:
        """Write a session and what has happened in it before the hub starts.

        A command that names what another one made is given as a function of the meeting.
        """

        def tell(send: SubmitCommand) -> None:
            meeting = Meeting()
            for who, told in ((HUB_ACTOR, PlanSession(plan=planned or plan())), *script):
                command = told if isinstance(told, Command) else told(meeting)
                meeting = send(CommandContext(who, self.clock.now()), command)

        made = in_peace(lambda: create_session(self.engine, tell))
        in_peace(lambda: enrol(self.doors, made.meeting, self.clock.now()))
        return made.number

    def start(self) -> Hub:
        """Start the process and wait until it answers."""
        arguments = ["serve", "--data", str(self.data), "--host", "127.0.0.1"]
        arguments += ["--port", str(self.port)]
        self.process = self.launch(arguments, os.environ | self.environment)
        deadline = time.monotonic() + START_SECONDS
        while not self._answers():
            if self.process.poll() is not None or time.monotonic() > deadline:
                raise RuntimeError("the hub did not start")
            time.sleep(0.02)
        return self

    def kill(self) -> None:
        """Kill the process as a power cut would: no handler runs."""
        assert self.process is not None
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    def stop(self) -> int:
        """Ask the process to stop, and return its status."""
        assert self.process is not None
        self.process.terminate()
        return self.process.wait(PATIENCE)

    def cookies(self, person: str, door: Door = Door.SEAT, device: str = "") -> dict[str, str]:
        """Sign somebody in and return the browser's cookie."""
        return self.all_cookies((person,), door, device)[0]

    def all_cookies(
        self, people: Iterable[str], door: Door = Door.SEAT, device: str = ""
    ) -> list[dict[str, str]]:
        """Sign many people in at once and return their browsers' cookies."""
        settings, now, coming = self.doors.settings, self.clock.now(), tuple(people)

        def enter() -> list[dict[str, str]]:
            with write(self.engine) as connection:
                entered = [
                    sessions.create_session(
                        connection, settings, one, door, at(device or one, door), now
                    )
                    for one in coming
                ]
            return [{f"nt-{door}": came.token} for came in entered]

        return in_peace(enter)

    def screen(self, person: str, kind: str = "tablet", **more: str) -> SocketScreen:
        """Return a screen for somebody: a delegate's tablet, the desk, or a hall display."""
        cookies = self.cookies(person, DOORS[kind], more.pop("device", ""))
        return self.screen_with(cookies, kind, **more)

    def screen_with(self, cookies: dict[str, str], kind: str, **more: str) -> SocketScreen:
        """Return a screen that comes with cookies it already has."""
        return self.screen_of(PatientScreen, cookies, kind, **more)

    def screen_of[Sort: SocketScreen](
        self, sort: type[Sort], cookies: dict[str, str], kind: str, **more: str
    ) -> Sort:
        """Return a screen of a test's own sort."""
        query = "&".join(f"{key}={value}" for key, value in {"screen": kind, **more}.items())
        return sort(f"ws://127.0.0.1:{self.port}/live?{query}", cookies, self.url)

    def close(self) -> None:
        """Stop whatever still runs; stopped in good order, it writes what was measured of it."""
        if self.process is not None and self.process.poll() is None:
            self.process.terminate()
            with suppress(subprocess.TimeoutExpired):
                self.process.wait(STOP_SECONDS)
            self.process.kill()
            self.process.wait()
        portal_lease.dismiss(self.data)
        self.engine.dispose()

    def trust(self) -> ssl.SSLContext | None:
        """Over HTTPS only what the hub's own authority vouches for is the hub."""
        if not self.url.startswith("https"):
            return None
        return ssl.create_default_context(cafile=authority_file(self.data / "keys"))

    def _answers(self) -> bool:
        """Pages answer a moment after the socket, and so does `/readyz`, whatever it says."""
        try:
            asked = f"{self.url}/readyz"
            with urllib.request.urlopen(asked, timeout=2, context=self.trust()) as answer:
                return bool(answer.status == 200)
        except HTTPError as answer:
            answer.close()
            return answer.code == 503
        except OSError:
            return False


@contextmanager
def a_hub(data: Path, launch: Launch | None = None, **environment: str) -> Iterator[Hub]:
    """Give a hub that is stopped at the end, whatever happens."""
    hub = Hub(data, launch, **environment)
    try:
        yield hub
    finally:
        hub.close()


__all__ = ["ADMIN", "Hub", "a_hub"]
