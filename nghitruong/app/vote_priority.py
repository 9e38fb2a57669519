"""While a vote is open, keep the office's pages from pausing the event loop.

They share its interpreter. A full garbage collection would stop it for as long as it takes to visit
all that they have cached, and each busy thread makes it wait longer for the interpreter's lock.
The worker and commands share only its processor, and are told through `hub.vote_signal`.
"""

import asyncio
import gc
import sys
from contextlib import ExitStack, suppress
from pathlib import Path

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from hub.vote_signal import clear_vote_signal, signal_vote

YOUNG_COLLECTIONS_ONLY = (1_000, 1, 2**30)  # and small ones: at 5,000 they take up to 50 ms
SWITCH_SECONDS = 0.0005
PAGES_AT_ONCE = 2
SLOW_PATHS = ("/office", "/shelf/search", "/my/search")
TURN_SECONDS = 10.0  # after which a page is served without a turn


class VotePriority:
    def __init__(self, data_dir: Path) -> None:
        self._data_dir = data_dir
        self._voting: set[int] = set()
        self._usual_settings = ExitStack()
        self._turns = asyncio.Semaphore(PAGES_AT_ONCE)

    def is_voting(self) -> bool:
        return bool(self._voting)

    def set_voting(self, session: int, is_open: bool) -> None:
        if is_open and not self._voting:
            self._usual_settings.callback(gc.set_threshold, *gc.get_threshold())
            self._usual_settings.callback(sys.setswitchinterval, sys.getswitchinterval())
            self._usual_settings.callback(clear_vote_signal, self._data_dir)
            gc.set_threshold(*YOUNG_COLLECTIONS_ONLY)
            sys.setswitchinterval(SWITCH_SECONDS)
        if is_open and session not in self._voting:
            self._voting.add(session)
            signal_vote(self._data_dir)
        elif not is_open:
            self._voting.discard(session)
        if not self._voting:
            self._usual_settings.close()

    async def serve(self, app: ASGIApp, scope: Scope, receive: Receive, send: Send) -> None:
        """Make the office's pages in turns during a vote. Sending one takes no turn."""
        if not (
            self._voting and scope.get("method") == "GET" and scope["path"].startswith(SLOW_PATHS)
        ):
            await app(scope, receive, send)
            return
        with ExitStack() as turn:
            with suppress(TimeoutError):
                async with asyncio.timeout(TURN_SECONDS):
                    await self._turns.acquire()
                    turn.callback(self._turns.release)

            async def end_turn_and_send(message: Message) -> None:
                turn.close()
                await send(message)

            await app(scope, receive, end_turn_and_send)
