"""Lists of sessions are told from a few events, and say what the whole journal says."""

import re
from pathlib import Path

import pytest

from db.journal import OUTLINE_EVENTS
from db.summaries import ITEM_EVENTS
from hub.meeting.base import Stamp
from hub.meeting.kinds import ItemStage
from hub.meeting.sitting.outline import outline_of
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import apply_event
from tests.hub.golden.helpers import JOURNALS
from tests.hub.golden.journals import lines_of, steps

pytestmark = pytest.mark.slow

NAMES = frozenset(re.findall(r"\w+(?=')", OUTLINE_EVENTS))


@pytest.mark.parametrize("path", JOURNALS, ids=lambda path: path.stem)
def test_after_every_event_the_few_say_as_much_as_all(path: Path) -> None:
    told = worded = Meeting()
    for event, whole in steps(lines_of(path)):
        if type(event).__name__ in NAMES:
            told = apply_event(told, event, Stamp(whole.number, whole.at, ""))
        assert outline_of(told) == outline_of(whole)
        if type(event).__name__ in ITEM_EVENTS:
            worded = apply_event(worded, event, Stamp(whole.number, whole.at, ""))
        assert words_of(worded) == words_of(whole)


def words_of(meeting: Meeting) -> set[tuple[object, ...]]:
    return {
        (one.id, one.title, one.presenter, one.resolution, one.stage is ItemStage.DROPPED)
        for one in meeting.items.values()
    }
