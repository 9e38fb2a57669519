"""What a floor keeps beside its speeches: time spoken, and open microphones."""

from msgspec import Struct

from hub.meeting.kinds import MicrophoneMode


class SpeakingTime(Struct, frozen=True, kw_only=True):
    """What one person has spoken so far in the session, in microseconds."""

    used: int = 0
    turns: int = 0


class Microphones(Struct, frozen=True, kw_only=True):
    """Whose microphones are open beside the speaker's own, in the order they were opened.

    `cut` are those the chair has cut: only the chair, or the floor, lets them be heard again.
    """

    mode: MicrophoneMode = MicrophoneMode.CHAIR_APPROVED
    limit: int = 1
    open: tuple[str, ...] = ()
    asking: tuple[str, ...] = ()
    cut: tuple[str, ...] = ()
