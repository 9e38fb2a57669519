"""What `test_captions.py` shares with other tests."""

from pathlib import Path

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloorTo
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.served import Hub
from tests.media.clips.tones import Recording
from tests.office.decisions.record.recordings.recorded import HERE
from tests.office.decisions.record.transcripts.reciting import spoken

SPEAKING = (
    (CLERK, HERE),
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, StartItem(item="2")),
    (CHAIR, GiveFloorTo(person="A5")),
)
CLOSE = DecidePrivacy(sitting="B1", closed=True, reason="công tác nhân sự")


def captioning(hub: Hub, model: Path | str) -> None:
    """Start a hub whose recording already holds the next minute and a half."""
    hub.environment |= {"NGHITRUONG_SPEECH_MODEL": str(model), "NGHITRUONG_SPEECH_CAPTIONS": "true"}
    recording = Recording(hub.doors.settings.recordings_dir / "1" / "B1", hub.clock.now())
    recording.voice("r-hall", 0, spoken() * 40)
    hub.start()
