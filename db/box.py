"""The secret ballot box: ballots can be counted after the close, but not linked to voters.

While a vote is open, its ballots are encrypted with a key of its own, which no database holds in
the clear. After the close, one transaction decrypts them, stores the choices under new random ids
and deletes the ciphertexts. Then the key is destroyed. Every step is safe to repeat after a crash.
"""

import hashlib
import secrets
from collections.abc import Callable
from operator import itemgetter
from typing import Any, NamedTuple, Protocol

from nacl.exceptions import CryptoError
from nacl.secret import SecretBox as Seal
from sqlalchemy import (
    Column,
    Connection,
    Integer,
    LargeBinary,
    Select,
    Table,
    Text,
    delete,
    exists,
    insert,
    select,
)

from db.box_keys import BoxLost, BoxName, KeyStore
from db.box_lines import (
    RANDOM_BYTES,
    SheetCount,
    count_lines,
    counted_line,
    read_lines,
    write_lines,
)
from db.tables import live
from hub.meeting.base import Event, SealedBallot
from hub.meeting.kinds import Choice
from hub.meeting.personnel.sheet_ballots import SHEET_PAPER_BYTES, marks_on
from hub.meeting.personnel.sheets import Sheet
from hub.meeting.votes.secret_ballots import choice_on, paper_of

# Both tables are ordered by a random key, so neither a row id nor a position reveals a time.
sealed_ballot = Table(
    "sealed_ballot",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("vote", Text, primary_key=True),
    Column("random", LargeBinary, primary_key=True),
    Column("sealed", LargeBinary, nullable=False),
    sqlite_with_rowid=False,
)
counted_ballot = Table(
    "counted_ballot",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("vote", Text, primary_key=True),
    Column("random", LargeBinary, primary_key=True),
    Column("choice", Text, nullable=False),
    sqlite_with_rowid=False,
)


class Count(NamedTuple):
    """A box's tally. `proof` is the digest of its counted ballots in stored order."""

    in_favour: int
    against: int
    abstain: int
    proof: str

    @property
    def ballots(self) -> int:
        """The number of ballots."""
        return self.in_favour + self.against + self.abstain


class MissingKeys(NamedTuple):
    """The box is closed, and cannot be counted until these trustees supply their keys."""

    keys: tuple[str, ...]


class Box(Protocol):
    """The interface of secret and verifiable ballot boxes."""

    def open(self, connection: Connection, name: BoxName) -> list[Event]:
        """Create an empty box, and return the events to record."""

    def check(self, paper: bytes) -> None:
        """Raise ValueError unless this is exactly one valid ballot."""

    def seal(self, name: BoxName, paper: bytes) -> bytes:
        """Encrypt a ballot for this box. The length does not depend on the choice."""

    def store(self, connection: Connection, meeting: int, *ballots: SealedBallot) -> None:
        """Store ballots, in the transaction that records that they were cast."""

    def close(self, connection: Connection, name: BoxName) -> list[Event]:
        """Stop accepting ballots, and return the events to record."""

    def count(self, connection: Connection, name: BoxName) -> Count | MissingKeys:
        """Return the tally or the missing keys. Raise BoxLost if the box is damaged."""

    def count_sheets(
        self, connection: Connection, name: BoxName, sheet: Sheet
    ) -> SheetCount | MissingKeys:
        """Like `count`, for sheets. No complete sheet can be read afterwards."""

    def proof(self, connection: Connection, name: BoxName) -> str:
        """Return the digest of a counted box."""

    def purge(self, connection: Connection, name: BoxName) -> None:
        """Destroy everything that could still link a ballot to a voter."""

    def is_lost(self, connection: Connection, name: BoxName) -> bool:
        """Return whether a cast ballot can never be counted."""

    def is_purged(self, connection: Connection, name: BoxName) -> bool:
        """Return whether nothing is left to destroy."""


class SecretBox:
    """A `Box` that encrypts each vote's ballots with one symmetric key, stored separately."""

    def __init__(self, keys: KeyStore) -> None:
        self._keys = keys
        self._ciphers: dict[BoxName, Seal] = {}

    def open(self, connection: Connection, name: BoxName) -> list[Event]:
        """Create the box's key, or load the existing one."""
        if name in self._ciphers:
            return []
        if _has_rows(connection, counted_ballot, name) or _has_rows(connection, counted_line, name):
            raise BoxLost(f"the box of {name} was opened already")
        filled = _has_rows(connection, sealed_ballot, name)
        keys = self._keys.at(connection)
        self._ciphers[name] = Seal(keys.read(name) if filled else keys.make(name))
        return []

    def check(self, paper: bytes) -> None:
        """Raise ValueError unless the paper is exactly one choice, or one sheet, padded."""
        if len(paper) in SHEET_PAPER_BYTES:
            marks_on(paper)
        else:
            choice_on(paper)

    def seal(self, name: BoxName, paper: bytes) -> bytes:
        """Encrypt with a random nonce, so that equal choices look different."""
        return bytes(self._ciphers[name].encrypt(paper))

    def store(self, connection: Connection, meeting: int, *ballots: SealedBallot) -> None:
        """Store ballots. The first one creates the box and its key.

        The key is read again in every transaction. A cached key might come from one that was rolled
        back, and then no hub could decrypt these ballots.
        """
        rows: list[dict[str, Any]] = []
        for vote in {ballot.vote for ballot in ballots}:
            self.close(connection, BoxName(meeting, vote))
            self.open(connection, BoxName(meeting, vote))
        for ballot in ballots:
            name = BoxName(meeting, ballot.vote)
            self.check(ballot.content)
            rows.append(
                {
                    "meeting": meeting,
                    "vote": ballot.vote,
                    "random": secrets.token_bytes(RANDOM_BYTES),
                    "sealed": self.seal(name, ballot.content),
                }
            )
        if rows:
            rows.sort(key=itemgetter("random"))
            connection.execute(insert(sealed_ballot), rows)

    def close(self, connection: Connection, name: BoxName) -> list[Event]:
        """Drop the key from memory."""
        self._ciphers.pop(name, None)
        return []

    def count(self, connection: Connection, name: BoxName) -> Count | MissingKeys:
        """Count the box, or return its earlier count."""
        if not _has_rows(connection, counted_ballot, name):
            choices = self._decrypt_all(connection, name, choice_on)
            _delete_sealed(connection, name)
            _write_counted(connection, name, choices)
        return self._tally(connection, name)

    def count_sheets(
        self, connection: Connection, name: BoxName, sheet: Sheet
    ) -> SheetCount | MissingKeys:
        """Count the box, or return its earlier count. Complete sheets stay in memory only."""
        if not _has_rows(connection, counted_line, name):
            sheets = self._decrypt_all(connection, name, marks_on)
            _delete_sealed(connection, name)
            write_lines(connection, name, sheet, sheets)
        try:
            return count_lines(sheet, read_lines(connection, name))
        except ValueError as error:
            raise BoxLost(f"the lines in the box of {name} are not its sheet's") from error

    def proof(self, connection: Connection, name: BoxName) -> str:
        """Return the digest of a counted box."""
        return self._tally(connection, name).proof

    def purge(self, connection: Connection, name: BoxName) -> None:
        """Destroy the key first, which makes every copy of the ciphertexts unreadable."""
        self.close(connection, name)
        self._keys.at(connection).destroy(name)
        if _has_rows(connection, sealed_ballot, name):
            _delete_sealed(connection, name)

    def is_lost(self, connection: Connection, name: BoxName) -> bool:
        """Return whether the box holds ballots but its key is gone."""
        if not _has_rows(connection, sealed_ballot, name):
            return False
        try:
            self._keys.at(connection).read(name)
        except BoxLost:
            return True
        return False

    def is_purged(self, connection: Connection, name: BoxName) -> bool:
        """Return whether nothing is left to destroy."""
        return not self._keys.at(connection).has(name) and not _has_rows(
            connection, sealed_ballot, name
        )

    def _decrypt_all[Paper](
        self, connection: Connection, name: BoxName, parse: Callable[[bytes], Paper]
    ) -> list[Paper]:
        """Decrypt and parse all ballots. One bad ballot makes the whole box lost."""
        sealed = [row.sealed for row in connection.execute(_select_box(sealed_ballot, name))]
        if not sealed:
            return []
        if len(set(sealed)) < len(sealed):
            raise BoxLost(f"a ballot lies twice in the box of {name}")
        cipher = Seal(self._keys.at(connection).read(name))
        try:
            return [parse(cipher.decrypt(ballot)) for ballot in sealed]
        except (CryptoError, ValueError) as error:
            raise BoxLost(f"a ballot in the box of {name} can't be read") from error

    @staticmethod
    def _tally(connection: Connection, name: BoxName) -> Count:
        rows = connection.execute(
            _select_box(counted_ballot, name).order_by(counted_ballot.c.random)
        )
        digest = hashlib.sha256(b"box:")
        choices = []
        for row in rows:
            choice = Choice(row.choice)
            digest.update(row.random + paper_of(choice))
            choices.append(choice)
        return Count(
            choices.count(Choice.FOR),
            choices.count(Choice.AGAINST),
            choices.count(Choice.ABSTAIN),
            digest.hexdigest(),
        )


def _select_box(table: Table, name: BoxName) -> Select[Any]:
    return select(table).where(table.c.meeting == name.meeting, table.c.vote == name.vote)


def _has_rows(connection: Connection, table: Table, name: BoxName) -> bool:
    return bool(connection.scalar(select(exists(_select_box(table, name)))))


def _write_counted(connection: Connection, name: BoxName, choices: list[Choice]) -> None:
    """Store choices in the order of new random keys, unrelated to any earlier order."""
    rows: list[dict[str, Any]] = [
        {
            "meeting": name.meeting,
            "vote": name.vote,
            "random": secrets.token_bytes(RANDOM_BYTES),
            "choice": choice.value,
        }
        for choice in choices
    ]
    if rows:
        rows.sort(key=itemgetter("random"))
        connection.execute(insert(counted_ballot), rows)


def _delete_sealed(connection: Connection, name: BoxName) -> None:
    """Delete the ciphertexts. SQLite's secure_delete overwrites them."""
    connection.execute(
        delete(sealed_ballot).where(
            sealed_ballot.c.meeting == name.meeting, sealed_ballot.c.vote == name.vote
        )
    )
