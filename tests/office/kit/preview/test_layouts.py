"""Layouts are kept in either database, within bounds, and travel with the record."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from db.engine import live_engine
from db.migrate import upgrade
from office.kit.preview.layouts import MAX_LAYOUTS, LayoutStore
from office.kit.tabular.review import Layout
from tests.nghitruong.cli.typed import asked
from tests.office.sessions.session.importing.lists import LIST
from tests.support.servers import Postgres

pytestmark = pytest.mark.slow

NAMES, TITLES = Layout("people", {"A": "name"}), Layout("agenda", {"B": "title"})


@contextmanager
def memory(folder: Path, url: str = "", kind: str = "session") -> Iterator[LayoutStore]:
    engine = live_engine(folder, url)
    upgrade(engine)
    yield LayoutStore(engine, kind)
    engine.dispose()


@pytest.mark.parametrize("shared", [False, pytest.param(True, marks=pytest.mark.no_cover)])
def test_the_longest_unused_go_first(
    tmp_path: Path, request: pytest.FixtureRequest, shared: bool
) -> None:
    url = request.getfixturevalue("postgres").new_database("layouts") if shared else ""
    with memory(tmp_path, url) as ours, memory(tmp_path, url, "petitions") as theirs:
        theirs.keep({"0": NAMES}, 0)
        ours.keep({"old": NAMES, "used": NAMES}, 1)
        ours.keep({"used": TITLES}, 2)
        ours.keep({str(number): NAMES for number in range(MAX_LAYOUTS - 1)}, 3)
        ours.forget([str(number) for number in range(MAX_LAYOUTS)])
        assert (ours.recall(), theirs.recall()) == ({"used": TITLES}, {"0": NAMES})


def test_a_record_of_before_is_copied_and_upgraded(tmp_path: Path) -> None:
    older = live_engine(tmp_path / "old")
    upgrade(older, to="0009_corrected")
    older.dispose()
    assert asked("copy", tmp_path / "old", tmp_path / "new").returncode == 0
    with memory(tmp_path / "old") as upgraded:
        upgraded.keep({"s": NAMES}, 1)
        assert upgraded.recall() == {"s": NAMES}


@pytest.mark.no_cover
def test_layouts_outlast_backup_and_copy(tmp_path: Path, postgres: Postgres) -> None:
    data, stick, back = (tmp_path / name for name in ("data", "stick", "back"))
    url = postgres.new_database("copied_layouts")
    stick.mkdir()
    asked("import", "--data", data, "nghitruong/demo/council.json")
    with memory(data) as first:
        first.keep({"s": NAMES}, 1)
    asked("backup", "--data", data, stick)
    asked("restore", "--data", back, stick)
    asked("copy", back, url)
    with memory(tmp_path, url) as last:
        assert last.recall() == {"s": NAMES}
    again = asked("import", "--data", back, "nghitruong/demo/council.json", DATABASE_URL=url)
    assert "nothing has changed" in again.stderr
    (tmp_path / "list.csv").write_text(LIST, "utf-8")
    words = ("import", "--data", back, tmp_path / "list.csv", "--session", "1", "--accept")
    assert "was updated" in asked(*words, DATABASE_URL=url).stderr
