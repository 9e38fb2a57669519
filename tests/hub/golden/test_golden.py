"""What an earlier version wrote is still read, is still sealed, and still means the same."""

import json
import re
from pathlib import Path
from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from db.journal import GENESIS, Entry, digest_of
from hub.meeting.registry import EVENTS, decode_event, encode_event
from hub.meeting.sitting.closed import was_private
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.privacy_state import Privacy
from hub.meeting.viewers import ViewerKind
from tests.hub.golden.helpers import JOURNALS
from tests.hub.golden.journals import lines_of, pictures, replayed, steps
from tests.hub.meeting.confidences import Confidences

# What was shown wrongly then.
CORRECTED = {
    ("v2-000", "scene.next_person: A7 has become None"),  # he was not there
    ("v1-155", "agenda.next: 3 has become new-152"),  # an added item was passed over
    ("v1-155", "scene.next_item: 3 has become new-152"),
    # What earlier sittings had left took no time.
    ("v1-002", "agenda.rest: 1560000000 has become 6660000000"),
    ("v1-155", "agenda.rest: 0 has become 7260000000"),
    ("v2-000", "agenda.rest: 0 has become 2141000000"),
    ("v3-000", "agenda.rest: 0 has become 4500000000"),
}
# In every journal: a repealed law was cited for the same threshold.
RECITED = re.compile(r"65/2025/QH15 has become .*72/2025/QH15$|2025-03-01 has become 2025-06-16$")


def missing(then: Any, now: Any, place: str = "") -> list[str]:
    """Return where something that was seen then is seen no more, or is seen otherwise."""
    if isinstance(then, dict) and isinstance(now, dict):
        return [
            fault
            for key, value in then.items()
            for fault in missing(value, now.get(key), f"{place}.{key}")
        ]
    if isinstance(then, list) and isinstance(now, list) and len(then) == len(now):
        return [
            fault
            for at, (value, other) in enumerate(zip(then, now, strict=True))
            for fault in missing(value, other, f"{place}[{at}]")
        ]
    return [] if then == now else [f"{place}: {then} has become {now}"]


def test_every_kind_of_event_is_in_one() -> None:
    named = {line[4] for path in JOURNALS for line in lines_of(path)}
    assert {event.__name__ for event in EVENTS} - named == set()


@pytest.mark.parametrize("path", JOURNALS, ids=lambda path: path.stem)
def test_its_seals_hold(path: Path) -> None:
    before = GENESIS
    for *entry, body, salt, digest in lines_of(path):
        before = digest_of(before, Entry._make([*entry, body.encode()]), bytes.fromhex(salt))
        assert before.hex() == digest


@pytest.mark.parametrize("path", JOURNALS, ids=lambda path: path.stem)
def test_its_events_are_read_and_would_be_written_with_all_they_said(path: Path) -> None:
    for *_, name, body, _, _ in lines_of(path):
        event = decode_event(body.encode())
        assert type(event).__name__ == name
        assert missing(json.loads(body), msgspec.json.decode(encode_event(event))) == []


@pytest.mark.slow
@pytest.mark.parametrize("path", JOURNALS, ids=lambda path: path.stem)
def test_whoever_looks_sees_what_was_seen_then(path: Path) -> None:
    meeting = replayed(lines_of(path))
    # Of closed times those versions left out only past votes that were opened in one. All else is
    # compared whole, and the next test sees to what is taken out of it today.
    # Nor could they take back an item or a prepared vote.
    now = msgspec.to_builtins(
        pictures(replace(meeting, privacy=Privacy(), steps_back={})), str_keys=True
    )
    private = {
        key for key, one in meeting.votes.items() if was_private(meeting, one.opened_at or 0)
    }
    for past in filter(None, (now["hall votes"], now["public votes"])):
        past["order"] = [key for key in past["order"] if key not in private]
    for key, then in lines_of(path.with_suffix(".seen.jsonl")):
        faults = missing(then, json.loads(json.dumps(now[key])), key)
        faults = [one for one in faults if not RECITED.search(one)]
        assert [one for one in faults if (path.stem, one.split(" ", 1)[1]) not in CORRECTED] == []


@pytest.mark.slow
@pytest.mark.parametrize("path", JOURNALS, ids=lambda path: path.stem)
def test_its_closed_times_are_kept_like_new_ones(path: Path) -> None:
    confidences, meeting = Confidences(), Meeting()
    for event, after in steps(lines_of(path)):
        confidences.hear(event, meeting, after)
        meeting = after
    for key, part in pictures(meeting).items():
        assert not confidences.betrayed(ViewerKind(key.split()[0]), part), key
