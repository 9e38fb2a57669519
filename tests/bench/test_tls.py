"""The load client and the floors over TLS, and the figures of both ways side by side."""

import pytest

from bench import ballots, load
from bench.rounds import Invalid, Unable
from bench.tls import NEGOTIATED, plain_and_tls


def test_a_disturbed_way_keeps_the_figures_of_both(tmp_path):
    def measure(_folder, *, tls):
        if not tls:
            raise Invalid("slow", {"x": 9, "bars": {"x": 2}})
        return {"x": 1, "bars": {"x": 2}}

    with pytest.raises(Invalid, match="plain: slow") as raised:
        plain_and_tls(tmp_path, measure)
    bars = {"x": 2, "x_tls": 2}
    assert raised.value.figures == {"x": 9, "x_tls": 1, "bars": bars, "tls": NEGOTIATED}


def test_missing_headers_are_named_by_their_package(tmp_path, monkeypatch):
    monkeypatch.setattr(load, "_has_openssl_headers", lambda: False)
    with pytest.raises(Unable, match="libssl-dev"):
        load.compiled("screens", tmp_path)


@pytest.mark.slow
def test_ballots_are_answered_over_tls_but_only_with_the_named_cipher(tmp_path, monkeypatch):
    load.compiled("screens", tmp_path)
    floor = ballots.ours("floor")
    with ballots.served(floor, tmp_path, 3, tls=True) as press:
        assert all(press().last > 0 for _ in range(2))
    monkeypatch.setattr(load, "NEGOTIATED", "another")
    with pytest.raises(Unable, match=NEGOTIATED), ballots.served(floor, tmp_path, 3, tls=True):
        pass
