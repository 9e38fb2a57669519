"""Keep the snapshots of the loaded sessions recent."""

import asyncio
import logging
from collections.abc import Mapping

from hub.app.snapshots import SnapshotStore
from hub.batch import BrokenJournal, Checkpoint
from hub.meeting.kinds import VoteStage
from hub.memory import release_free_memory
from nghitruong.app.live import LiveMeeting

log = logging.getLogger(__name__)

CHECK_SECONDS = 10.0
EVENTS_BETWEEN = 2_000  # so few are replayed in hundredths of a second


class SnapshotSaver:
    def __init__(self, store: SnapshotStore, meetings: Mapping[int, LiveMeeting]) -> None:
        self._store = store
        self._meetings = meetings
        self._saved: dict[int, int] = {}  # each session's last event in a snapshot

    def load(self, session: int) -> Checkpoint:
        checkpoint = self._store.load(session)
        self._saved[session] = checkpoint.head.number
        return checkpoint

    async def run(self) -> None:
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            await self.save_due()

    async def save_due(self) -> None:
        """Save the sessions that have grown, unless a vote is open anywhere."""
        loaded = {
            session: Checkpoint(live.processor.meeting, live.processor.head)
            for session, live in self._meetings.items()
        }
        votes = (vote for meeting, _ in loaded.values() for vote in meeting.votes.values())
        if any(vote.stage is VoteStage.OPEN for vote in votes):
            return
        self._saved = {key: last for key, last in self._saved.items() if last and key in loaded}
        await asyncio.to_thread(self._store.keep_only, set(self._saved))
        for session, checkpoint in loaded.items():
            if checkpoint.head.number - self._saved.get(session, 0) >= EVENTS_BETWEEN:
                self._saved[session] = checkpoint.head.number
                try:
                    await asyncio.to_thread(self._store.save, session, checkpoint)
                except BrokenJournal as error:
                    log.error("no snapshot: %s", error)
                except Exception as error:  # a sitting goes on without this cache
                    log.warning("no snapshot: %s", type(error).__name__)
                await asyncio.to_thread(release_free_memory)
