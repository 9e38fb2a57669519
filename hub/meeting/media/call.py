"""The call of an online meeting: joining, microphones, hands, guests, recording and its end."""

import unicodedata
from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import require_text
from hub.meeting.kinds import AttendanceKind
from hub.meeting.media.call_access import active_callers, is_paused, is_running
from hub.meeting.people import Role
from hub.meeting.rules.setting_table import SettingsChanged
from hub.meeting.shape import Shape
from hub.meeting.sitting.attendance import ATTENDING, COMING, CheckedIn, sitting_at_hand
from hub.meeting.sitting.membership import known_person
from hub.meeting.sitting.sittings import CloseSitting, SessionClosed
from hub.meeting.state.call_state import Caller, GuestStage, LinkGuest
from hub.meeting.state.meeting import Meeting

MODERATORS = frozenset({Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY, Role.CLERK})
CALLERS = MODERATORS | COMING
MAX_CALLERS = 24  # 23 voices, 16 faces and a screen fill a device's 40 slots
MAX_WAITING = 20
MAX_GUESTS = 200
MAX_NAME_LENGTH = 60


class JoinCall(Command, frozen=True):
    """Enter an online meeting's call. With `attend`, also check in. Admitted guests may send it."""

    allowed: ClassVar = CALLERS
    for_link_guests: ClassVar = True
    muted: bool = False
    camera: bool = True
    attend: bool = True

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _require_call(meeting)
        person = context.actor
        taken = {caller.seat for key, caller in meeting.call.callers.items() if key != person}
        if len(taken) >= MAX_CALLERS:
            raise UserError("call_full", most=MAX_CALLERS)
        guest = meeting.call.guests.get(person)
        caller = Caller(
            name=guest.name if guest else known_person(meeting, person).name,
            seat=min(set(range(MAX_CALLERS)) - taken),
            guest=guest is not None,
            muted=self.muted,
            camera=self.camera,
        )
        arrival = _arrival(meeting, person) if self.attend else []
        return [*arrival, CallerChanged(person=person, caller=caller)]


def _arrival(meeting: Meeting, person: str) -> list[Event]:
    sitting = sitting_at_hand(meeting) or ""
    roles = meeting.roles_of(person)
    earlier = meeting.attendance.get(sitting, {}).get(person)
    if not roles & COMING or (earlier and earlier.kind in ATTENDING):
        return []
    in_room = meeting.session.venue and meeting.rooms[HALL].presiding == person
    kind = AttendanceKind.PRESENT if in_room else AttendanceKind.ONLINE
    kind = AttendanceKind.BEHALF if Role.BEHALF in roles else kind
    return [CheckedIn(sitting=sitting, person=person, kind=kind)]


class ChangeCaller(Command, frozen=True):
    """Switch your microphone, camera, hand or shared screen. Admitted guests may send it.

    A moderator may name another `person`, but only to switch things off. A new shared screen
    replaces the last.
    """

    allowed: ClassVar = CALLERS
    for_link_guests: ClassVar = True
    person: str = ""
    muted: bool | None = None
    camera: bool | None = None
    hand: bool | None = None
    sharing: bool | None = None

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        person = _target(meeting, context, self.person)
        switches_on = self.muted is False or self.camera or self.hand or self.sharing
        if person != context.actor and switches_on:
            raise UserError("not_allowed")
        before = meeting.call.callers[person]
        given = {"muted": self.muted, "camera": self.camera, "sharing": self.sharing}
        caller = replace(before, **{name: on for name, on in given.items() if on is not None})
        if self.hand is not None:
            caller = replace(caller, hand=(before.hand or meeting.number + 1) if self.hand else 0)
        if caller == before:
            raise UserError("nothing_changed")
        replaced = (
            CallerChanged(person=key, caller=replace(other, sharing=False))
            for key, other in meeting.call.callers.items()
            if self.sharing and other.sharing and key != person
        )
        return [CallerChanged(person=person, caller=caller), *replaced]


class LeaveCall(Command, frozen=True):
    """Leave the call, or as a moderator free the seat of `person`. Admitted guests may send it."""

    allowed: ClassVar = CALLERS
    for_link_guests: ClassVar = True
    person: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        return [CallerLeft(person=_target(meeting, context, self.person))]


class AskToJoin(Command, frozen=True):
    """Put a guest on the waiting list. The hub sends this for whoever opens version `link`."""

    allowed: ClassVar = frozenset({Role.HUB})
    guest: str
    name: str
    link: int = 0

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _require_call(meeting)
        call = meeting.call
        if self.link != call.link or self.guest in call.guests or self.guest in meeting.people:
            raise UserError("changed_meanwhile")
        if len(call.guests_at(GuestStage.WAITING)) >= MAX_WAITING or len(call.guests) >= MAX_GUESTS:
            raise UserError("too_many_guests")
        typed = " ".join(unicodedata.normalize("NFC", self.name).split())
        name = require_text("".join(filter(str.isprintable, typed)), "name_needed", MAX_NAME_LENGTH)
        return [GuestChanged(person=self.guest, guest=LinkGuest(name))]


class AnswerGuest(Command, frozen=True):
    """Let a guest of the link in, or else refuse or remove them."""

    allowed: ClassVar = MODERATORS
    guest: str
    admit: bool

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _require_call(meeting)
        guest = meeting.call.guests.get(self.guest)
        if guest is None:
            raise UserError("unknown_person")
        stage = _ANSWERS.get((guest.stage, self.admit))
        if stage is None:
            raise UserError("nothing_changed")
        left = [CallerLeft(person=self.guest)] if self.guest in meeting.call.callers else []
        return [*left, GuestChanged(person=self.guest, guest=replace(guest, stage=stage))]


_ANSWERS = {
    (GuestStage.WAITING, True): GuestStage.ADMITTED,
    (GuestStage.WAITING, False): GuestStage.REFUSED,
    (GuestStage.ADMITTED, False): GuestStage.REMOVED,
    (GuestStage.REFUSED, True): GuestStage.ADMITTED,
    (GuestStage.REMOVED, True): GuestStage.ADMITTED,
}


class RenewGuestLink(Command, frozen=True):
    """End the guest link and make a new one. Guests who are inside stay."""

    allowed: ClassVar = MODERATORS

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _require_call(meeting)
        return [GuestLinkRenewed()]


class RecordCall(Command, frozen=True):
    """Start or stop recording an online meeting."""

    allowed: ClassVar = frozenset({Role.PRESIDING})
    on: bool

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _require_call(meeting)
        if meeting.settings.record_sittings == self.on:
            raise UserError("nothing_changed")
        return [SettingsChanged(changes={"record_sittings": self.on}, citations={}, reason="")]


class EndCall(Command, frozen=True):
    """Close an online meeting for everybody. The hub does so for a deserted instant meeting."""

    allowed: ClassVar = frozenset({Role.PRESIDING, Role.HUB})

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        _require_call(meeting)
        events = CloseSitting(sitting=sitting_at_hand(meeting) or "").decide(meeting, context)
        return [*events, SessionClosed()]


def _require_call(meeting: Meeting) -> None:
    if not is_running(meeting):
        raise UserError("no_call")


def _target(meeting: Meeting, context: CommandContext, named: str) -> str:
    _require_call(meeting)
    person = named or context.actor
    if person != context.actor and not context.roles(meeting) & MODERATORS:
        raise UserError("not_allowed")
    if person not in meeting.call.callers:
        raise UserError("not_in_call")
    return person


class _CallEvent(Event, frozen=True):
    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class CallerChanged(_CallEvent, frozen=True):
    """Somebody joined the call, or switched something."""

    person: str
    caller: Caller

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        callers = {**meeting.call.callers, self.person: self.caller}
        return replace(meeting, call=replace(meeting.call, callers=callers))


class CallerLeft(_CallEvent, frozen=True):
    """Somebody left the call. Their attendance stays as recorded."""

    person: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        callers = {key: one for key, one in meeting.call.callers.items() if key != self.person}
        return replace(meeting, call=replace(meeting.call, callers=callers))


class GuestChanged(_CallEvent, frozen=True):
    """A guest asked to join, or was answered."""

    person: str
    guest: LinkGuest

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        guests = {**meeting.call.guests, self.person: self.guest}
        return replace(meeting, call=replace(meeting.call, guests=guests))


class GuestLinkRenewed(_CallEvent, frozen=True):
    """The guest link was replaced. Those who never got in no longer count towards the limits."""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        kept = (GuestStage.ADMITTED, GuestStage.REMOVED)
        guests = {key: guest for key, guest in meeting.call.guests.items() if guest.stage in kept}
        return replace(meeting, call=replace(meeting.call, guests=guests, link=stamp.number))


class CallPart(Shape, frozen=True):
    """Part `call` of an online meeting, and the only part that guests of its link get.

    `paused` is true while a closed sitting stops the call, and `recording` while recording is
    switched on. Only moderators get the `guests` and the version of their `link`.
    """

    name: str
    running: bool
    paused: bool
    recording: bool
    callers: dict[str, Caller]
    guests: dict[str, LinkGuest] | None = None
    link: int | None = None


def call_part(meeting: Meeting, moderates: bool) -> CallPart | None:
    if not meeting.online:
        return None
    return CallPart(
        name=meeting.session.name,
        running=is_running(meeting),
        paused=is_paused(meeting),
        recording=meeting.settings.record_sittings and is_running(meeting),
        callers=active_callers(meeting),
        guests=meeting.call.guests if moderates else None,
        link=meeting.call.link if moderates else None,
    )


COMMANDS = (
    JoinCall,
    ChangeCaller,
    LeaveCall,
    AskToJoin,
    AnswerGuest,
    RenewGuestLink,
    RecordCall,
    EndCall,
)
EVENTS = (CallerChanged, CallerLeft, GuestChanged, GuestLinkRenewed)
