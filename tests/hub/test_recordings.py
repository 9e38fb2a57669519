"""The hub has recorded sittings cut by a process of its own, and says when that can't be done."""

import asyncio
import fcntl
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from hub import settings
from hub.app import recordings
from hub.app.recordings import RecordingCutter
from hub.meeting.media.clips import ASKED, Step
from hub.meeting.state.meeting import Meeting
from hub.processor import MeetingProcessor
from media.clips.workspace import LOCK, Workspace
from tests.hub.forked import ForkedHub
from tests.hub.served import Hub, a_hub
from tests.media.clips.tones import Recording, tone
from tests.office.decisions.record.recordings.recorded import held
from tests.support.servers import wait_until

pytestmark = [pytest.mark.timeout(120), pytest.mark.no_cover]


@pytest.fixture
def hub(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Hub]:
    for name in ("POLL_SECONDS", "QUIET_SECONDS"):
        monkeypatch.setattr(recordings, name, 0.05)
    with a_hub(tmp_path, ForkedHub) as made:
        yield made


def meeting_of(hub: Hub) -> Meeting:
    processor = MeetingProcessor(1, hub.engine, hub.clock, lambda *_: None)
    processor.load()
    processor.close()
    return processor.meeting


@pytest.fixture
def recording(hub: Hub) -> Recording:
    made = Recording(hub.data / "recordings" / "1" / "B1", held(hub))
    made.voice("p-A5", 2.0, tone(440, 4))
    return made


async def working(hub: Hub, until: Callable[[], bool]) -> None:
    """Let the hub's part work until something holds."""
    meeting = meeting_of(hub)
    part = RecordingCutter(settings.load(hub.data, hub.environment), lambda: {1: meeting})
    task = asyncio.create_task(part.run())
    await asyncio.to_thread(wait_until, until, 90)
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)


@pytest.mark.long
async def test_what_can_not_be_cut_is_given_up_until_it_is_asked_for(
    hub: Hub, recording: Recording, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(recordings, "TRIES", 2)
    desk = Workspace(recording.folder)
    (recording.made / "floor.opus").mkdir(parents=True)  # where the mix is to lie

    def stands_at(step: Step) -> bool:
        told = desk.read_progress()
        return told is not None and told.step is step

    await working(hub, lambda: stands_at(Step.FAILED))
    assert (recording.made / "speech-5.mp3").is_file()
    (recording.made / "floor.opus").rmdir()
    (recording.made / ASKED).touch()
    await working(hub, lambda: stands_at(Step.DONE))
    assert not (recording.made / ASKED).exists()


@pytest.mark.slow
async def test_a_hub_that_ends_takes_the_cutting_with_it_and_the_next_one_goes_on(
    hub: Hub, recording: Recording
) -> None:
    desk = Workspace(recording.folder)
    await working(hub, desk.is_busy)
    assert not desk.is_busy()
    told = desk.read_progress()
    assert told is None or not told.over
    await working(
        hub, lambda: (told := desk.read_progress()) is not None and told.step is Step.DONE
    )


async def test_what_somebody_else_is_cutting_is_left_to_them(
    hub: Hub, recording: Recording
) -> None:
    recording.made.mkdir()
    with (recording.made / LOCK).open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        meeting = meeting_of(hub)
        part = RecordingCutter(settings.load(hub.data, hub.environment), lambda: {1: meeting})
        await asyncio.to_thread(wait_until, lambda: recordings.is_quiet(recording.folder), 90)
        assert part._next_job() is None
    assert not Workspace(recording.folder).is_busy()
    assert part._next_job() is not None
