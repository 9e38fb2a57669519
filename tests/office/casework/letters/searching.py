"""Looks for a person in anything that was written, however it is spelled, escaped or packed."""

import html
import io
import re
import sqlite3
import unicodedata
import zipfile
from collections.abc import Iterator, Mapping
from contextlib import closing
from email import message_from_bytes, policy
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

from sqlalchemy import Engine, inspect

from tests.office.secretariat import read_pdf


class Somebody(NamedTuple):
    """The last word of the name and of the street are made up, so no other text has them."""

    name: str
    address: str
    phone: str
    id_number: str

    @property
    def traces(self) -> tuple[str, ...]:
        words = self.name.split()[-1], self.address.partition(",")[0].split()[-1]
        return tuple(map(bare, (*words, self.phone[1:], self.id_number[1:])))


def found(people: tuple[Somebody, ...], written: Mapping[str, bytes]) -> set[tuple[str, str]]:
    """Return where which trace of these people stands."""
    traces = [trace for one in people for trace in one.traces]
    texts = ((where, bare(it)) for where, content in written.items() for it in readings(content))
    return {(where, trace) for where, text in texts for trace in traces if trace in text}


def bare(text: str) -> str:
    """Return letters without marks and figures, with every escape undone."""
    text = re.sub(r"\\+u([0-9a-fA-F]{4})", lambda it: chr(int(it[1], 16)), text)
    text = unicodedata.normalize("NFD", unquote(html.unescape(text)).lower()).replace("đ", "d")
    return re.sub(r"[^a-z0-9]+", "", text)


def readings(content: bytes) -> Iterator[str]:
    yield content.decode(errors="ignore")
    if content.startswith(b"%PDF-"):
        yield read_pdf(content, "-raw")
        yield from (content[at:].decode("utf-16-be", errors="ignore") for at in (0, 1))
    elif content.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(io.BytesIO(content)) as packed:
            for name in packed.namelist():
                yield from (name, *readings(packed.read(name)))
                # Word cuts a text into runs.
                yield re.sub(r"<[^>]*>", "", packed.read(name).decode(errors="ignore"))
    elif b"MIME-Version:" in content[:2000]:
        for part in message_from_bytes(content, policy=policy.default).walk():
            yield from map(str, part.values())
            yield from readings(part.get_payload(decode=True) or b"")


def files_of(folder: Path) -> dict[str, bytes]:
    """Return every file with its name, and what each database holds when it is asked."""
    written = {}
    for file in filter(Path.is_file, sorted(folder.rglob("*"))):
        where = str(file.relative_to(folder.parent))
        written[where], written[f"{where} (name)"] = file.read_bytes(), file.name.encode()
        if written[where].startswith(b"SQLite format 3"):
            written[f"{where} (rows)"] = _rows(file)
    return written


def rows_of(office: Engine) -> dict[str, bytes]:
    """Return what each table holds, also where the database keeps its files elsewhere."""
    with office.connect() as connection:
        return {
            f"table {name}": _joined(connection.exec_driver_sql(f'SELECT * FROM "{name}"'))
            for name in inspect(connection).get_table_names()
        }


def _rows(file: Path) -> bytes:
    """A long row is cut between pages, and a full-text index shortens its words."""
    with closing(sqlite3.connect(f"{file.as_uri()}?mode=ro", uri=True)) as database:
        tables = database.execute("SELECT name, sql FROM sqlite_master WHERE type = 'table'")
        rows = []
        for name, sql in tables.fetchall():
            if "fts5" in sql.lower():
                terms = f"{name}_terms"
                database.execute(
                    f"CREATE VIRTUAL TABLE temp.{terms} USING fts5vocab(main, {name}, row)"
                )
                name = terms
            rows += database.execute(f'SELECT * FROM "{name}"').fetchall()
    return _joined(rows)


def _joined(rows) -> bytes:
    return b"|".join(
        it if isinstance(it, bytes) else str(it).encode() for row in rows for it in row
    )
