"""Presenting a document to the wall and to those who follow; the journal says what was shown when.

The rules know no documents. The hub begins a presentation once the office has vouched for the
version, and stops it when the version is no longer issued to all.
"""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, HUB_ACTOR, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import business_room, refuse_joined_room, require_open_sitting
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.shape import Shape
from hub.meeting.state.meeting import Meeting, Room
from hub.meeting.state.presentation_state import Capacity, Presentation

SECRETARIAT = frozenset({Role.SECRETARY, Role.CLERK, Role.GROUP_SECRETARY})
SPEAKERS = frozenset({Role.DELEGATE, Role.BEHALF, Role.INVITEE})
PRESENTERS = SECRETARIAT | SPEAKERS | {Role.PRESIDING}
MOST_CLAUSES = 10_000  # on one page
PAGE_HEIGHT = 4096


class Present(Command, frozen=True):
    """Begin to present a version that is issued to all, in place of whatever was presented."""

    allowed: ClassVar = frozenset({Role.HUB})
    version: int
    pages: int
    person: str
    capacity: Capacity
    page: int = 1

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_joined_room(meeting, self.room)
        if require_open_sitting(meeting).closed:
            raise UserError("not_presented_in_private")
        if self.capacity is Capacity.SPEAKER:
            self._check_speaker(meeting)
        _check_place(self.pages, self.page)
        said = {name: getattr(self, name) for name in self.__struct_fields__}
        return [PresentationStarted(**said)]

    def _check_speaker(self, meeting: Meeting) -> None:
        speech, now = meeting.rooms[self.room].speech, meeting.presentations.get(self.room)
        if speech is None or speech.person != self.person:
            raise UserError("floor_needed_to_present")
        if now is not None and now.person != self.person:
            raise UserError("somebody_presents")


class ShowPage(Command, frozen=True):
    """Turn to a page; `clause` is the paragraph of it, from 0, that the wall shows large.

    Without a clause the wall shows the `whole` page, or else the portion of it that holds the
    height `y`, from 0 at the top to 4096.
    """

    allowed: ClassVar = PRESENTERS
    presentation: str
    page: int
    clause: int | None = None
    y: int | None = None
    whole: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        room, now = _led(meeting, context, self.room, self.presentation)
        _check_place(now.pages, self.page, self.clause, self.y)
        shown = PageShown(room=room, page=self.page, clause=self.clause, y=self.y, whole=self.whole)
        return [shown]


class BlankWall(Command, frozen=True):
    """Blank the wall, or show the page on it again; those who follow keep the page."""

    allowed: ClassVar = PRESENTERS
    presentation: str
    blanked: bool

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        room, now = _led(meeting, context, self.room, self.presentation)
        if now.blanked == self.blanked:
            raise UserError("nothing_changed")
        return [WallBlanked(room=room, blanked=self.blanked)]


class StopPresenting(Command, frozen=True):
    """End a presentation; the wall goes back to what happens in the room."""

    allowed: ClassVar = PRESENTERS | {Role.HUB}
    presentation: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        room, _ = _led(meeting, context, self.room, self.presentation)
        return [PresentationStopped(room=room)]


def capacity_of(meeting: Meeting, context: CommandContext, room: str) -> Capacity:
    """Return as what somebody would present; whoever is not at the desk needs the floor."""
    roles = context.roles(meeting, room)
    if Role.PRESIDING in roles:
        return Capacity.CHAIR
    return Capacity.SECRETARY if roles & SECRETARIAT else Capacity.SPEAKER


def leads(meeting: Meeting, context: CommandContext, room: str) -> bool:
    """Say whether somebody may turn and point in a room's presentation: its own, and the desk."""
    now = meeting.presentations[room]
    if now.capacity is Capacity.SPEAKER and now.person == context.actor:
        return True
    return context.actor == HUB_ACTOR or capacity_of(meeting, context, room) is not Capacity.SPEAKER


def _led(
    meeting: Meeting, context: CommandContext, room: str, named: str
) -> tuple[str, Presentation]:
    room = business_room(meeting, room)
    now = meeting.presentations.get(room)
    if now is None or now.id != named:
        raise UserError("presentation_over")
    if not leads(meeting, context, room):
        raise UserError("somebody_presents")
    return room, now


def _check_place(pages: int, page: int, clause: int | None = None, y: int | None = None) -> None:
    on_page = 0 <= (clause or 0) < MOST_CLAUSES and 0 <= (y or 0) <= PAGE_HEIGHT
    if not (1 <= page <= pages and on_page):
        raise UserError("unknown_page")


class _OfPresentation(Event, frozen=True, kw_only=True):
    room: str = HALL

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()

    def _with(self, meeting: Meeting, presentation: Presentation) -> Meeting:
        return replace(meeting, presentations={**meeting.presentations, self.room: presentation})


class PresentationStarted(_OfPresentation, frozen=True):
    """From now on a version is presented, beginning with this page."""

    version: int
    pages: int
    person: str
    capacity: Capacity
    page: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        room = meeting.rooms[self.room]
        speech = room.speech.id if room.speech and self.capacity is Capacity.SPEAKER else None
        said = {name: getattr(self, name) for name in self.__struct_fields__ if name != "room"}
        begun = Presentation(id=stamp.id, item=room.item, speech=speech, shown_at=stamp.at, **said)
        return self._with(meeting, begun)


class PageShown(_OfPresentation, frozen=True):
    """From now on this page is shown, whole, or one portion or clause of it."""

    page: int
    clause: int | None = None
    y: int | None = None
    whole: bool = False

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        now = meeting.presentations[self.room]
        turned = replace(now, page=self.page, clause=self.clause, y=self.y, whole=self.whole)
        return self._with(meeting, replace(turned, shown_at=stamp.at))


class WallBlanked(_OfPresentation, frozen=True):
    """From now on the wall is blank, or shows the page again."""

    blanked: bool

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        now = meeting.presentations[self.room]
        return self._with(meeting, replace(now, blanked=self.blanked, shown_at=stamp.at))


class PresentationStopped(_OfPresentation, frozen=True):
    """Nothing is presented any more."""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        others = {
            room: presentation
            for room, presentation in meeting.presentations.items()
            if room != self.room
        }
        return replace(meeting, presentations=others)


def with_lasting_presentations(meeting: Meeting) -> Meeting:
    """Return the meeting without the presentations whose item, speech or open sitting is over."""
    lasting = {
        room: presentation
        for room, presentation in meeting.presentations.items()
        if _lasts(meeting, meeting.rooms[room], presentation)
    }
    unchanged = len(lasting) == len(meeting.presentations)
    return meeting if unchanged else replace(meeting, presentations=lasting)


def _lasts(meeting: Meeting, room: Room, presentation: Presentation) -> bool:
    sitting = meeting.sittings[meeting.sitting or ""]
    speeches = (None, *(speech.id for speech in (room.speech, room.interrupted) if speech))
    public = sitting.stage is Stage.OPEN and not sitting.closed
    return public and room.item == presentation.item and presentation.speech in speeches


class PresentationPart(Shape, frozen=True):
    """Part `presentation`: which page of a document's version is presented; empty while none is.

    `clause` is the paragraph of the page, from 0, that the wall shows large; `y` and `whole`
    are as in `ShowPage`. `blanked` concerns the wall alone. `shown_at` is when the presenter last
    changed what is shown.
    """

    id: str
    version: int
    page: int
    pages: int
    person: str
    capacity: Capacity
    blanked: bool
    shown_at: int
    whole: bool
    clause: int | None = None
    y: int | None = None


def presentation_part(meeting: Meeting, room: str) -> PresentationPart | None:
    """Return what is presented in a room."""
    now = meeting.presentations.get(room)
    if now is None:
        return None
    names = PresentationPart.__struct_fields__
    return PresentationPart(**{name: getattr(now, name) for name in names})


COMMANDS = (Present, ShowPage, BlankWall, StopPresenting)
EVENTS = (PresentationStarted, PageShown, WallBlanked, PresentationStopped)
