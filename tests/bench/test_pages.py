"""The runs of a series fill their data once."""

from types import SimpleNamespace
from unittest.mock import Mock

from bench.pages import KEPT_DATA, filled


def fill(folder):
    (folder / "rows").write_text("filled")


def test_a_later_run_starts_from_the_data_as_it_was_filled(tmp_path, monkeypatch):
    monkeypatch.setenv(KEPT_DATA, str(tmp_path / "kept"))
    for name, filling in (("first", fill), ("second", None)):
        data = tmp_path / name
        data.mkdir()
        filled(Mock(data=data, doors=SimpleNamespace(settings=data)), filling)
        assert (data / "rows").read_text() == "filled"
        (data / "rows").write_text("changed by the run")
