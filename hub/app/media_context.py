"""What a screen that sends or receives needs of its meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Protocol

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine

    from hub.app.hearing import Hearing
    from hub.app.lobby import LobbyWatch
    from hub.app.showing import Around
    from hub.meeting.state.meeting import Meeting
    from media.frames import Question


class MediaContext(Protocol):
    """The way to sound and picture, for one meeting."""

    name: str  # of the meeting, as the media process knows it
    hearing: Hearing
    lobby: LobbyWatch

    async def request(self, question: Callable[[int], Question]) -> str:
        """Ask for something; raise Turned where it can't be done."""

    def start(self, work: Coroutine[Any, Any, None]) -> None:
        """Let work be done beside the conversation."""

    @property
    def meeting(self) -> Meeting: ...

    @property
    def around(self) -> Around: ...
