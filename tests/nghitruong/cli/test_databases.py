"""A database that can't be used is told by what is wrong, never with the secret of its address."""

from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from db import postgres as ours
from db.engine import live_engine
from nghitruong.cli import TemporaryError
from nghitruong.cli.databases import database_error
from nghitruong.cli.failures import explain_error
from tests.nghitruong.cli.typed import asked, stopped
from tests.support.servers import Postgres, running

pytestmark = pytest.mark.timeout(120)
SECRET = "geheim"


@pytest.fixture(scope="module")
def strict() -> Iterator[Postgres]:
    """Give a server that lets one of its users in by password alone."""
    with running(Postgres()) as server:
        with psycopg.connect(server.address(), autocommit=True) as connection:
            connection.execute("CREATE ROLE clerk LOGIN PASSWORD 'right'")
            rules = server.data / "pg_hba.conf"
            known = rules.read_text(encoding="utf-8")
            rules.write_text(f"host all clerk 127.0.0.1/32 scram-sha-256\n{known}")
            connection.execute("SELECT pg_reload_conf()")
        yield server


@pytest.mark.slow
@pytest.mark.parametrize(
    ("user", "name", "said"),
    [
        ("hub", "none", "has no database none: make it with createdb none"),
        ("hub", "", "has no database hub"),
        (f"clerk:{SECRET}", "postgres", "by this name and password"),
        ("clerk", "postgres", "by this name and password"),
        ("stranger", "postgres", "by this name and password"),
    ],
)
def test_a_server_that_refuses_is_named_with_the_cure(
    strict: Postgres, tmp_path: Path, user: str, name: str, said: str
) -> None:
    address = f"postgresql://{user}@127.0.0.1:{strict.port}/{name}"
    told = stopped(asked("verify", "--data", tmp_path, DATABASE_URL=address))
    assert said in told
    assert "127.0.0.1" in told
    assert SECRET not in told


@pytest.mark.slow
def test_a_server_that_is_too_old_is_told(
    strict: Postgres, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(ours, "MIN_VERSION", 99)
    engine = live_engine(tmp_path, strict.address())
    with engine.connect() as connection, pytest.raises(ours.ServerTooOld) as old:
        ours.check_server(connection)
    engine.dispose()
    why = explain_error(old.value, tmp_path)
    assert why is not None
    assert "too old: version 11 or newer" in why.told("en")
    doctor = asked("doctor", "--data", tmp_path, DATABASE_URL=strict.address())
    assert "The PostgreSQL server is too old" in doctor.stdout


def test_postgresql_10_is_told_which_version_is_needed() -> None:
    refusal = psycopg.OperationalError('FATAL:  unrecognized configuration parameter "jit"')
    told = database_error(refusal).told("en")
    assert told == "This PostgreSQL server is too old: version 11 or newer is needed."


@pytest.mark.parametrize(
    ("said", "key", "passes"),
    [
        ("failed to resolve host 'db': [Errno -3] Temporary failure", "cli.database_host", True),
        ("failed to resolve host 'heim@db': [Errno -2] Name", "cli.database_address", False),
        ('connection is bad: invalid port number: "geheim"', "cli.database_address", False),
        ("connection timeout expired", "cli.database_silent", True),
        ("FATAL:  sorry, too many clients already", "cli.no_database", True),
    ],
)
def test_what_else_a_driver_says_is_told_without_parts_of_an_address(
    said: str, key: str, passes: bool
) -> None:
    stopped = database_error(psycopg.OperationalError(said))
    assert (stopped.key, isinstance(stopped, TemporaryError)) == (key, passes)
    assert "heim" not in stopped.told("vi") + stopped.told("en")
