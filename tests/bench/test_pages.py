"""The runs of a series fill their data once."""

from types import SimpleNamespace
from unittest.mock import Mock

from bench.pages import KEPT_DATA, filled


def fill(folder):
    (folder / "rows").write_text("filled")


def finish_jobs(hub):
    (hub.data / "made by a job").touch()
    return hub


def test_a_later_run_starts_from_the_data_as_it_was_filled(tmp_path, monkeypatch):
    monkeypatch.setenv(KEPT_DATA, str(tmp_path / "kept"))
    monkeypatch.setattr("bench.pages.wait_for_jobs", finish_jobs)
    for name, filling in (("first", fill), ("second", None)):
        data = tmp_path / name
        data.mkdir()
        hub = Mock(data=data, doors=SimpleNamespace(settings=data))
        hub.start.return_value = hub
        filled(hub, filling)
        assert (data / "rows").read_text() == "filled"
        (data / "rows").write_text("changed by the run")
    assert (tmp_path / "kept" / "made by a job").exists()
