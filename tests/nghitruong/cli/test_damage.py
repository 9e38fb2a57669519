"""A damaged file is called damaged, with the cure: not ready, and not a full disk."""

import os
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from psycopg.errors import DiskFull, OutOfMemory

from db.engine import LIVE_FILE
from hub.record.failures import ReadFailure, classify_failure
from tests.nghitruong.cli.damage_helpers import PAGE, enlarge, overwrite
from tests.nghitruong.cli.running import running, status_of
from tests.nghitruong.cli.typed import asked, done, stopped, typed
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import wait_until

TIDIED = "ix_office_upload_expires_at"  # no session needs it; a hub reads it when it tidies up


def test_damage_is_no_full_disk(folder: Path, stick: Path) -> None:
    with closing(sqlite3.connect(folder / LIVE_FILE)) as record, record:
        record.execute("UPDATE event SET body = ? WHERE number = 40", (b"~" * 4 * PAGE,))
    content = bytearray((folder / LIVE_FILE).read_bytes())
    at = content.index(b"~" * (PAGE - 4)) // PAGE * PAGE
    content[at : at + 4] = b"\xff" * 4  # a long event goes on in a page that no file can have
    (folder / LIVE_FILE).write_bytes(content)
    assert "damaged" in stopped(asked("backup", "--data", folder, stick))
    assert "damaged" in stopped(asked("restore", "--data", stick.with_name("new"), folder))


def test_a_server_without_memory_has_no_full_disk(tmp_path: Path) -> None:
    assert classify_failure(OutOfMemory(), tmp_path) is ReadFailure.AWAY
    assert classify_failure(DiskFull(), tmp_path) is ReadFailure.FULL


def serving(data: Path, port: int) -> tuple[str | Path, ...]:
    return ("serve", "--data", data, "--host", "127.0.0.1", "--port", str(port))


@pytest.mark.slow
@pytest.mark.parametrize("cut", [False, True])
@pytest.mark.no_cover
def test_no_hub_starts_on_it_and_the_cure_works(folder: Path, stick: Path, cut: bool) -> None:
    done(asked("backup", "--data", folder, stick))
    overwrite(folder, TIDIED)
    if cut:
        os.truncate(folder / LIVE_FILE, 60_000)
    (said,) = stopped(typed(*serving(folder, free_port()))).splitlines()
    assert "is damaged or cut short" in said
    done(asked(*said.partition(": nghitruong ")[2].split()[:-1], stick))
    done(asked("verify", "--data", folder))


@pytest.mark.slow
@pytest.mark.parametrize("place", [TIDIED, "never_read"])
@pytest.mark.no_cover
@expects_error("is damaged or cut short")
def test_a_large_one_is_found_out_while_it_is_served(folder: Path, place: str) -> None:
    enlarge(folder)
    overwrite(folder, place)
    port = free_port()
    with running(*serving(folder, port)) as hub:
        scheme = "https" if "https://" in hub.line() else "http"
        wait_until(lambda: status_of(f"{scheme}://127.0.0.1:{port}/readyz") == 503, PATIENCE)
        status, log = hub.stop()
    assert (status, log.count("--replace"), log.count("begins anew")) == (0, 1, 0)
