"""What `test_decisions.py` shares with other tests."""

import pytest

from hub.meeting import views
from hub.meeting.base import HALL
from hub.meeting.viewers import ViewerKind
from tests.chair_console.gold.key import Json
from tests.chair_console.gold.troubled import TroubledSession

SEEDS = [
    *range(2),
    *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(2, 20)),
    *(pytest.param(seed, marks=pytest.mark.soak) for seed in range(20, 300)),
]


def shown(walk: TroubledSession, part: str, eyes: ViewerKind, **room: object) -> Json:
    return views.part_json(
        part, views.ViewContext(walk.meeting.with_room(HALL, **room), HALL, eyes)
    )
