"""Count secret ballot boxes after a vote closes, then destroy their keys."""

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial

from sqlalchemy import Engine
from sqlalchemy.exc import SQLAlchemyError

from db.box import SecretBox
from db.box_count import finalize_boxes
from db.faults import STORAGE_FAULTS
from hub.errors import UserError
from hub.meeting.base import Command
from hub.meeting.deadlines import derived_id
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.state.meeting import Meeting
from hub.processor import MeetingProcessor

type SubmitCommand = Callable[[str, Command], Awaitable[str]]


RETRY_SECONDS = 0.5


class BoxCounter:
    """Checks the boxes at startup and whenever a secret vote changes stage."""

    def __init__(self, processor: MeetingProcessor, box: SecretBox, send: SubmitCommand) -> None:
        self._processor = processor
        self._box = box
        self._submit = send
        self._stages: dict[str, tuple[VoteStage, bool]] = {}
        self._losses = 0
        self._wakeup = asyncio.Event()
        self._wakeup.set()  # check once at startup

    def on_commit(self, meeting: Meeting) -> None:
        """Wake the task if a commit opened, closed, unlocked or annulled a secret vote.

        After a loss of events, a key that was destroyed may be back in the database.
        """
        secret = (vote for vote in meeting.votes.values() if vote.form is Form.SECRET)
        stages = {vote.id: (vote.stage, bool(vote.box and vote.box.missing)) for vote in secret}
        if stages != self._stages or len(meeting.losses) != self._losses:
            self._stages = stages
            self._losses = len(meeting.losses)
            self._wakeup.set()

    async def run(self) -> None:
        """Count boxes, destroy keys and submit the results, until cancelled."""
        while True:
            await self._wakeup.wait()
            self._wakeup.clear()
            try:
                recorded = await self._count(self._processor.meeting)
            except SQLAlchemyError, OSError, UserError:  # UserError: libsodium is missing
                recorded = False
            if not recorded:  # the database was unreachable, so retry
                self._wakeup.set()
                await asyncio.sleep(RETRY_SECONDS)

    async def _count(self, meeting: Meeting) -> bool:
        """Settle the boxes. Return False if a storage failure rejected any result."""
        reasons = set[str]()
        for command in await self._processor.in_writer(partial(self._settle, meeting)):
            name = type(command).__name__
            command_id = derived_id(name, self._processor.number, meeting.number)
            reasons.add(await self._submit(command_id, command))
        return not reasons & STORAGE_FAULTS

    def _settle(self, meeting: Meeting, engine: Engine) -> list[Command]:
        return finalize_boxes(self._box, engine, self._processor.number, meeting)
