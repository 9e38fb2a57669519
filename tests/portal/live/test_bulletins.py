"""Every moment of the stored journals makes a bulletin that arrives and can be drawn."""

import json
from functools import partial
from pathlib import Path
from types import SimpleNamespace

import msgspec
import pytest

from hub.bulletin import Bulletin
from hub.catalogue import text
from hub.feed import encode
from hub.meeting.base import Stamp
from hub.meeting.registry import decode_event
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import apply_event
from nghitruong.app.bulletins import public_summary
from portal.live.public_state import LiveView
from portal.live.regions import BAND, PAGE, regions
from tests.portal.live.published import session

GOLDEN = Path(__file__).parents[2] / "hub/golden"
JOURNALS = sorted(it.name for it in GOLDEN.glob("*.jsonl") if len(it.suffixes) == 1)


@pytest.mark.long
@pytest.mark.parametrize("name", JOURNALS)
def test_a_stored_journal_is_told_without_its_closed_votes(name):
    meeting, visit = Meeting(), SimpleNamespace(t=partial(text, "en"), language="en")
    for row in map(json.loads, (GOLDEN / name).read_bytes().splitlines()):
        meeting = apply_event(meeting, decode_event(row[5].encode()), Stamp(*row[:3], row[7]))
        told = Bulletin(meeting.at, 1, *public_summary(meeting))
        assert msgspec.msgpack.decode(encode(told), type=Bulletin) == told
        shown = LiveView(told.sitting, told.now, False, session(), told.business)
        drawn = regions(visit, shown, BAND + PAGE)
        for vote in told.business.results if told.business else ():
            assert not any(it.held(vote.id) for it in meeting.privacy.veils)
            assert bool(vote.lines) == (vote.outcome == "counted")
            assert all(it.name in drawn["live-results"] for it in vote.lines)
