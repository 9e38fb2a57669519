"""What record and clips keep of speeches that were put off."""

from itertools import pairwise

from hub.meeting.base import SECOND, Stamp
from hub.record.chronicle import Chronicle
from hub.record.replay import Step
from office.decisions.record.recordings.rules import AudioTimeline
from tests.hub.golden.journals import FOLDER, lines_of, steps


def test_a_call_that_never_became_a_speech_is_in_neither() -> None:
    chronicle, heard = Chronicle(), AudioTimeline("B1")
    for (_, before), (event, after) in pairwise(steps(lines_of(FOLDER / "v9-hearing.jsonl"))):
        step = Step(Stamp(after.number, after.at, ""), event, before, after)
        chronicle.see(step)
        heard.see(step)
    assert {key: turn.spoken for key, turn in chronicle.turns.items()} == {"6": 5 * SECOND}
    assert list(heard.turns) == ["6"]
