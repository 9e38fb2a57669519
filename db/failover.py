"""Find the current primary among several PostgreSQL servers, and never return to an old one.

The connection string names a primary and its standby. Each promotion increments PostgreSQL's
timeline, which every copy inherits. A hub stores the latest timeline it has used in its data
folder, and refuses an old primary that comes back, even if that accepts writes.
"""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path
from threading import Lock
from typing import Any

import msgspec
import psycopg
from msgspec import Struct
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from db.postgres import CONNECT_SECONDS, abort_after
from hub import atomic
from hub.locks import folder_lock

type Connect = Callable[[str], psycopg.Connection[Any]]

FILE = "reign.json"  # in the data folder
DEFAULT_PORT = "5432"
TRIES = 2


class Timeline(Struct, frozen=True):
    """A primary's system identifier and timeline number.

    `alone` means that it had no synchronous standby when last checked.
    """

    system: int
    number: int
    alone: bool = False


class NoPrimary(psycopg.OperationalError):
    """No reachable server is the current primary. The message says why."""


class PrimaryFinder:
    """Connects to the primary among the servers of a connection string. Thread-safe."""

    def __init__(self, address: str, connect: Connect, state_file: Path | None = None) -> None:
        self._connect = connect
        self._state_file = state_file
        self.servers = split_servers(address)
        self._latest = _load_timeline(state_file) if self.several else None
        self._chosen: str | None = None
        self._lock = Lock()

    @property
    def several(self) -> bool:
        """Whether the connection string names more than one server."""
        return len(self.servers) > 1

    def connect(self) -> psycopg.Connection[Any]:
        """Connect to the current primary, or raise NoPrimary."""
        if not self.several:
            return self._connect(self.servers[0])
        for _ in range(TRIES - 1):
            with suppress(psycopg.OperationalError):
                return self._connect_to_primary()
        return self._connect_to_primary()

    def refresh(self) -> bool:
        """Probe all servers and select the primary. Return whether it changed."""
        with self._lock:
            before = self._chosen
            self._choose()
            return before is not None and self._chosen != before

    def invalidate(self) -> None:
        """Forget the selected server, so that the next connection probes all of them."""
        self._chosen = None

    def record_standby(self, *, alone: bool) -> None:
        """Store whether the primary runs without a standby, which a takeover must know."""
        with self._lock:
            if self._latest is not None and self._latest.alone != alone:
                self._latest = Timeline(self._latest.system, self._latest.number, alone)
                _save_timeline(self._state_file, self._latest)

    def _connect_to_primary(self) -> psycopg.Connection[Any]:
        with self._lock:
            server = self._chosen or self._choose()
        try:
            connection = self._connect(server)
            with ExitStack() as on_failure:
                on_failure.callback(connection.close)
                self._require_primary(_query_timeline(connection))
                on_failure.pop_all()
        except psycopg.Error:
            self.invalidate()
            raise
        return connection

    def _require_primary(self, timeline: Timeline | None) -> None:
        if timeline is None:
            raise NoPrimary("the server is a standby")
        self._accept(timeline)

    def _choose(self) -> str:
        with ThreadPoolExecutor(len(self.servers)) as pool:
            probes = zip(self.servers, pool.map(self._probe, self.servers), strict=True)
            primaries = {server: timeline for server, timeline in probes if timeline is not None}
        if not primaries:
            raise NoPrimary("none of its servers can be written to")
        server = max(primaries, key=lambda candidate: self._rank(primaries[candidate]))
        self._accept(primaries[server])
        self._chosen = server
        return server

    def _rank(self, timeline: Timeline) -> tuple[bool, int]:
        same_system = self._latest is None or timeline.system == self._latest.system
        return same_system, timeline.number

    def _probe(self, server: str) -> Timeline | None:
        with suppress(psycopg.Error), self._connect(server) as connection:
            return _query_timeline(connection)
        return None

    def _accept(self, timeline: Timeline) -> None:
        """Store a timeline, or raise NoPrimary if it is older or from another database."""
        latest = self._latest
        if latest is not None and timeline.system != latest.system:
            raise NoPrimary(f"this is another database than before; see {self._state_file}")
        if latest is not None and timeline.number < latest.number:
            raise NoPrimary(f"reign {timeline.number} is over, {latest.number} has begun")
        if timeline != latest:
            self._latest = timeline
            _save_timeline(self._state_file, timeline)


def split_servers(address: str) -> tuple[str, ...]:
    """Split a connection string into one per server."""
    params: dict[str, Any] = dict(conninfo_to_dict(address))
    params.pop("target_session_attrs", None)  # we find the writable server ourselves
    hosts = str(params.get("host", "")).split(",")
    ports = str(params.get("port", DEFAULT_PORT)).split(",")
    if len(hosts) == 1:
        return (address,)
    if len(ports) == 1:
        ports *= len(hosts)
    return tuple(
        make_conninfo(**params | {"host": host, "port": port})
        for host, port in zip(hosts, ports, strict=True)
    )


_TIMELINE_QUERY = """
    SELECT system_identifier, current_setting('synchronous_standby_names') = '',
    CASE WHEN pg_is_in_recovery() THEN NULL
    ELSE ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int END
    FROM pg_control_system()
"""


def _query_timeline(connection: psycopg.Connection[Any]) -> Timeline | None:
    """Return a server's timeline, or None if it is a standby."""
    with abort_after(connection, CONNECT_SECONDS):
        row = connection.execute(_TIMELINE_QUERY).fetchone()
        connection.rollback()
    if row is None or row[2] is None:
        return None
    return Timeline(row[0], row[2], row[1])


def _load_timeline(state_file: Path | None) -> Timeline | None:
    if state_file is None or not state_file.exists():
        return None
    return msgspec.json.decode(state_file.read_bytes(), type=Timeline)


def _save_timeline(state_file: Path | None, timeline: Timeline) -> None:
    """Store a timeline atomically, unless the file holds a later one.

    The live hub, the office and the worker share this file, and any of them may lag behind.
    """
    if state_file is None:
        return
    with folder_lock(state_file.parent):
        stored = _load_timeline(state_file)
        if (
            stored is not None
            and stored.system == timeline.system
            and stored.number > timeline.number
        ):
            return
        temporary = state_file.with_suffix(".new")
        atomic.write(state_file, msgspec.json.encode(timeline), temporary=temporary)
