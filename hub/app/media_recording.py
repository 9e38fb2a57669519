"""Show screens and the desk whether a sitting is actually being recorded."""

from hub import wire
from hub.fanout import Fanout
from hub.media_frames import Recording, RecordingState
from hub.meeting.media.recording import Recorded
from media.control.messages import InForce

TROUBLES: dict[str, RecordingState] = {
    "full": "full",
    "failed": "failed",
    "behind": "behind",
    "nothing": "nothing",
    "soundless": "soundless",
}


class RecordingIndicator:
    """The recording state. It is on only while the media process confirms it."""

    def __init__(self, fanout: Fanout) -> None:
        self._fanout = fanout
        self._confirmation: InForce | None = None
        self.shown = False

    def confirm(self, confirmation: InForce | None) -> None:
        """Store the latest confirmation, or None if there is none."""
        self._confirmation = confirmation

    def show(self, *, anew: bool) -> None:
        """Broadcast the indicator if it changed. With `anew`, also repeat it while it is on."""
        on = (
            self._confirmation is not None
            and bool(self._confirmation.recorded)
            and self._confirmation.trouble != "nothing"
        )
        if on != self.shown or (on and anew):
            self.shown = on
            self._fanout.broadcast(wire.frame(wire.encode(Recording(on=on))))

    def state(self, recorded: Recorded | None) -> RecordingState:
        """Compare what should be recorded with what the media process confirms."""
        if recorded is None:
            return "off"
        if self._confirmation is None:
            return "missing"
        if self._confirmation.trouble:
            return TROUBLES.get(self._confirmation.trouble, "failed")
        return "on" if self._confirmation.recorded == recorded.sitting else "starting"
