"""Tells the office's database of what a session corrects, takes back, moves or keeps closed."""

import asyncio
import logging
from collections.abc import Callable, Sequence
from contextlib import suppress

from sqlalchemy import Engine

from hub.meeting.base import BallotEvent, Event
from hub.meeting.personnel.sheet_results import SheetDeclared
from hub.meeting.questioning.promises import PromiseReworded, PromiseWithdrawn
from hub.meeting.questioning.questions import QuestionWithdrawn
from hub.meeting.sitting.closed import PrivacyDecided
from hub.meeting.sitting.outline import outline_of
from hub.meeting.sitting.session import SessionPlanned, SittingOpened
from hub.meeting.sitting.session_changes import SessionCorrected, SessionDeleted, SittingCorrected
from hub.meeting.sitting.sittings import SittingAdded, SittingClosed
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.vote_results import ResultDeclared, VoteAnnulled

log = logging.getLogger(__name__)

WAIT_SECONDS = 1.0  # a busy office holds up the chair's command for no longer
RETRY_SECONDS = 5.0
_CORRECTIONS = VoteAnnulled, PromiseReworded, PromiseWithdrawn, QuestionWithdrawn
_REPLANNING = SessionPlanned, SessionCorrected, SessionDeleted, SittingAdded, SittingCorrected


class PortalNotes:
    """Notes each session's latest corrections, and tries again while the office is away."""

    def __init__(self, office: Engine, journals: Engine, is_voting: Callable[[], bool]) -> None:
        self._office = office
        self._journals = journals
        self._noted: set[int] = set()
        self._is_voting = is_voting
        self._waiting: dict[int, Meeting] = {}
        self._wakeup = asyncio.Event()
        self._all_noted = asyncio.Event()

    def queue(self, number: int, meeting: Meeting) -> None:
        """Have the corrections of this state of a session noted."""
        self._waiting[number] = meeting
        self._all_noted.clear()
        self._wakeup.set()

    def on_load(self, number: int, meeting: Meeting) -> None:
        """Note a session's closed business, which an archive or an earlier release may lack."""
        if meeting.privacy.veils:
            self.queue(number, meeting)

    def on_commit(self, number: int, meeting: Meeting, events: Sequence[Event]) -> None:
        """Follow other hubs' corrections too, so that the last note is of the latest state."""
        if _any_corrects(meeting, events) or _closes_or_opens(meeting, events):
            self.queue(number, meeting)

    async def before_ack(self, number: int, meeting: Meeting, events: Sequence[Event]) -> None:
        """Note a correction before anybody learns of it, unless an open vote would have to wait."""
        moves_doors = _closes_or_opens(meeting, events) and any(
            isinstance(event, PrivacyDecided | SittingOpened | SittingClosed) for event in events
        )
        if (moves_doors or _any_corrects(meeting, events)) and not self._is_voting():
            self.queue(number, meeting)
            with suppress(TimeoutError):
                await asyncio.wait_for(self._all_noted.wait(), WAIT_SECONDS)

    async def run(self) -> None:
        """Write the notes until cancelled."""
        has_caught_up = False
        while True:
            self._wakeup.clear()
            try:
                await self._note_waiting()
                has_caught_up = has_caught_up or await asyncio.to_thread(self._catch_up)
            except Exception as error:  # the office's database may be down
                log.warning("the portal was not told of corrections: %s", type(error).__name__)
                await asyncio.sleep(RETRY_SECONDS)
            else:
                await self._wakeup.wait()

    async def _note_waiting(self) -> None:
        while self._waiting:
            number, meeting = next(iter(self._waiting.items()))
            await asyncio.to_thread(self._note, number, meeting)
            if self._waiting[number] is meeting:
                del self._waiting[number]
        self._all_noted.set()

    def _note(self, number: int, meeting: Meeting) -> None:
        from office.oversight.ledger.sync import drop_withdrawn
        from office.public.publishing.sessions import journal_notes
        from office.public.publishing.weeks import sittings
        from office.sessions.documents import closed_notes  # a hub starts without the office

        closed_notes.note(self._office, number, meeting)
        self._noted.add(number)
        journal_notes.note(self._office, number, meeting)
        sittings.note(self._office, number, outline_of(meeting))
        drop_withdrawn(self._office, number, meeting)

    def _catch_up(self) -> bool:
        from office.public.publishing.sessions import earlier_minutes, journal_notes
        from office.public.publishing.weeks import sittings
        from office.sessions.documents import closed_notes

        closed_notes.queue_catch_up(self._office, self._journals, self._noted)
        earlier_minutes.queue_mending(self._office)
        journal_notes.queue_catch_up(self._office)
        sittings.queue_catch_up(self._office)
        return True


def _closes_or_opens(meeting: Meeting, events: Sequence[Event]) -> bool:
    """Return whether an event other than a ballot was private, or took a matter up since."""
    veils, airings = meeting.privacy
    if not veils or all(isinstance(event, BallotEvent) for event in events):
        return False
    last = max(veils[-1].after.number, airings[-1].number if airings else 0)
    return last > meeting.number - len(events)


def _any_corrects(meeting: Meeting, events: Sequence[Event]) -> bool:
    """Return whether an event takes back or changes a result, a promise, a question or a plan."""
    is_new = meeting.number == len(events)
    kinds = _CORRECTIONS if is_new else (*_CORRECTIONS, *_REPLANNING)
    if any(isinstance(event, kinds) for event in events):
        return True
    declared = {event.vote for event in events if isinstance(event, ResultDeclared | SheetDeclared)}
    return bool(declared) and any(
        replacement.later in declared for replacement in results_of(meeting).replacements
    )
