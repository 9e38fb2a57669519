"""The broadcast's bench, in small, and its players against a portal that has nothing for them."""

import pytest

from bench import broadcast, office, rounds
from bench.broadcast_players import watch
from tests.hub.served import closed_port

pytestmark = pytest.mark.slow


@pytest.mark.long
@pytest.mark.timeout(300)
@pytest.mark.usefixtures("bundled")
def test_a_crowd_gets_the_picture_beside_a_vote(tmp_path, monkeypatch):
    for name, value in {"QUICK_CROWDS": (5,), "QUICK_SECONDS": 6.0, "ROUNDS": 3}.items():
        monkeypatch.setattr(broadcast, name, value)
    monkeypatch.setattr(office, "SCREENS", 90)
    monkeypatch.setattr(rounds, "FLOOR_MOST", 1e9)
    monkeypatch.setattr(rounds, "BUSY_MOST", 1e9)
    [step] = broadcast.measure(tmp_path, quick=True)["steps"]
    assert step["megabits"] > 0.3
    assert step["fanout_x"] > 0


def test_a_player_that_gets_nothing_is_disturbed():
    with closed_port() as port:
        assert watch(port, 3, 0.1).disturbed == 3
