"""What the simulator keeps on disk: bodies and deliveries in SQLite, packages by their digest."""

import secrets
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import IO

import msgspec

from office.exchange.edxml.faults import LIMIT
from office.exchange.edxml.messages import Document, Message
from office.exchange.ends.axis import Delivery
from office.exchange.ends.packages import chunks_of, digest_of
from office.exchange.ends.port import LISTED, Agency, Away, Kind, Progress, Rejected
from office.exchange.simulator.bodies import DEMO_COUNCIL, PLAYED
from office.kit.files.store import FolderStore

FILE, PACKAGES = "axis.db", "packages"
LOCK_SECONDS, MOST_WAITING = 20, 10_000
SCHEMA = """
BEGIN IMMEDIATE;
CREATE TABLE IF NOT EXISTS agencies (code TEXT PRIMARY KEY, entry BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS deliveries (
    id TEXT, sender TEXT, recipient TEXT, kind TEXT, status TEXT, digest TEXT,
    PRIMARY KEY (recipient, id));
CREATE TABLE IF NOT EXISTS replies (number INTEGER PRIMARY KEY, document TEXT UNIQUE);
"""
DELIVERIES = "SELECT id, sender, recipient, kind, status FROM deliveries"
WAITING = "recipient = ? AND status IN ('initial', 'processing')"


def kind_of(message: Message) -> Kind:
    return "edoc" if isinstance(message, Document) else "status"


class State:
    def __init__(self, folder: Path, connection: sqlite3.Connection) -> None:
        self.folder, self._run = folder, connection.execute

    def agencies(self) -> list[Agency]:
        rows = self._run("SELECT entry FROM agencies ORDER BY code")
        return [msgspec.json.decode(entry, type=Agency) for (entry,) in rows]

    def register(self, agency: Agency) -> None:
        self._run("REPLACE INTO agencies VALUES (?, ?)", (agency.code, msgspec.json.encode(agency)))

    def join(self, code: str, name: str = "") -> None:
        """Know a body from its first call on, and its name from its first package."""
        known = next((one for one in self.agencies() if one.code == code), None)
        if known is None or (name and not known.name):
            self.register(msgspec.structs.replace(known or Agency(code=code), name=name))

    def unregister(self, code: str) -> None:
        self._run("DELETE FROM agencies WHERE code = ?", (code,))

    def deliver(self, message: Message, package: IO[bytes]) -> str:
        if unknown := set(message.recipients) - {one.code for one in self.agencies()}:
            raise Rejected("simulator.unknown", organs=", ".join(sorted(unknown)))
        key, digest = secrets.token_hex(16), digest_of(chunks_of(package), LIMIT)
        for recipient in message.recipients:
            counted = self._run(f"SELECT count(*) FROM deliveries WHERE {WAITING}", (recipient,))
            if counted.fetchone()[0] >= MOST_WAITING:
                raise Away("simulator.full")
            status = "done" if any(one.id == recipient for one in PLAYED) else "initial"
            row = (key, message.sender.id, recipient, kind_of(message), status, digest)
            self._run("INSERT INTO deliveries VALUES (?, ?, ?, ?, ?, ?)", row)
        package.seek(0)
        FolderStore(self.folder).put(f"{PACKAGES}/{digest}", package)
        return key

    def waiting(self, organ: str, newest_first: bool) -> list[Delivery]:
        return self._listed(WAITING, organ, "DESC" if newest_first else "ASC")

    def sent(self, organ: str) -> list[Delivery]:
        return self._listed("sender = ?", organ, "DESC")

    def _listed(self, which: str, organ: str, order: str) -> list[Delivery]:
        query = f"{DELIVERIES} WHERE {which} ORDER BY rowid {order} LIMIT {LISTED}"
        return [Delivery(*row) for row in self._run(query, (organ,))]

    def package(self, organ: str, key: str) -> Path:
        query = "SELECT digest FROM deliveries WHERE recipient = ? AND id = ?"
        if (row := self._run(query, (organ, key)).fetchone()) is None:
            raise Rejected("ends.gone")
        return self.folder / PACKAGES / str(row[0])

    def settle(self, organ: str, key: str, progress: Progress) -> None:
        query = f"UPDATE deliveries SET status = ? WHERE {WAITING} AND id = ?"
        self._run(query, (progress, organ, key))

    def reply_number(self, document: Document) -> int:
        """A document that is sent again gets the same reply."""
        key = (f"{document.sender.id} {document.id}",)
        self._run("INSERT OR IGNORE INTO replies (document) VALUES (?)", key)
        return int(self._run("SELECT number FROM replies WHERE document = ?", key).fetchone()[0])


@contextmanager
def opened(folder: Path) -> Iterator[State]:
    """Yield the state in one transaction; the first call makes it."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    with closing(sqlite3.connect(folder / FILE, LOCK_SECONDS)) as connection, connection:
        connection.executescript(SCHEMA)
        state = State(folder, connection)
        for one in (DEMO_COUNCIL, *PLAYED):
            state.join(one.id, one.name)
        yield state


def prepare(folder: Path) -> None:
    with opened(folder):
        pass
