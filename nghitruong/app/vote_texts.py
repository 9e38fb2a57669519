"""Journal which document versions a vote is on.

This runs in its own task, so a slow or damaged office database never delays a vote.
"""

import asyncio
from collections.abc import Iterable, Mapping
from contextlib import suppress

from sqlalchemy import Engine

from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext, Event
from hub.meeting.deadlines import derived_id
from hub.meeting.kinds import Stage
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote, VoteText
from hub.meeting.votes.texts import RecordVoteTexts, text_items
from hub.meeting.votes.votes import OVER
from hub.processor import MeetingProcessor
from nghitruong.app.live import LiveMeeting
from office.sessions.documents.vote_texts import find_texts

POLL_SECONDS = 1.0


class VoteTextMonitor:
    """Polls the office while a vote on a draft is before a room."""

    def __init__(self, office: Engine, meetings: Mapping[int, LiveMeeting]) -> None:
        self._office = office
        self._meetings = meetings
        self._changed = asyncio.Event()

    def notify(self, events: Iterable[Event]) -> None:
        """Poll at once after any event but a ballot: a vote may have been prepared."""
        if not all(event.paced for event in events):
            self._changed.set()

    async def run(self) -> None:
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(POLL_SECONDS):
                    await self._changed.wait()
            self._changed.clear()
            for live in list(self._meetings.values()):
                if live.processor.meeting.session.stage is not Stage.CLOSED:
                    await self._update(live.processor)

    async def _update(self, processor: MeetingProcessor) -> None:
        meeting = processor.meeting
        for vote in (meeting.votes[room.vote] for room in meeting.rooms.values() if room.vote):
            if vote.stage in OVER or not (vote.texts or text_items(meeting, vote)):
                continue
            try:
                texts = await asyncio.to_thread(self._find, processor.number, meeting, vote)
            except UserError:  # the office's pages say what is wrong with its database
                return
            if texts != vote.texts:
                # Hubs that saw the same state send the same id, so a slow one overwrites nothing.
                id = derived_id("texts", vote.id, vote.texts_event)
                command = RecordVoteTexts(room=vote.room, vote=vote.id, texts=texts)
                processor.submit(
                    CommandContext(HUB_ACTOR, processor.clock.now()), id, command, lambda _: None
                )

    def _find(self, session: int, meeting: Meeting, vote: Vote) -> tuple[VoteText, ...]:
        with self._office.connect() as connection:
            return find_texts(connection, session, meeting, vote)
