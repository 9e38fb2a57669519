"""Who sees what. This file and the tables it names hold all of a meeting's visibility rules.

A viewer kind receives a part only if `VIEWS` lists it. Viewers excluded from a closed sitting get
only `session`, marked hidden; afterwards their parts are built from the filtered meeting
(`outside.py`). The rules for votes are in `hub/meeting/votes/vote_visibility.py`.

A part depends only on the meeting and on a visibility key. Viewers with equal keys see the same
part, so it is built once for all of them.
"""

from collections.abc import Callable, Hashable
from operator import attrgetter
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from hub.meeting import shapes
from hub.meeting.agenda import version_shapes
from hub.meeting.agenda.agenda import agenda_part
from hub.meeting.agenda.version_views import versions_part
from hub.meeting.conditions import business_room
from hub.meeting.desk_part import desk_part
from hub.meeting.media.call import CallPart, call_part
from hub.meeting.outside import without_closed_periods
from hub.meeting.own_shapes import OwnPart
from hub.meeting.own_views import EMPTY_PART, own_part
from hub.meeting.personnel.election_shapes import ElectionsPart, elections_part
from hub.meeting.questioning import question_shapes
from hub.meeting.questioning.question_views import questioning_part, questions_part
from hub.meeting.shape import Shape
from hub.meeting.sitting import group_shapes
from hub.meeting.sitting.closed import eyes_in, shut_out
from hub.meeting.sitting.group_views import groups_part
from hub.meeting.sitting.hall import scene_of, scene_part
from hub.meeting.sitting.membership import people_part
from hub.meeting.sitting.note_views import NotesPart, notes_part
from hub.meeting.sitting.notices import notices_part
from hub.meeting.sitting.presentations import PresentationPart, presentation_part
from hub.meeting.sitting.roll import AttendancePart, attendance_part
from hub.meeting.sitting.rooms import plan_part
from hub.meeting.sitting.session import session_part
from hub.meeting.sitting.wall_part import WallPart, wall_part
from hub.meeting.speaking import speech_shapes
from hub.meeting.speaking.floor_shapes import floor_part
from hub.meeting.state.meeting import Meeting, Room
from hub.meeting.verifiable.box_part import BoxPart, box_part, box_reads
from hub.meeting.viewers import DESK, EVERYBODY, OPERATED, SEATED, ViewerKind
from hub.meeting.votes import procedure_shapes, vote_shapes
from hub.meeting.votes.effective_results import decisions
from hub.meeting.votes.procedure_views import proceedings_part, proceedings_reads
from hub.meeting.votes.vote_views import past_votes, vote_part
from hub.meeting.votes.vote_visibility import VoteVisibility, sight
from hub.meeting.votes.votes import votes_over

# The room fields that parts read, so that a change of scene does not rebuild the agenda.
_ROOM_FIELDS = ("id", "name", "kind", "joins", "presiding")
_BUSINESS = (*_ROOM_FIELDS, "item", "registration", "debate", "queue", "parked", "moved")
_FLOOR = (*_BUSINESS, "speech", "interrupted", "microphones", "secretary")  # never shut out


def room_fields(context: ViewContext, names: tuple[str, ...]) -> tuple[object, ...]:
    """Return these fields of every room."""
    return sum(map(attrgetter(*names), context.meeting.rooms.values()), ())


def session_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the state that the `session` part depends on."""
    meeting = context.meeting
    rooms = room_fields(context, _ROOM_FIELDS)
    details = (meeting.session, meeting.host, meeting.simulation)
    return (*details, meeting.citations, meeting.hours, *rooms)


def programme_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the items and their order."""
    return (context.meeting.items, context.meeting.agenda)


def agenda_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the state that the `agenda` part depends on."""
    return (
        *programme_reads(context),
        *progress_reads(context),
        *room_fields(context, (*_ROOM_FIELDS, "item", "aside")),
    )


def progress_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the state that determines which items are decided."""
    meeting = context.meeting
    decided = (meeting.procedure, meeting.elections, meeting.committee)
    return (meeting.progress_told, *decided, votes_over(meeting.votes))


def floor_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the state that determines who speaks and who waits."""
    meeting = context.meeting
    requests = (meeting.requests, meeting.attendance, meeting.speaking, meeting.people)
    return (*programme_reads(context), *requests, *room_fields(context, _FLOOR))


def activity_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the state of all activity in the rooms."""
    meeting = context.meeting
    requests = (meeting.requests, meeting.questioning)
    presence = (meeting.attendance, meeting.people)
    return (
        *programme_reads(context),
        *progress_reads(context),
        meeting.rooms,
        *requests,
        *presence,
    )


def questioning_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the state that the `questioning` part depends on."""
    meeting = context.meeting
    place = context.place
    return (meeting.questioning, meeting.requests, meeting.items, place.item, place.promises)


def vote_reads(context: ViewContext) -> tuple[object, ...]:
    """Return a room's current vote, who may take part in it, and the earlier results."""
    meeting = context.meeting
    vote = meeting.votes.get(context.place.vote or "")
    before = (decisions(meeting), meeting.items, context.place.left_behind) if vote else ()
    return (vote, meeting.attendance, meeting.people, meeting.committee, *before)


def people_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the people and their groups."""
    return (context.meeting.people, context.meeting.groups)


def groups_reads(context: ViewContext) -> tuple[object, ...]:
    """Return the state that the `groups` part depends on."""
    meeting = context.meeting
    rooms = room_fields(context, (*_FLOOR, "aside", "groups", "members"))
    return (*programme_reads(context), meeting.people, meeting.requests, meeting.procedure, *rooms)


Json = dict[str, Any]


class ViewContext(NamedTuple):
    """A meeting as seen by one viewer kind in one room."""

    meeting: Meeting
    room: str
    viewer: ViewerKind

    @property
    def place(self) -> Room:
        """The room whose business is shown: this one, or the one it joins."""
        return self.meeting.rooms[business_room(self.meeting, self.room)]

    @property
    def hidden(self) -> bool:
        """Whether a closed sitting currently excludes the viewer."""
        excluded = shut_out(self.meeting)
        return bool(excluded and excluded & eyes_in(*self))


class VisibilityKey(NamedTuple):
    """A part's only input besides the meeting: missed closed periods, and the view's own key."""

    periods: frozenset[int]
    view_key: Hashable


class View(NamedTuple):
    """A part's definition: its shape, its viewers, the state it reads and how to build it.

    `key` extracts what the part needs to know about viewer and room. `build` receives only the
    meeting and that key.
    """

    shape: type[Shape]
    viewers: frozenset[ViewerKind]
    reads: Callable[[ViewContext], tuple[object, ...]]
    key: Callable[[ViewContext], Hashable]
    build: Callable[[Meeting, Any], Shape | None]


def _same_for_all(_context: ViewContext) -> Hashable:
    return "everything"  # all who may see it see the same


def _room_key(context: ViewContext) -> Hashable:
    return context.place.id


def _vote_key(
    meeting: Meeting, vote: str | None, viewer: ViewerKind
) -> tuple[str, VoteVisibility] | None:
    return (vote, sight(viewer, meeting.votes[vote])) if vote is not None else None


def _vote(meeting: Meeting, key: tuple[str, VoteVisibility] | None) -> vote_shapes.VotePart | None:
    return vote_part(meeting, *key) if key else None


def _scene_reads(context: ViewContext) -> tuple[object, ...]:
    return (
        *activity_reads(context),
        context.meeting.votes,
        context.meeting.sealing,
        context.meeting.committee,
    )


def _scene(meeting: Meeting, room: str) -> Shape:
    """Build the scene as the hall sees it, for any viewer: the desk previews the wall."""
    in_hall = _vote_key(meeting, scene_of(meeting, room).vote, ViewerKind.HALL)
    return replace(scene_part(meeting, room), vote=_vote(meeting, in_hall))


def _wall_key(context: ViewContext) -> tuple[str, bool] | None:
    any_private = any(sitting.private for sitting in context.meeting.sittings.values())
    return (context.place.id, ViewerKind.HALL in shut_out(context.meeting)) if any_private else None


def _wall_reads(context: ViewContext) -> tuple[object, ...]:
    if _wall_key(context) is None:
        return ()
    meeting = context.meeting
    decided = (meeting.session, meeting.elections, *proceedings_reads(meeting))
    box = box_reads(meeting, context.place.id)
    return (*activity_reads(context), *people_reads(context), meeting.speaking, *decided, *box)


VIEWS: dict[str, View] = {
    "session": View(
        shapes.SessionPart,
        EVERYBODY,
        session_reads,
        lambda context: context.hidden,
        lambda meeting, hidden: session_part(meeting, hidden=hidden),
    ),
    "agenda": View(shapes.AgendaPart, EVERYBODY, agenda_reads, _room_key, agenda_part),
    "people": View(
        shapes.PeoplePart,
        SEATED,
        people_reads,
        _same_for_all,
        lambda meeting, _: people_part(meeting),
    ),
    "plan": View(
        shapes.PlanPart,
        SEATED,
        lambda context: (context.meeting.plan, context.meeting.people),
        _same_for_all,
        lambda meeting, _: plan_part(meeting),
    ),
    "attendance": View(
        AttendancePart,
        SEATED,
        lambda context: (context.meeting.attendance, context.meeting.people, context.meeting.host),
        lambda context: context.viewer in DESK,
        lambda meeting, desk: attendance_part(meeting, reasons=desk),
    ),
    "floor": View(speech_shapes.FloorPart, SEATED, floor_reads, _room_key, floor_part),
    "call": View(
        CallPart,
        SEATED | {ViewerKind.CALLER},
        lambda context: (context.meeting.call, *session_reads(context), *people_reads(context)),
        lambda context: context.viewer in DESK,
        call_part,
    ),
    "box": View(
        BoxPart,
        SEATED,
        lambda context: box_reads(context.meeting, context.place.id),
        _room_key,
        box_part,
    ),
    "vote": View(
        vote_shapes.VotePart,
        EVERYBODY,
        vote_reads,
        lambda context: _vote_key(context.meeting, context.place.vote, context.viewer),
        _vote,
    ),
    "questioning": View(
        question_shapes.QuestioningPart, SEATED, questioning_reads, _room_key, questioning_part
    ),
    "questions": View(
        question_shapes.QuestionsPart,
        DESK,
        lambda context: (context.meeting.questioning, context.meeting.requests),
        _same_for_all,
        lambda meeting, _: questions_part(meeting),
    ),
    "votes": View(
        vote_shapes.VotesPart,
        EVERYBODY,
        lambda context: (decisions(context.meeting),),
        lambda context: context.viewer,
        past_votes,
    ),
    "elections": View(
        ElectionsPart,
        SEATED,
        lambda context: (context.meeting.elections,),
        _same_for_all,
        elections_part,
    ),
    "proceedings": View(
        procedure_shapes.ProceedingsPart,
        EVERYBODY,
        lambda context: proceedings_reads(context.meeting),
        _same_for_all,
        lambda meeting, _: proceedings_part(meeting),
    ),
    "versions": View(
        version_shapes.VersionsPart,
        EVERYBODY,
        lambda context: (
            context.meeting.session,
            *proceedings_reads(context.meeting),
            *programme_reads(context),
        ),
        _same_for_all,
        lambda meeting, _: versions_part(meeting),
    ),
    "groups": View(
        group_shapes.GroupsPart,
        SEATED,
        groups_reads,
        _same_for_all,
        lambda meeting, _: groups_part(meeting),
    ),
    "scene": View(shapes.ScenePart, SEATED, _scene_reads, _room_key, _scene),
    "presentation": View(
        PresentationPart,
        SEATED - {ViewerKind.OBSERVER},
        lambda context: (context.meeting.presentations,),
        _room_key,
        presentation_part,
    ),
    "wall": View(
        WallPart,
        OPERATED,
        _wall_reads,
        _wall_key,
        lambda meeting, key: key and wall_part(meeting, key[0], hidden=key[1]),
    ),
    "notices": View(
        shapes.NoticesPart,
        OPERATED,
        lambda context: (context.meeting.notices,),
        _same_for_all,
        lambda meeting, _: notices_part(meeting),
    ),
    "notes": View(
        NotesPart,
        DESK,
        lambda context: (context.meeting.host, context.meeting.notes, context.meeting.people),
        _same_for_all,
        lambda meeting, _: notes_part(meeting),
    ),
    "desk": View(
        shapes.DeskPart,
        OPERATED,
        lambda context: (
            *activity_reads(context),
            *people_reads(context),
            context.meeting.speaking,
            context.meeting.rules,
            context.meeting.copies,
            context.meeting.losses,
            context.meeting.hours,
            context.meeting.steps_back,
            context.meeting.notes,
            *proceedings_reads(context.meeting),
        ),
        _room_key,
        desk_part,
    ),
}
PARTS: dict[str, type[Shape]] = {
    **{name: view.shape for name, view in VIEWS.items()},
    "own": OwnPart,
}


def parts_for(viewer: ViewerKind) -> tuple[str, ...]:
    """Return the names of the parts that a viewer kind can receive."""
    return tuple(name for name, view in VIEWS.items() if viewer in view.viewers)


def _filter_context(name: str, context: ViewContext) -> tuple[frozenset[int], ViewContext]:
    """Return the closed periods that a part omits, and the context filtered accordingly."""
    meeting = context.meeting
    if not meeting.privacy.veils or context.hidden:
        return frozenset(), context
    viewers = eyes_in(*context)
    if name in ("scene", "wall") and ViewerKind.HALL not in shut_out(meeting):
        viewers |= {ViewerKind.HALL}  # the desk's preview shows no more than the wall
    periods = meeting.privacy.kept_from(viewers)
    return periods, ViewContext(
        without_closed_periods(meeting, periods), context.room, context.viewer
    )


def reads(name: str, context: ViewContext) -> tuple[object, ...]:
    """Return the state that a part depends on. Identical objects give the same part."""
    meeting = context.meeting
    (_, filtered) = _filter_context(name, context)
    return (meeting.sitting, meeting.sittings, meeting.settings, *VIEWS[name].reads(filtered))


def visibility_key(name: str, context: ViewContext) -> VisibilityKey | None:
    """Return the viewer's visibility key for a part, or None if they may not see it."""
    if context.viewer not in VIEWS[name].viewers or (name != "session" and context.hidden):
        return None
    periods, filtered = _filter_context(name, context)
    return VisibilityKey(periods, VIEWS[name].key(filtered))


def build_part(name: str, meeting: Meeting, key: VisibilityKey | None) -> Shape:
    """Build a part for a visibility key. It is empty if there is nothing to see."""
    if key is None:
        return EMPTY_PART
    return (
        VIEWS[name].build(without_closed_periods(meeting, key.periods), key.view_key) or EMPTY_PART
    )


def part_json(name: str, context: ViewContext) -> Json:
    """Return a part as plain JSON values, as this viewer sees it."""
    return as_json(build_part(name, context.meeting, visibility_key(name, context)))


def own_json(meeting: Meeting, person: str, room: str, viewer: ViewerKind) -> Json:
    """Return the part `own` as plain JSON values."""
    return as_json(own_part(meeting, person, room, viewer))


def as_json(shape: Shape) -> Json:
    """Return a shape as plain JSON values."""
    values: Json = msgspec.to_builtins(shape, str_keys=True)
    return values
