"""The office's bench, in small: its clerks really do all of their work while ballots go round."""

from contextlib import contextmanager

import pytest

from bench import clerks, office, rounds
from tests.nghitruong.cli.typed import asked, done
from tests.support.servers import wait_until

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(120), pytest.mark.usefixtures("bundled")]


@contextmanager
def until_a_form_is_saved(staff):
    with clerks.at_work(staff):
        yield
        wait_until(lambda: staff[0].done["form"], 300)


@pytest.mark.long
def test_every_kind_of_work_is_done_and_leaves_an_office_that_verifies(tmp_path, monkeypatch):
    small = {"CLERKS": 1, "SCREENS": 90, "GUESTS": 5, "QUICK_TURNS": 1, "ROUNDS": 3, "WARM": 0}
    for name, value in (small | {"LEAST_PACE": 0, "at_work": until_a_form_is_saved}).items():
        monkeypatch.setattr(office, name, value)
    monkeypatch.setattr(clerks, "PAUSE_SECONDS", 0.1)
    monkeypatch.setattr(rounds, "FLOOR_MOST", 1e9)
    monkeypatch.setattr(rounds, "BUSY_MOST", 1e9)
    figures = office.measure(tmp_path, quick=True)
    assert set(office.BARS) <= set(figures)
    assert 0 < figures["loaded"]["fanout_ms"] < figures["loaded"]["from_press_ms"]
    work = figures["office"]["done"]
    assert set(work) == {"list", "filter", "search", "form", "import", "export"}
    assert figures["office"]["guests"] == 5 + clerks.IMPORTED_ROWS + work["form"]
    assert "Office:" in done(asked("verify", "--data", tmp_path / "data"))
