"""A copy of the database is proven, opens no ballot, and can be served again."""

import asyncio
import itertools
import os
import re
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import psycopg
import pytest
from sqlalchemy import func, select

from db.box import sealed_ballot
from db.box_keys import wrapped_names
from db.engine import live_engine
from hub.meeting.kinds import Choice, Form
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.secret_ballots import DropSecretBallot
from nghitruong.demo.screen import Refusal, SocketScreen
from tests.hub.crowd import open_vote, prepare_vote
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR
from tests.support.cluster import a_cluster
from tests.support.servers import Postgres, programmes

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(120)]

DEPLOY = Path(__file__).parents[2] / "deploy"
HEAD = re.compile(r"\b[0-9a-f]{64}\b")


def run(name: str, argument: Path, database: str, *more: str) -> list[str]:
    """Run one of the operators' scripts; return the digests it prints."""
    told = asked(name, argument, database, *more)
    assert told.returncode == 0, told.stderr
    return HEAD.findall(told.stdout)


def asked(name: str, argument: Path, database: str, *more: str) -> subprocess.CompletedProcess[str]:
    """Run one of the operators' scripts."""
    environment = os.environ | {
        "DATABASE_URL": database,
        "NGHITRUONG": str(Path(sys.executable).with_name("nghitruong")),
        "PATH": f"{programmes()}:{os.environ['PATH']}",
        "NGHITRUONG_LANGUAGE": "en",
    }
    return subprocess.run(
        [DEPLOY / name, argument, *more],
        env=environment,
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )


@pytest.mark.parametrize("form", [pytest.param(Form.NAMED, marks=pytest.mark.long), Form.SECRET])
async def test_a_copy_in_mid_vote_and_the_way_back(
    postgres: Postgres, tmp_path: Path, form: Form
) -> None:
    database = postgres.new_database(f"from-{form}")
    with a_cluster(tmp_path, database, "", 1, ForkedHub) as (hub,):
        prepare_vote(hub, form=form)
        hub.start()
        async with hub.screen(CHAIR, "desk") as desk, hub.screen("A1") as tablet:
            vote = await open_vote(desk)
            pressed = {
                Form.NAMED: CastBallot(vote=vote, choice=Choice.FOR, replaces=0),
                Form.SECRET: DropSecretBallot(vote=vote, choice=Choice.FOR),
            }[form]
            await tablet.ask(pressed)
            copied = run("backup", tmp_path / "copies", database)
    (dump,) = (tmp_path / "copies").glob("*.dump")
    empty = postgres.new_database(f"to-{form}")
    assert run("restore", dump, empty) == copied != []
    engine = live_engine(tmp_path, empty)
    with engine.connect() as connection:
        assert wrapped_names(connection) == set()
        sealed = connection.scalar(select(func.count()).select_from(sealed_ballot))
    engine.dispose()
    assert sealed == (1 if form is Form.SECRET else 0)


async def press_on(tablet: SocketScreen, vote: str) -> None:
    """Choose anew again and again, as fast as a hub lets anybody, until cancelled."""
    number = 0
    for choice in itertools.cycle((Choice.FOR, Choice.AGAINST)):
        with suppress(Refusal):
            told = await tablet.ask(CastBallot(vote=vote, choice=choice, replaces=number))
            number = int(told["number"])
        await tablet.change(0.1)


@pytest.mark.long
async def test_a_copy_is_of_one_moment_while_the_vote_goes_on(
    postgres: Postgres, tmp_path: Path
) -> None:
    database = postgres.new_database("busy")
    with a_cluster(tmp_path, database, "", 1, ForkedHub) as (hub,):
        prepare_vote(hub)
        hub.start()
        async with hub.screen(CHAIR, "desk") as desk, hub.screen("A1") as tablet:
            pressing = asyncio.create_task(press_on(tablet, await open_vote(desk)))
            copied = await asyncio.to_thread(run, "backup", tmp_path / "copies", database)
            pressing.cancel()
            with suppress(asyncio.CancelledError):
                await pressing
    (dump,) = (tmp_path / "copies").glob("*.dump")
    assert HEAD.findall(dump.with_suffix(".heads").read_text()) == copied
    assert run("restore", dump, postgres.new_database("calm")) == copied
    (now,) = run("backup", tmp_path / "later", database)
    assert now not in copied  # it went on, and the copy says nothing of that


def test_what_is_cut_short_changes_nothing_and_is_called_damaged(
    postgres: Postgres, tmp_path: Path
) -> None:
    dump = a_dump(postgres, tmp_path, "whole")
    dump.write_bytes(dump.read_bytes()[:-2000])
    dump.with_suffix(".manifest").unlink()  # with it, a cut within one block is repaired
    empty = postgres.new_database("spared")
    told = asked("restore", dump, empty)
    assert (told.returncode, "damaged" in told.stderr) == (2, True)
    with psycopg.connect(empty) as line:
        assert line.execute(
            "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"
        ).fetchone() == (0,)


@pytest.mark.long
def test_a_dump_goes_into_a_folder_and_a_folder_into_a_database(
    postgres: Postgres, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("DATA", str(tmp_path / "data"))
    dump = a_dump(postgres, tmp_path, "there")
    heads = run("restore", dump, "")
    assert run("backup", tmp_path / "sticks", "") == heads != []
    with psycopg.connect(postgres.address(), autocommit=True) as line:
        line.execute("CREATE ROLE hubs LOGIN")
    back = postgres.new_database("back", "OWNER hubs")
    assert run("restore", tmp_path / "sticks", back) == heads
    # A superuser has restored it, and the hubs' own role can use it.
    with a_cluster(tmp_path / "served", back.replace("hub@", "hubs@"), "", 1, ForkedHub) as (hub,):
        hub.start()
    assert "holds sessions already" in asked("restore", tmp_path / "sticks", back).stderr


def a_dump(postgres: Postgres, folder: Path, name: str) -> Path:
    """Back up a database in which a session is prepared."""
    database = postgres.new_database(name)
    with a_cluster(folder, database, "", 1, ForkedHub) as (hub,):
        prepare_vote(hub)
    run("backup", folder / "copies", database)
    (dump,) = (folder / "copies").glob("*.dump")
    return dump
