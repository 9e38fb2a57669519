"""What `test_opening.py` shares with other tests."""

import json
import lzma
import sqlite3
import tarfile
from collections import Counter
from contextlib import closing, contextmanager
from datetime import datetime
from functools import cache
from io import BytesIO
from pathlib import Path

from lxml import html

from hub.auth.service import SECOND
from hub.settings import Settings
from nghitruong.__main__ import main
from nghitruong.app.application import Application
from tests.support.clocks import stop_clock

NOW = int(datetime.fromisoformat("2026-12-31T22:00+07:00").timestamp()) * SECOND
# A time just after each release was frozen, where that is later than NOW.
WRITTEN = {
    "f0fb27ca": int(datetime.fromisoformat("2027-01-02T22:00+07:00").timestamp()) * SECOND,
    "6befadfa": int(datetime.fromisoformat("2027-01-05T02:00+07:00").timestamp()) * SECOND,
    "e35f973cc": int(datetime.fromisoformat("2027-01-10T04:30+07:00").timestamp()) * SECOND,
}
REWRITTEN = ("sqlite_", "search_fts", "live_version", "office_migration")  # hold no council data


@cache
def archive_of(release):
    return lzma.decompress(Path(__file__).with_name(f"{release}.tar.xz").read_bytes())


def read_member(release, name):
    with tarfile.open(fileobj=BytesIO(archive_of(release))) as packed:
        return packed.extractfile(name).read()


def unpack(release, folder, into):
    with tarfile.open(fileobj=BytesIO(archive_of(release))) as packed:
        packed.extraction_filter = lambda member, _: member  # our own, and keys keep their modes
        packed.extractall(into, (it for it in packed if it.name.startswith(f"{folder}/")))
    return into / folder


@contextmanager
def opened(data, now=NOW):
    """Open and migrate a folder as a hub does, but start no timer or job that would change it.

    Its clock stands still, so no page depends on how long the test has taken.
    """
    with closing(Application(Settings(data_dir=data, tls=False, media="off"))) as house:
        stop_clock(house.clock, now)
        house.load()
        house.site.office.connect().close()
        yield house


def columns_of(file):
    query = """SELECT t.name, group_concat('[' || c.name || ']')
        FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table' GROUP BY 1"""
    with closing(sqlite3.connect(file)) as database:
        return {name: it for name, it in database.execute(query) if not name.startswith(REWRITTEN)}


def rows_of(file, columns):
    with closing(sqlite3.connect(file)) as database:
        return Counter(
            (table, row)
            for table, names in columns.items()
            for row in database.execute(f"SELECT {names} FROM [{table}]")
        )


def is_resolution_term(table, row):
    """These must go: the library has an index of its own, and erases only that."""
    return table == "search_terms" and row[1] in ("resolution_text", "resolution_entered")


def names_its_workspace(table, row):
    """A job's workspace moves from its arguments to a column."""
    return table == "job" and "workspace" in json.loads(row[2])


def delegation_jobs(file):
    """Return each one's kind, and its arguments as 0.3.0 stored them."""
    query = "SELECT id, kind, args, workspace FROM job WHERE workspace = 'delegation'"
    with closing(sqlite3.connect(file)) as database:
        return {
            id: (kind, json.loads(args) | {"workspace": workspace})
            for id, kind, args, workspace in database.execute(query)
        }


def assert_shown(client, pages):
    for path, known in pages.items():
        page = html.fromstring(client.get(path).raise_for_status().text)
        assert known in " ".join(page.text_content().split()), path


def assert_rows_survive(data, now):
    columns = {file: columns_of(file) for file in data.glob("*.sqlite3")}
    before = {file: rows_of(file, columns[file]) for file in columns}
    assert before[data / "live.sqlite3"]
    with opened(data, now):
        for file, rows in before.items():
            lost = rows - rows_of(file, columns[file])
            moved = {it for it in rows if names_its_workspace(*it)}
            assert set(lost) == {it for it in rows if is_resolution_term(*it)} | moved
            if moved:
                assert delegation_jobs(file) == {
                    row[0]: (row[1], json.loads(row[2])) for _, row in moved
                }


def assert_verifies_as_then(data, capsys):
    assert main(["verify", "--json", "--data", str(data)]) == 0
    assert json.loads(capsys.readouterr().out) == json.loads((data / "verified.json").read_bytes())
