"""What has happened in a session, kept while its journal is read: what the state itself forgets."""

from typing import Any, NamedTuple

import msgspec

from hub.meeting.agenda.agenda import ItemFinished, ItemReopened, ItemStarted
from hub.meeting.agenda.agenda_tree import new_item_id
from hub.meeting.agenda.insertion import ItemInserted
from hub.meeting.agenda.programme import ItemChanged, ItemDropped, ItemMoved
from hub.meeting.agenda.step_back import ON_ITEMS
from hub.meeting.base import Event, Stamp
from hub.meeting.personnel.election_results import ElectionApproved
from hub.meeting.personnel.elections import (
    CandidateNominated,
    CandidatesClosed,
    CandidateWithdrawn,
    ElectionPlanned,
)
from hub.meeting.rules.rule_book import RulesChanged
from hub.meeting.rules.setting_table import SettingsChanged
from hub.meeting.sitting.attendance import AttendanceRecorded, CheckedIn
from hub.meeting.sitting.closed import PrivacyDecided
from hub.meeting.sitting.membership import PersonAdded, PersonChanged
from hub.meeting.sitting.notices import CallAnswered, CallMade, MessageSent
from hub.meeting.sitting.roll_updates import AttendanceCleared
from hub.meeting.sitting.rooms import PresidingHandedOver, RoomAdded
from hub.meeting.sitting.session import SessionPlanned, SittingOpened
from hub.meeting.sitting.session_changes import SessionCorrected, SittingCorrected
from hub.meeting.sitting.sittings import (
    ResumptionChanged,
    SittingAdded,
    SittingClosed,
    SittingResumed,
    SittingSuspended,
)
from hub.meeting.sitting.standby import TwoCopiesKept, WentOnWithOneCopy
from hub.meeting.speaking.clocks import spoken
from hub.meeting.speaking.floor_return import never_held
from hub.meeting.speaking.undo import Undone
from hub.meeting.speaking.written_opinions import OpinionWritten
from hub.meeting.state.meeting import Item, Meeting, Speech
from hub.meeting.state.notice_state import Notice
from hub.meeting.verifiable.key_ceremony import (
    KeysDischarged,
    KeyWiped,
    SealingBegun,
    SealingRejected,
)
from hub.meeting.votes.losses import EventsLost, LossAccepted
from hub.record.may_leave import only_listed
from hub.record.replay import Step

OF_ITEMS = (ItemStarted, ItemFinished, ItemReopened, ItemMoved, ItemDropped, ItemChanged)
OF_SITTINGS = (
    SittingOpened,
    SittingSuspended,
    ResumptionChanged,
    SittingResumed,
    SittingClosed,
    PrivacyDecided,
)
OF_ELECTIONS = (
    ElectionPlanned,
    CandidateNominated,
    CandidateWithdrawn,
    CandidatesClosed,
    ElectionApproved,
)
OF_THE_SESSION = (
    SessionCorrected,
    SittingCorrected,
    SettingsChanged,
    RulesChanged,
    PersonAdded,
    PersonChanged,
    RoomAdded,
    WentOnWithOneCopy,
    TwoCopiesKept,
    EventsLost,
    LossAccepted,
)


class Act(NamedTuple):
    """One event that is told of as it was."""

    stamp: Stamp
    event: Event

    @property
    def listed(self) -> Act:
        """The act with only those of its texts that may leave the office."""
        return Act(self.stamp, only_listed(self.event))

    @property
    def reason(self) -> str:
        """Why it was done."""
        said = self.event.item if isinstance(self.event, ItemInserted) else self.event
        return str(getattr(said, "reason", ""))

    @property
    def detail(self) -> dict[str, Any]:
        """What the event says beside its name and its reason."""
        said: dict[str, Any] = msgspec.to_builtins(self.event, str_keys=True)
        return {key: value for key, value in said.items() if key not in ("is", "reason")}


class Turn(NamedTuple):
    """A speech as it stood last, where it was held and on what, and when it ended."""

    speech: Speech
    room: str
    item: str | None
    ended_at: int | None = None

    @property
    def spoken(self) -> int | None:
        """How long it took, once it is over."""
        return None if self.ended_at is None else spoken(self.speech, self.ended_at)


class Chronicle:
    """Sees every event of a journal, in order; ballots are none of its business."""

    def __init__(self) -> None:
        self.planned: dict[str, Item] = {}
        self.items: dict[str, list[Act]] = {}
        self.sittings: dict[str, list[Act]] = {}
        self.presiding: list[Act] = []
        self.sealings: list[Act] = []
        self.changes: list[Act] = []
        self.attendance: dict[tuple[str, str], list[Act]] = {}
        self.turns: dict[str, Turn] = {}
        self.privacy_changes: list[tuple[int, dict[str, Turn]]] = []  # with the turns at that time
        self.opinions: dict[str, int] = {}
        self.notices: dict[str, Notice] = {}
        self.elections: dict[str, list[Act]] = {}

    def see(self, step: Step) -> None:
        """Keep what is to be told of one event."""
        action = Act(step.stamp, step.event)
        match step.event:
            case CheckedIn() | AttendanceRecorded() as came:
                people = (came.person,) if isinstance(came, CheckedIn) else came.people
                for person in people:
                    self.attendance.setdefault((came.sitting, person), []).append(action)
            case AttendanceCleared() as cleared:
                for person in cleared.people:
                    del self.attendance[cleared.sitting, person]
            case CallMade() | MessageSent() | CallAnswered():
                self.notices |= step.after.notices
            case PresidingHandedOver():
                self.presiding.append(action)
            case SealingBegun() | SealingRejected() | KeysDischarged() | KeyWiped():
                self.sealings.append(action)
            case SessionPlanned():
                self.planned = step.after.items
                self.items, self.sittings = {}, {}
            case OpinionWritten() as opinion:
                self.opinions[opinion.request or step.stamp.id] = step.stamp.at
            case _:
                self._see_programme(action, step)
        if isinstance(step.event, PrivacyDecided):
            self.privacy_changes.append((step.stamp.at, dict(self.turns)))
        if step.before.rooms is not step.after.rooms:
            self._see_floor(step)

    def _see_programme(self, action: Act, step: Step) -> None:
        event = action.event
        if isinstance(event, OF_ITEMS):
            self.items.setdefault(event.item, []).append(action)
        elif isinstance(event, ItemInserted):
            self.items[event.item.id or new_item_id(action.stamp.number)] = [action]
        elif isinstance(event, OF_SITTINGS):
            self.sittings.setdefault(event.sitting, []).append(action)
        elif isinstance(event, SittingAdded):
            [added] = step.after.sittings.keys() - step.before.sittings.keys()
            self.sittings[added] = [action]
        elif isinstance(event, OF_ELECTIONS):
            election = getattr(event, "election", action.stamp.id)
            self.elections.setdefault(election, []).append(action)
        elif isinstance(event, OF_THE_SESSION):
            self.changes.append(action)
        elif isinstance(event, Undone):
            self._see_undone(action, event, step.before)

    def _see_undone(self, action: Act, event: Undone, before: Meeting) -> None:
        """A move is told with its undoing; an item that was taken back never began or ended."""
        undoable = before.rooms[event.room].undoable
        for item in undoable.items if undoable and undoable.number == event.number else ():
            self.items.setdefault(item, []).append(action)
        if event.act in ON_ITEMS:
            undone = range(before.steps_back[event.room].before.number + 1, event.number + 1)
            for acts in self.items.values():
                acts[:] = [entry for entry in acts if entry.stamp.number not in undone]

    def _see_floor(self, step: Step) -> None:
        """Keep who came to the floor and who left it; what is taken back has not been."""
        before, after = speeches(step.before), speeches(step.after)
        for key, (speech, room) in after.items():
            self.turns[key] = Turn(speech, room, step.after.requests[speech.request].item)
        for key in before.keys() - after.keys():
            unheld = never_held(step.event, before[key][0], step.stamp.at)
            if unheld or isinstance(step.event, Undone):
                del self.turns[key]
            else:
                self.turns[key] = self.turns[key]._replace(ended_at=step.stamp.at)


def speeches(meeting: Meeting) -> dict[str, tuple[Speech, str]]:
    """Return every speech under way, the interrupted ones too, with its room."""
    return {
        speech.id: (speech, room.id)
        for room in meeting.rooms.values()
        for speech in (room.speech, room.interrupted)
        if speech
    }
