"""Whoever starts it makes a slip: one sentence says what is wrong and what helps."""

import os
import signal
import socket
import sqlite3
import subprocess
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest

from db import journal, waiting
from hub.systemd import RESTART_SECONDS, STOPPED
from tests.hub.forked import run_command
from tests.hub.served import Hub, closed_port
from tests.nghitruong.cli.running import running
from tests.nghitruong.cli.typed import ENVIRONMENT, asked, command, stopped, typed
from tests.support.machine import needs
from tests.support.pace import PATIENCE, Pace
from tests.support.ports import free_port
from tests.support.servers import AS_ROOT, Disk, wait_until

pytestmark = [pytest.mark.timeout(120), pytest.mark.no_cover]

MORTAL = ("setpriv", "--bounding-set=-all", "--inh-caps=-all") if AS_ROOT else ()
NOBODY = 65534


def sentence(answer: subprocess.CompletedProcess[str]) -> str:
    """Return what a command says that can't go on: one line, no traceback, status 2."""
    said = stopped(answer)
    assert said.count("\n") == 1, said
    return said


def serve(data: Path, *more: str, **environment: str) -> str:
    """Return what a hub says that does not begin."""
    words = ("serve", "--data", data, "--host", "127.0.0.1", "--port", free_port(), *more)
    return sentence(run_command(*words, **ENVIRONMENT | environment))


def serve_unprivileged(data: Path, *more: str) -> str:
    """Return what a hub says that does not begin, started by somebody without special rights."""
    address = ("--host", "127.0.0.1", "--port", str(free_port()))
    answer = subprocess.run(
        (*MORTAL, *command("serve", "--data", data, *address, *more)),
        env=os.environ | ENVIRONMENT,
        capture_output=True,
        text=True,
        check=False,
        timeout=60,
    )
    return sentence(answer)


@pytest.fixture
def data(hub: Hub) -> Path:
    """A folder with a session, which nobody serves."""
    hub.prepare()
    hub.engine.dispose()
    return hub.data


def changed(data: Path, *words: str | tuple[object, ...]) -> None:
    with closing(sqlite3.connect(data / "live.sqlite3")) as connection, connection:
        connection.execute(*words)  # type: ignore[arg-type]


def by_a_newer_version(data: Path) -> None:
    """Let the last event be of a kind that nobody knows yet; the chain of digests holds."""
    with closing(sqlite3.connect(data / "live.sqlite3")) as connection:
        found = connection.execute("SELECT * FROM event ORDER BY number DESC LIMIT 1").fetchone()
    last = journal.Row(*found[1:])
    body = b'{"type":"NothingWeKnow"}'
    entry = journal.Entry(last.number + 1, last.at + 1, "hub", "1" * 32, "NothingWeKnow", body)
    digest = journal.digest_of(last.digest, entry, last.salt)
    values = (found[0], *entry, last.salt, digest)
    changed(data, "INSERT INTO event VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", values)


SLIPS: dict[str, tuple[Callable[[Path], object], str]] = {
    "empty key": (lambda data: (data / "keys/installation.key").write_bytes(b""), "32 bytes"),
    "key cut": (lambda data: (data / "keys/installation.key").write_bytes(b"x"), "32 bytes"),
    "settings in a folder": (lambda data: (data / "settings.toml").mkdir(), "it is a folder"),
    "no database": (lambda data: (data / "live.sqlite3").write_text("x" * 999), "can't be read"),
    "record cut": (lambda data: os.truncate(data / "live.sqlite3", 0), "from a copy"),
    "newer tables": (
        lambda data: changed(data, "UPDATE live_version SET version_num = '9999_later'"),
        "written by a newer version",
    ),
    "newer event": (by_a_newer_version, "Session 1 has an event, 2, that a newer version"),
    "not readable": (lambda data: (data / "live.sqlite3").chmod(0), "chmod -R u+rwX"),
    "not writable": (lambda data: data.chmod(0o500), "chmod -R u+rwX"),
}


@pytest.mark.slow
@pytest.mark.parametrize("slip", SLIPS)
def test_a_folder_that_cannot_be_served_says_why(data: Path, slip: str) -> None:
    spoil, said = SLIPS[slip]
    spoil(data)
    assert said in (serve_unprivileged if "chmod" in said else serve)(data)


@pytest.mark.slow
@needs("root")
@pytest.mark.parametrize("place", [".", "live.sqlite3", "keys"])
def test_what_belongs_to_somebody_else_is_named_with_its_owner(data: Path, place: str) -> None:
    os.chown(data / place, NOBODY, NOBODY)
    said = serve_unprivileged(data)
    assert f"{data / place} belongs to nobody" in said
    assert f"chown -R root {data}" in said


@pytest.mark.slow
def test_a_file_is_no_folder_and_a_closed_one_takes_none(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    for data in (tmp_path / "file", tmp_path / "file" / "data"):
        assert "a file stands where a folder has to be" in serve(data)
    (tmp_path / "closed").mkdir(mode=0o500)
    assert "has no right to it" in serve_unprivileged(tmp_path / "closed" / "data")


@pytest.mark.slow
def test_an_address_that_cannot_be_listened_on_is_named_with_the_cure(data: Path) -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = str(taken.getsockname()[1])
        assert f"another program uses port {port}" in serve(data, "--port", port)
    assert "may not use ports below" in serve_unprivileged(data, "--port", "1")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"DATABASE_URL": "mysql://hub:geheim@host/db"}, "address of a PostgreSQL"),
        ({"DATABASE_URL": "postgresql://hub:ge%heim@host/db"}, "%40 for @"),
        ({"REDIS_URL": "http://hub:geheim@host"}, "address of a Redis"),
        ({"NGHITRUONG_DOORS_KEY": "geheim"}, "64 hexadecimal digits"),
    ],
)
def test_an_address_or_a_key_of_another_kind_is_told_without_its_secret(
    tmp_path: Path, given: dict[str, str], said: str
) -> None:
    told = serve(tmp_path / "data", **given)
    assert said in told
    assert "heim" not in told


@pytest.mark.slow
def test_a_database_that_is_not_there_is_told(tmp_path: Path) -> None:
    with closed_port() as port:
        said = serve(tmp_path, DATABASE_URL=f"postgresql://hub:geheim@127.0.0.1:{port}/db")
    assert "127.0.0.1 can't be reached: start PostgreSQL" in said
    assert "geheim" not in said


@pytest.mark.slow
def test_keys_that_others_could_read_are_shut_and_told(data: Path) -> None:
    key = data / "keys" / "installation.key"
    key.chmod(0o644)
    address = ("--host", "127.0.0.1", "--port", str(free_port()))
    with running("serve", "--data", data, *address) as served:
        served.line()
        status, said = served.stop()
    assert (status, f"could read {key}" in said) == (0, True)
    assert key.stat().st_mode & 0o777 == 0o600


COMMANDS = ("verify", "export", "questions", "rules", "recordings make", "copies")


@pytest.mark.slow
@pytest.mark.parametrize("words", COMMANDS)
def test_every_command_ends_with_a_sentence_where_the_record_is_none(
    tmp_path: Path, words: str
) -> None:
    (tmp_path / "live.sqlite3").write_text("x" * 5000)
    # A command may lower the priority of its process for good, so none runs in ours.
    sentence(run_command(*words.split(), "--data", tmp_path, **ENVIRONMENT))


@pytest.mark.parametrize("words", [("verify", "--data", ""), ("import", ""), ("copy", "", "x")])
def test_an_empty_argument_is_no_place(words: tuple[str, ...]) -> None:
    assert "is empty" in sentence(asked(*words))


@pytest.mark.slow
def test_a_record_that_somebody_holds_locked_is_told(
    data: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(waiting, "COMMAND_SECONDS", 9)
    with closing(sqlite3.connect(data / "live.sqlite3")) as other:
        other.execute("BEGIN IMMEDIATE")
        said = stopped(asked("export", "--data", data, "--output", tmp_path / "out"))
    first, last = said.splitlines()
    assert "Waiting for it" in first
    assert "is locked by another process" in last


def test_nothing_typed_and_something_unknown_say_what_to_do() -> None:
    assert "nghitruong serve" in stopped(asked())
    assert "serve may be meant" in stopped(asked("sevre"))


@pytest.mark.slow
def test_it_says_which_version_it_is() -> None:
    answer = typed("--version")
    assert (answer.returncode, answer.stderr) == (0, "")
    assert answer.stdout.startswith("nghitruong 0.")


@pytest.mark.slow
def test_a_closed_pipe_ends_it_quietly() -> None:
    words = f"{' '.join(command('rules', '--json'))} | head -c 1"
    told = subprocess.run(words, shell=True, capture_output=True, text=True, check=False)
    assert (told.stdout, told.stderr) == ("{", "")


@pytest.mark.slow
def test_a_result_that_finds_no_room_is_told() -> None:
    with open("/dev/full", "w") as full:
        told = subprocess.run(
            command("rules"), env=os.environ | ENVIRONMENT, stdout=full, stderr=-1, check=False
        )
    assert told.returncode == 4
    assert told.stderr.startswith(b"Not done: the disk is full")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slip", "status"), [({}, os.EX_TEMPFAIL), ({"NGHITRUONG_PROT": "1"}, STOPPED)]
)
def test_a_service_is_started_again_only_where_that_may_help(
    tmp_path: Path, slip: dict[str, str], status: int, pace: Pace
) -> None:
    """Started as systemd does it: with its own number in a variable."""
    address = ("--host", "127.0.0.1", "--port", str(free_port()))
    words = " ".join(command("serve", "--data", tmp_path, *address))
    with closed_port() as port:
        away = {"DATABASE_URL": f"postgresql://127.0.0.1:{port}/db"}
        began = time.monotonic()
        ended = subprocess.run(
            ["sh", "-c", f"SYSTEMD_EXEC_PID=$$ exec {words}"],
            env=os.environ | ENVIRONMENT | away | slip,
            capture_output=True, check=False, timeout=60,
        )  # fmt: skip
    assert ended.returncode == status
    assert ended.stderr.count(b"\n") == 1
    took = time.monotonic() - began
    assert took > RESTART_SECONDS if status == os.EX_TEMPFAIL else took <= pace.bar(RESTART_SECONDS)


@pytest.mark.slow
def test_a_full_disk_is_called_one_by_every_command(tmp_path: Path) -> None:
    (tmp_path / "disk").mkdir()
    disk = Disk(tmp_path / "disk", 1)
    try:
        disk.fill()
        assert "the disk is full" in serve(tmp_path / "disk" / "data")
    finally:
        disk.close()


def is_asleep(pid: int) -> bool:
    with open(f"/proc/{pid}/status") as status:
        return "State:\tS" in status.read()


@pytest.mark.slow
def test_asked_to_stop_it_stops_without_a_traceback(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "list")
    working = subprocess.Popen(
        # A suite that a shell runs in the background hands down that Ctrl-C is ignored.
        ["env", "--default-signal=INT", *command("outcome", tmp_path / "list")],
        env=os.environ | ENVIRONMENT,
        stderr=subprocess.PIPE,
        text=True,
    )
    with open(tmp_path / "list", "w"):  # once somebody reads it
        # Python would not notice a signal that comes just before it starts to wait.
        wait_until(lambda: is_asleep(working.pid), PATIENCE)
        working.send_signal(signal.SIGINT)
        _, said = working.communicate(timeout=60)
    assert (working.returncode, said) == (130, "Stopped, as asked.\n")


@pytest.fixture
def spoilt(monkeypatch: pytest.MonkeyPatch) -> None:
    """A command has a fault that nobody foresaw."""

    def fault(*_: object) -> int:
        raise ZeroDivisionError("what somebody chose")

    monkeypatch.setattr("nghitruong.cli.rules.meeting_of", fault)


def test_a_service_keeps_its_faults_in_the_data_folder(spoilt: None, tmp_path: Path) -> None:
    (crashes := tmp_path / "crashes").mkdir()
    for number in range(30):
        (crashes / f"nghitruong-2020{number:04}.txt").touch()
    answer = asked("rules", "--data", tmp_path, SYSTEMD_EXEC_PID="1")
    kept = sorted(crashes.iterdir())
    assert (len(kept), f"details are in {kept[-1]};" in answer.stderr) == (20, True)
    assert "ZeroDivisionError" in kept[-1].read_text()
    without = asked("rules", "--data", tmp_path / "none", SYSTEMD_EXEC_PID="1")
    assert "ZeroDivisionError" in without.stderr


def test_a_fault_is_told_with_the_place_of_its_details(spoilt: None, tmp_path: Path) -> None:
    answer = asked("rules", TMPDIR=str(tmp_path))
    assert (answer.returncode, answer.stdout) == (os.EX_SOFTWARE, "")
    file = answer.stderr.partition("details are in ")[2].partition(";")[0]
    with open(file, encoding="utf-8") as details:
        told = details.read()
    os.unlink(file)
    assert "ZeroDivisionError" in told
    assert "nghitruong/cli/rules.py" in told
    assert "chose" not in told + answer.stderr
