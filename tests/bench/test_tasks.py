"""The bench of tasks, in small: it reaches the pages of each of its people."""

import pytest

from bench import tasks

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(900),
    pytest.mark.usefixtures("bundled"),
]


def test_no_link_is_broken_and_each_view_is_timed(tmp_path, monkeypatch):
    monkeypatch.setattr(tasks, "TASKS", 500)
    figures = tasks.measure(tmp_path, quick=True)
    reached = " ".join(figures["each_ms"])
    for part in ("/board", "/calendar", "/kpi", "/supervision/", "syt.lam /office/work/"):
        assert part in reached
    assert 0 < figures["median_ms"] <= figures["slowest_ms"]
