"""Who sees what: the whole secrecy of a meeting is this file and the tables it names.

A part is shown to eyes only when the table lists them. A sitting that is closed to some eyes leaves
them the part `session` alone, marked hidden; afterwards their parts are made of the meeting as it
is known outside (`outside.py`). What may be seen of a vote is in `vote_sight.py`.

A part is made of the meeting and of what `sees` tells about the eyes, and of nothing else: eyes of
whom it tells the same see the same part, and it can be made once for all of them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

import msgspec
from msgspec.structs import replace

from hub.meeting import shapes
from hub.meeting.agenda import version_shapes
from hub.meeting.agenda.agenda import agenda_part
from hub.meeting.agenda.version_views import versions_part
from hub.meeting.conditions import business_room
from hub.meeting.desk_part import desk_part
from hub.meeting.eyes import DESK, EVERYBODY, OPERATED, SEATED, Eyes
from hub.meeting.outside import known_outside
from hub.meeting.own_shapes import OwnPart
from hub.meeting.own_views import NOTHING, own_part
from hub.meeting.personnel.election_shapes import ElectionsPart, elections_part
from hub.meeting.questioning import question_shapes
from hub.meeting.questioning.question_views import questioning_part, questions_part
from hub.meeting.sitting import group_shapes
from hub.meeting.sitting.closed import eyes_in, shut_out
from hub.meeting.sitting.group_views import groups_part
from hub.meeting.sitting.hall import scene_of, scene_part
from hub.meeting.sitting.membership import people_part
from hub.meeting.sitting.notices import notices_part
from hub.meeting.sitting.presenting import PresentationPart, presentation_part
from hub.meeting.sitting.roll import AttendancePart, attendance_part
from hub.meeting.sitting.rooms import plan_part
from hub.meeting.sitting.session import session_part
from hub.meeting.sitting.wall_part import WallPart, wall_part
from hub.meeting.speaking import speech_shapes
from hub.meeting.speaking.floor_shapes import floor_part
from hub.meeting.verifiable.box_part import BoxPart, box_part, box_reads
from hub.meeting.votes import procedure_shapes, vote_shapes
from hub.meeting.votes.procedure_views import proceedings_part, proceedings_reads
from hub.meeting.votes.vote_sight import sight
from hub.meeting.votes.vote_views import past_votes, vote_part
from hub.meeting.votes.votes import votes_over

if TYPE_CHECKING:
    from collections.abc import Callable, Hashable

    from hub.meeting.shape import Shape
    from hub.meeting.state.meeting import Meeting, Room
    from hub.meeting.votes.vote_sight import VoteSight

# What the parts read of rooms: a change of scene on the wall makes nobody look at the agenda anew.
_PLACES = ("id", "name", "kind", "joins", "presiding")
_BUSINESS = (*_PLACES, "item", "registration", "debate", "queue", "parked", "moved")
_FLOOR = (*_BUSINESS, "speech", "interrupted", "microphones", "secretary")  # never shut out


def of_rooms(look: Look, names: tuple[str, ...]) -> tuple[object, ...]:
    """Return these fields of every room."""
    return tuple(getattr(room, name) for room in look.meeting.rooms.values() for name in names)


def session_reads(look: Look) -> tuple[object, ...]:
    """Return what says which session this is."""
    meeting, places = look.meeting, of_rooms(look, _PLACES)
    return (meeting.session, meeting.simulation, meeting.citations, meeting.hours, *places)


def programme(look: Look) -> tuple[object, ...]:
    """Return the items and their order."""
    return (look.meeting.items, look.meeting.agenda)


def agenda_reads(look: Look) -> tuple[object, ...]:
    """Return what the programme is shown by."""
    return (*programme(look), *progress_reads(look), *of_rooms(look, (*_PLACES, "item", "aside")))


def progress_reads(look: Look) -> tuple[object, ...]:
    """Return what says which items are decided."""
    meeting = look.meeting
    chosen = (meeting.procedure, meeting.elections, meeting.committee)
    return (meeting.progress_told, *chosen, *votes_over(meeting.votes))


def floor_reads(look: Look) -> tuple[object, ...]:
    """Return what says who speaks and who waits."""
    meeting = look.meeting
    asked = (meeting.requests, meeting.attendance, meeting.speaking, meeting.people)
    return (*programme(look), *asked, *of_rooms(look, _FLOOR))


def all_of(look: Look) -> tuple[object, ...]:
    """Return everything that happens in rooms."""
    meeting = look.meeting
    asked = (meeting.requests, meeting.questioning)
    there = (meeting.attendance, meeting.people)
    return (*programme(look), *progress_reads(look), meeting.rooms, *asked, *there)


def questioning_reads(look: Look) -> tuple[object, ...]:
    """Return what is asked of office-holders, and what has become of it."""
    meeting = look.meeting
    return (meeting.questioning, meeting.requests, meeting.items, look.place.item)


def vote_reads(look: Look) -> tuple[object, ...]:
    """Return the vote before a room, who may take part in it, and the rounds before it."""
    meeting = look.meeting
    vote = meeting.votes.get(look.place.vote or "")
    before = votes_over(meeting.votes) if vote and vote.election else ()
    return (vote, meeting.attendance, meeting.people, meeting.committee, *before)


def people_reads(look: Look) -> tuple[object, ...]:
    """Return who takes part."""
    return (look.meeting.people, look.meeting.groups)


Json = dict[str, Any]


class Look(NamedTuple):
    """One kind of eyes looking at one room."""

    meeting: Meeting
    room: str
    eyes: Eyes

    @property
    def place(self) -> Room:
        """The room whose business is looked at: its own, or that of the room it joins."""
        return self.meeting.rooms[business_room(self.meeting, self.room)]

    @property
    def hidden(self) -> bool:
        """Whether a closed sitting shuts them out just now."""
        outside = shut_out(self.meeting)
        return bool(outside and outside & eyes_in(*self))


class Seen(NamedTuple):
    """All that a part depends on beside the meeting: closed times that were missed, and `sees`."""

    veils: frozenset[int]
    told: Hashable


class View(NamedTuple):
    """A part: its shape, who may see it, the pieces of state it reads, and how it is made.

    `sees` tells what of eyes and room it depends on; `show` makes it of the meeting and that alone.
    """

    shape: type[Shape]
    eyes: frozenset[Eyes]
    reads: Callable[[Look], tuple[object, ...]]
    sees: Callable[[Look], Hashable]
    show: Callable[[Meeting, Any], Shape | None]


def _everything(_look: Look) -> Hashable:
    return "everything"  # all who may see it see the same


def _place(look: Look) -> Hashable:
    return look.place.id


def _vote_sees(meeting: Meeting, vote: str | None, eyes: Eyes) -> tuple[str, VoteSight] | None:
    return (vote, sight(eyes, meeting.votes[vote])) if vote is not None else None


def _vote(meeting: Meeting, seen: tuple[str, VoteSight] | None) -> vote_shapes.VotePart | None:
    return vote_part(meeting, *seen) if seen else None


def _scene_reads(look: Look) -> tuple[object, ...]:
    return (*all_of(look), look.meeting.votes, look.meeting.sealing, look.meeting.committee)


def _scene(meeting: Meeting, place: str) -> Shape:
    """Return what the hall sees, for whatever eyes: the desk's preview is the hall's picture."""
    in_hall = _vote_sees(meeting, scene_of(meeting, place).vote, Eyes.HALL)
    return replace(scene_part(meeting, place), vote=_vote(meeting, in_hall))


def _wall_sees(look: Look) -> tuple[str, bool] | None:
    ever = any(sitting.private for sitting in look.meeting.sittings.values())
    return (look.place.id, Eyes.HALL in shut_out(look.meeting)) if ever else None


def _wall_reads(look: Look) -> tuple[object, ...]:
    if _wall_sees(look) is None:
        return ()
    meeting = look.meeting
    decided = (meeting.session, meeting.elections, *proceedings_reads(meeting))
    boxed = box_reads(meeting, look.place.id)
    return (*all_of(look), *people_reads(look), meeting.speaking, *decided, *boxed)


# fmt: off
VIEWS: dict[str, View] = {
    "session": View(
        shapes.SessionPart, EVERYBODY, session_reads,
        lambda look: look.hidden,
        lambda meeting, hidden: session_part(meeting, hidden=hidden),
    ),
    "agenda": View(shapes.AgendaPart, EVERYBODY, agenda_reads, _place, agenda_part),
    "people": View(
        shapes.PeoplePart, SEATED, people_reads, _everything,
        lambda meeting, _: people_part(meeting),
    ),
    "plan": View(
        shapes.PlanPart, SEATED, lambda look: (look.meeting.plan, look.meeting.people),
        _everything, lambda meeting, _: plan_part(meeting),
    ),
    "attendance": View(
        AttendancePart, SEATED,
        lambda look: (look.meeting.attendance, look.meeting.people),
        lambda look: look.eyes in DESK,
        lambda meeting, desk: attendance_part(meeting, reasons=desk),
    ),
    "floor": View(speech_shapes.FloorPart, SEATED, floor_reads, _place, floor_part),
    "box": View(
        BoxPart, SEATED, lambda look: box_reads(look.meeting, look.place.id), _place, box_part,
    ),
    "vote": View(
        vote_shapes.VotePart, EVERYBODY, vote_reads,
        lambda look: _vote_sees(look.meeting, look.place.vote, look.eyes), _vote,
    ),
    "questioning": View(
        question_shapes.QuestioningPart, SEATED, questioning_reads, _place, questioning_part,
    ),
    "questions": View(
        question_shapes.QuestionsPart, DESK,
        lambda look: (look.meeting.questioning, look.meeting.requests),
        _everything, lambda meeting, _: questions_part(meeting),
    ),
    "votes": View(
        vote_shapes.VotesPart, EVERYBODY, lambda look: votes_over(look.meeting.votes),
        lambda look: look.eyes, past_votes,
    ),
    "elections": View(
        ElectionsPart, SEATED, lambda look: (look.meeting.elections,), _everything, elections_part,
    ),
    "proceedings": View(
        procedure_shapes.ProceedingsPart, EVERYBODY, lambda look: proceedings_reads(look.meeting),
        _everything, lambda meeting, _: proceedings_part(meeting),
    ),
    "versions": View(
        version_shapes.VersionsPart, EVERYBODY,
        lambda look: (look.meeting.session, *proceedings_reads(look.meeting), *programme(look)),
        _everything,
        lambda meeting, _: versions_part(meeting),
    ),
    "groups": View(
        group_shapes.GroupsPart, SEATED,
        lambda look: (*all_of(look), *people_reads(look), look.meeting.procedure),
        _everything, lambda meeting, _: groups_part(meeting),
    ),
    "scene": View(
        shapes.ScenePart, SEATED, _scene_reads, _place, _scene,
    ),
    "presentation": View(
        PresentationPart, SEATED - {Eyes.OBSERVER}, lambda look: (look.meeting.presentations,),
        _place, presentation_part,
    ),
    "wall": View(
        WallPart, OPERATED, _wall_reads, _wall_sees,
        lambda meeting, seen: seen and wall_part(meeting, seen[0], hidden=seen[1]),
    ),
    "notices": View(
        shapes.NoticesPart, OPERATED, lambda look: (look.meeting.notices,),
        _everything, lambda meeting, _: notices_part(meeting),
    ),
    "desk": View(
        shapes.DeskPart, OPERATED,
        lambda look: (
            *all_of(look), *people_reads(look), look.meeting.speaking, look.meeting.rules,
            look.meeting.copies, look.meeting.hours, look.meeting.steps_back,
            *proceedings_reads(look.meeting),
        ), _place, desk_part,
    ),
}
# fmt: on
PARTS: dict[str, type[Shape]] = {
    **{name: view.shape for name, view in VIEWS.items()},
    "own": OwnPart,
}


def parts_for(eyes: Eyes) -> tuple[str, ...]:
    """Return the names of the parts these eyes may ever see."""
    return tuple(name for name, view in VIEWS.items() if eyes in view.eyes)


def _known(name: str, look: Look) -> tuple[frozenset[int], Look]:
    """Return the closed times that a part leaves out, and the look at the meeting without them."""
    meeting = look.meeting
    if not meeting.privacy.veils or look.hidden:
        return frozenset(), look
    eyes = eyes_in(*look)
    if name in ("scene", "wall") and Eyes.HALL not in shut_out(meeting):
        eyes |= {Eyes.HALL}  # the desk's preview shows no more than the wall
    veils = meeting.privacy.kept_from(eyes)
    return veils, Look(known_outside(meeting, veils), look.room, look.eyes)


def reads(name: str, look: Look) -> tuple[object, ...]:
    """Return the pieces of state a part is made of; the same objects give the same part."""
    meeting, (_, known) = look.meeting, _known(name, look)
    return (meeting.sitting, meeting.sittings, meeting.settings, *VIEWS[name].reads(known))


def sees(name: str, look: Look) -> Seen | None:
    """Return what these eyes see of a part; with the same answer they see the same part."""
    if look.eyes not in VIEWS[name].eyes or (name != "session" and look.hidden):
        return None
    veils, known = _known(name, look)
    return Seen(veils, VIEWS[name].sees(known))


def part(name: str, meeting: Meeting, seen: Seen | None) -> Shape:
    """Return one part as eyes see it of whom `sees` has told this; empty where it is nothing."""
    if seen is None:
        return NOTHING
    return VIEWS[name].show(known_outside(meeting, seen.veils), seen.told) or NOTHING


def show(name: str, look: Look) -> Json:
    """Return one part as these eyes may see it; an empty object when there is nothing to see."""
    return as_json(part(name, look.meeting, sees(name, look)))


def own(meeting: Meeting, person: str, room: str, eyes: Eyes) -> Json:
    """Return the part `own` as plain JSON values."""
    return as_json(own_part(meeting, person, room, eyes))


def as_json(shape: Shape) -> Json:
    """Return a shape as plain JSON values."""
    plain: Json = msgspec.to_builtins(shape, str_keys=True)
    return plain
