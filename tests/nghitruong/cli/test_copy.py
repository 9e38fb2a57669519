"""A record goes from the folder to the database and back, and is the same everywhere."""

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

from hub.auth.audit import ActingUser
from hub.meeting.kinds import Form
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.derived_columns import empty_text_values
from office.sessions.guests.tables import guests
from tests.hub.crowd import prepare_vote
from tests.hub.forked import ForkedHub
from tests.hub.served import a_hub, closed_port
from tests.nghitruong.cli.copy_helpers import nghitruong
from tests.support.servers import Postgres

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(120)]


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    with a_hub(tmp_path / "here", ForkedHub) as hub:
        prepare_vote(hub)
        prepare_vote(hub, form=Form.SECRET)
    return tmp_path / "here"


def heads(told: subprocess.CompletedProcess[str]) -> dict[int, str]:
    assert told.returncode == 0, told.stderr
    lines: list[dict[str, Any]] = json.loads(told.stdout)["sessions"]
    return {line["session"]: line["head"] for line in lines}


@pytest.mark.long
def test_there_and_back(folder: Path, postgres: Postgres, tmp_path: Path) -> None:
    database = postgres.new_database("there")
    there = heads(nghitruong("copy", folder, database, "--json"))
    back = heads(nghitruong("copy", database, tmp_path / "back", "--json"))
    proven = heads(nghitruong("verify", "--data", tmp_path, "--json", DATABASE_URL=database))
    here = heads(nghitruong("verify", "--data", folder, "--json"))
    again = heads(nghitruong("verify", "--data", tmp_path / "back", "--json"))
    assert set(here) == {1, 2}
    assert here == there == proven == back == again


@pytest.mark.long
def test_one_session_alone(folder: Path, postgres: Postgres) -> None:
    database = postgres.new_database("alone")
    assert set(heads(nghitruong("copy", folder, database, "--session", 2, "--json"))) == {2}
    again = nghitruong("copy", folder, database, "--session", 2)
    assert (again.returncode, "session 2 already" in again.stderr) == (2, True)
    assert set(heads(nghitruong("copy", folder, database, "--session", 1, "--json"))) == {1}


@pytest.mark.long
def test_what_is_copied_is_served_and_signed_in_to(folder: Path, postgres: Postgres) -> None:
    database = postgres.new_database("served")
    heads(nghitruong("copy", folder, database, "--json"))
    with a_hub(folder.parent / "hub", ForkedHub, DATABASE_URL=database) as hub:
        hub.start()
        by_audit = nghitruong("export", "--data", folder.parent / "hub", DATABASE_URL=database)
    assert by_audit.returncode == 0, by_audit.stderr


def test_refused_and_nothing_changed(folder: Path, postgres: Postgres, tmp_path: Path) -> None:
    database = postgres.new_database("taken")
    heads(nghitruong("copy", folder, database, "--json"))
    with closed_port() as port:
        for source, target, said in (
            (tmp_path / "nothing", tmp_path / "new", "no record"),
            (folder, database, "holds sessions already"),
            (folder, f"postgresql://hub@127.0.0.1:{port}/none", "can't be reached"),
        ):
            told = nghitruong("copy", source, target)
            assert told.returncode == 2
            assert said in told.stderr


def test_a_target_with_office_work_but_no_session_is_refused(folder: Path, tmp_path: Path) -> None:
    (target := tmp_path / "there").mkdir()
    office = open_office(target, "")
    with change(office, ActingUser("VP01", ""), 1) as tx:
        tx.insert(guests, **empty_text_values(guests) | {"name": "Lê Thị Hoa"})
    office.dispose()
    told = nghitruong("copy", folder, target)
    assert (told.returncode, "or office work" in told.stderr) == (2, True)


def test_a_record_that_is_served_is_left_alone(folder: Path, postgres: Postgres) -> None:
    with a_hub(folder, ForkedHub) as hub:
        hub.start()
        told = nghitruong("copy", folder, postgres.new_database("busy"))
    assert (told.returncode, "Another process serves" in told.stderr) == (2, True)
