"""One sitting with its recordings, for the pages that play them."""

from typing import NamedTuple
from urllib.parse import quote

from hub.meeting.state.meeting import Sitting
from office.decisions.record.recordings.storage import RecordingFolder
from office.sessions.session.access import SessionContext


class SittingContext(NamedTuple):
    held: SessionContext
    sitting: Sitting
    shelf: RecordingFolder

    @property
    def path(self) -> str:
        return f"{self.held.path}/recordings/{quote(self.sitting.id, safe='')}"
