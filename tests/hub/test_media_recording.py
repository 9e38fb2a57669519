"""The mark of a recording stands on the screens while the media process says that it records."""

import json

import pytest

from hub.app.media_recording import RecordingIndicator
from hub.fanout import Fanout
from hub.media_frames import RecordingState
from hub.meeting.media.recording import Recorded
from hub.meeting.people import Party
from hub.metrics import HubMetrics
from media.control.messages import InForce
from tests.hub.meeting.sentences import Sitting85

RECORDED = Recorded("B1", (Party(room="hall"),))


class Board(Fanout):
    """An audience that remembers what every screen was told."""

    def __init__(self) -> None:
        super().__init__(Sitting85().meeting, HubMetrics())
        self.told: list[bool] = []

    def broadcast(self, data: bytes, eyes: object = None) -> None:
        assert eyes is None
        self.told.append(json.loads(data[data.index(b"{") :])["on"])


@pytest.mark.parametrize(
    ("said", "state"),
    [
        (None, "missing"),
        (InForce("1", 5), "starting"),
        (InForce("1", 5, "B1"), "on"),
        (InForce("1", 5, "B2"), "starting"),
        (InForce("1", 5, "", "full"), "full"),
        (InForce("1", 5, "", "failed"), "failed"),
        (InForce("1", 5, "B1", "behind", 7), "behind"),
        (InForce("1", 5, "B1", "nothing"), "nothing"),
        (InForce("1", 5, "B1", "soundless"), "soundless"),
        (InForce("1", 5, "", "something new"), "failed"),
    ],
)
def test_the_desk_is_told_how_it_stands(said: InForce | None, state: RecordingState) -> None:
    mark = RecordingIndicator(Board())
    mark.confirm(said)
    assert mark.state(RECORDED) == state
    assert mark.state(None) == "off"


def test_the_mark_comes_and_goes_with_the_word_of_the_media_process() -> None:
    board = Board()
    mark = RecordingIndicator(board)
    for said in (None, InForce("1", 5), InForce("1", 6, "B1"), InForce("1", 7, "B1")):
        mark.confirm(said)
        mark.show(anew=False)
    assert board.told == [True]
    mark.show(anew=True)  # somebody has come
    assert board.told == [True, True]
    mark.confirm(None)
    mark.show(anew=True)
    assert board.told == [True, True, False]


def test_no_mark_stands_while_nothing_comes_in() -> None:
    mark = RecordingIndicator(Board())
    for trouble, shown in (("nothing", False), ("soundless", True), ("", True), ("nothing", False)):
        mark.confirm(InForce("1", 5, "B1", trouble))
        mark.show(anew=False)
        assert mark.shown is shown
