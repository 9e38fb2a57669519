"""What the simulator keeps on disk: bodies and deliveries in SQLite, packages by their digest.

A delivery is one package for one recipient, and an organ is a body's identifier.
"""

import secrets
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import IO

import msgspec
from msgspec import Struct

from hub.clock import localtime, machine_time
from office.kit.files.store import FolderStore
from office.papers.exchange.edxml.faults import LIMIT
from office.papers.exchange.edxml.messages import Document, Message, Purpose
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.ends.axis_shapes import Delivery
from office.papers.exchange.ends.packages import chunks_of, digest_of
from office.papers.exchange.ends.port import LISTED, Agency, Away, Kind, Rejected
from office.papers.exchange.simulator.bodies import DEMO_COUNCIL, PLAYED
from office.papers.exchange.simulator.directory import is_generated

FILE, PACKAGES = "axis.db", "packages"
LOCK_SECONDS, MOST_WAITING = 20, 10_000
SCHEMA = """
BEGIN IMMEDIATE;
CREATE TABLE IF NOT EXISTS agencies (code TEXT PRIMARY KEY, entry BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS deliveries (
    id TEXT, sender TEXT, recipient TEXT, kind TEXT, status TEXT, digest TEXT,
    PRIMARY KEY (recipient, id));
CREATE TABLE IF NOT EXISTS replies (number INTEGER PRIMARY KEY, document TEXT UNIQUE);
CREATE TABLE IF NOT EXISTS packages (
    id TEXT PRIMARY KEY, at TEXT, title TEXT, notation TEXT, identity TEXT);
"""
COPY_ID = "printf('%.16s%08x', id, deliveries.rowid)"
COPIES = f"""
SELECT {COPY_ID}, id, sender, recipient, kind, status,
    ifnull(at, ''), ifnull(title, ''), ifnull(notation, '')
FROM deliveries LEFT JOIN packages USING (id)
"""
DELIVERIES = "SELECT id, sender, recipient, kind, status FROM deliveries"
WAITING = "recipient = ? AND status IN ('initial', 'processing')"


def kind_of(message: Message) -> Kind:
    return "edoc" if isinstance(message, Document) else "status"


def _identity(message: Message) -> str | None:
    """Return what a package shares with its repeats, or None if it may be repeated."""
    parties = f"{message.sender.id} {sorted(message.recipients)}"
    if isinstance(message, Document):
        return f"{parties} {message.id}" if message.business.purpose is Purpose.NEW else None
    if message.code is StatusCode.IN_PROCESS:
        return None
    return f"{parties} {message.about.id} {message.code}"


class Copy(Struct, frozen=True):
    """One recipient's copy of a package. On a real axis it has an id of its own."""

    id: str
    sent_id: str
    sender: str
    recipient: str
    kind: str
    status: str
    at: str
    title: str
    notation: str


class State:
    def __init__(self, folder: Path, connection: sqlite3.Connection, generated: int) -> None:
        self.folder = folder
        self.generated = generated  # how many bodies are listed beside the stored ones
        self._run = connection.execute

    def agency(self, code: str) -> Agency | None:
        row = self._run("SELECT entry FROM agencies WHERE code = ?", (code,)).fetchone()
        return msgspec.json.decode(row[0], type=Agency) if row else None

    def agencies(self) -> list[Agency]:
        rows = self._run("SELECT entry FROM agencies ORDER BY code")
        return [msgspec.json.decode(entry, type=Agency) for (entry,) in rows]

    def register(self, agency: Agency) -> None:
        self._run("REPLACE INTO agencies VALUES (?, ?)", (agency.code, msgspec.json.encode(agency)))

    def join(self, code: str, name: str = "") -> None:
        """Register a body at its first call, and learn its name from its first package."""
        agency = self.agency(code)
        if agency is None or (name and not agency.name):
            self.register(msgspec.structs.replace(agency or Agency(code=code), name=name))

    def unregister(self, code: str) -> None:
        self._run("DELETE FROM agencies WHERE code = ?", (code,))

    def deliver(self, message: Message, package: IO[bytes]) -> str:
        stored = [code for code in message.recipients if not is_generated(code, self.generated)]
        if unknown := [code for code in stored if self.agency(code) is None]:
            raise Rejected("simulator.unknown", organs=", ".join(sorted(unknown)))
        key = secrets.token_hex(12)
        digest = digest_of(chunks_of(package), LIMIT)
        self._describe(key, message)
        for recipient in message.recipients:
            counted = self._run(f"SELECT count(*) FROM deliveries WHERE {WAITING}", (recipient,))
            if counted.fetchone()[0] >= MOST_WAITING:
                raise Away("simulator.full")
            status = "done" if any(organ.id == recipient for organ in PLAYED) else "initial"
            row = (key, message.sender.id, recipient, kind_of(message), status, digest)
            self._run("INSERT INTO deliveries VALUES (?, ?, ?, ?, ?, ?)", row)
        package.seek(0)
        FolderStore(self.folder).put(f"{PACKAGES}/{digest}", package)
        return key

    def _describe(self, key: str, message: Message) -> None:
        at = f"{localtime(machine_time()):%d/%m/%Y %H:%M:%S}"
        title = message.subject if isinstance(message, Document) else message.description
        notation = message.code if isinstance(message, Document) else message.about.code
        row = (key, at, title, notation, _identity(message))
        self._run("INSERT INTO packages VALUES (?, ?, ?, ?, ?)", row)

    def is_repeat(self, message: Message) -> bool:
        """Return whether the same new document or status was delivered before."""
        query = "SELECT 1 FROM packages WHERE identity = ?"
        return self._run(query, (_identity(message),)).fetchone() is not None

    def copies_for(self, organs: tuple[str, ...], kind: str, settled: bool) -> list[Copy]:
        """Return the copies of one kind that wait for these bodies, or with `settled` all."""
        which = "recipient = ?" if settled else WAITING
        any_organ = " OR ".join([which] * len(organs))
        return self._copies(f"kind = ? AND ({any_organ})", kind, *organs)

    def copies_of(self, sent_id: str) -> list[Copy]:
        return self._copies("id = ?", sent_id)

    def copy(self, key: str) -> Copy | None:
        return next(iter(self._copies(f"{COPY_ID} = ?", key)), None)

    def _copies(self, which: str, *values: str) -> list[Copy]:
        rows = self._run(f"{COPIES} WHERE {which} ORDER BY deliveries.rowid", values)
        return [Copy(*row) for row in rows]

    def waiting(self, organ: str, newest_first: bool) -> list[Delivery]:
        """Return the first deliveries that a body has not yet settled."""
        return self._listed(WAITING, organ, "DESC" if newest_first else "ASC")

    def sent(self, organ: str) -> list[Delivery]:
        return self._listed("sender = ?", organ, "DESC")

    def _listed(self, which: str, organ: str, order: str) -> list[Delivery]:
        query = f"{DELIVERIES} WHERE {which} ORDER BY rowid {order} LIMIT {LISTED}"
        return [Delivery(*row) for row in self._run(query, (organ,))]

    def package(self, organ: str, key: str) -> Path:
        """Return the file of a package for this recipient, or raise Rejected if there is none."""
        query = "SELECT digest FROM deliveries WHERE recipient = ? AND id = ?"
        if (row := self._run(query, (organ, key)).fetchone()) is None:
            raise Rejected("ends.gone")
        return self.folder / PACKAGES / str(row[0])

    def settle(self, organ: str, key: str, progress: str) -> None:
        """Set the status of a delivery that still waits. Any other is left alone."""
        query = f"UPDATE deliveries SET status = ? WHERE {WAITING} AND id = ?"
        self._run(query, (progress, organ, key))

    def reply_number(self, document: Document) -> int:
        """Return the number of the reply to a document. One that is sent again gets the same."""
        key = (f"{document.sender.id} {document.id}",)
        self._run("INSERT OR IGNORE INTO replies (document) VALUES (?)", key)
        return int(self._run("SELECT number FROM replies WHERE document = ?", key).fetchone()[0])


@contextmanager
def open_state(folder: Path, generated: int = 0) -> Iterator[State]:
    """Yield the state in one transaction; the first call makes it."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    with closing(sqlite3.connect(folder / FILE, timeout=LOCK_SECONDS)) as connection, connection:
        connection.executescript(SCHEMA)
        state = State(folder, connection, generated)
        for organ in (DEMO_COUNCIL, *PLAYED):
            state.join(organ.id, organ.name)
        yield state


def prepare(folder: Path) -> None:
    with open_state(folder):
        pass
