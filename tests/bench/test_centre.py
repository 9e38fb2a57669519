"""The bench of the centre, in small: it reaches the desk, the lists and a body's cases."""

import pytest

from bench import centre

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(900),
    pytest.mark.usefixtures("bundled"),
]


def test_no_link_is_broken_and_each_list_is_timed(tmp_path, monkeypatch):
    monkeypatch.setattr(centre, "CASES", 500)
    figures = centre.measure(tmp_path, quick=True)
    reached = " ".join(figures["each_ms_and_cpu_ms"])
    for part in ("/centre/list", "/wall/list", "/office/cases", "/nearby", "/open311", "/api/data"):
        assert part in reached
    assert max(it["due"] for it in figures["recounted"].values()) > 50
    assert 0 < figures["median_ms"] <= figures["slowest_ms"]
