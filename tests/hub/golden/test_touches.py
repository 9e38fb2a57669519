"""Whom an event leaves out sees nothing of their own change by it: their screens are not told."""

from pathlib import Path

import pytest

from hub.meeting.own_views import own_part
from hub.meeting.shape import Shape
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewer_roles import viewer_for
from hub.meeting.viewers import ViewerKind
from tests.hub.golden.helpers import JOURNALS
from tests.hub.golden.journals import lines_of, steps

pytestmark = pytest.mark.slow

SCREENS = ("tablet", "desk")


def owns(meeting: Meeting) -> dict[tuple[str, ViewerKind], Shape]:
    """Return what everybody sees of their own, on each screen they may sit before."""
    return {
        (person.id, eyes): own_part(meeting, person.id, person.room, eyes)
        for person in meeting.people.values()
        for screen in SCREENS
        if (eyes := viewer_for(screen, meeting.roles_of(person.id), meeting, person.id))
    }


@pytest.mark.parametrize("path", JOURNALS, ids=lambda path: path.stem)
def test_what_is_ones_own_changes_by_no_event_that_leaves_one_out(path: Path) -> None:
    seen: dict[tuple[str, ViewerKind], Shape] = {}
    for event, meeting in steps(lines_of(path)):
        told = set(event.touches(meeting))
        now = owns(meeting)
        wrong = [who for who, part in now.items() if seen.get(who, part) != part]
        assert {who for who, _ in wrong} <= told, (meeting.number, event)
        seen = now
