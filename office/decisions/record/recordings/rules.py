"""Works out the clips of a sitting: which speeches and votes, when, and from whose audio.

A speaker has the floor from being called until being thanked. What others say in between, breaks
and closed periods are left out. A vote begins a little before it is opened and ends a little after
its result. A speech that the desk took back gets no clip.
"""

from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import TYPE_CHECKING, Protocol

from msgspec import Struct
from msgspec.structs import replace

from hub.clock import localtime
from hub.meeting.base import HALL, SECOND
from hub.meeting.conditions import business_room
from hub.meeting.kinds import Stage
from hub.meeting.media.clips import Film, Plan, Progress, Span, Subject, Wanted
from hub.meeting.people import Party
from hub.meeting.public_record import public_record
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.sitting.roll import party_of
from hub.meeting.speaking.floor_return import never_held
from hub.meeting.speaking.undo import Undone
from hub.meeting.state.meeting import Meeting, Speech
from hub.meeting.state.vote_state import Vote

if TYPE_CHECKING:
    from hub.record.replay import Step

BEFORE_VOTE, AFTER_VOTE = 5 * SECOND, 15 * SECOND
LEAST = SECOND  # who was called by mistake has said nothing
NAME_LETTERS = 80


class Turn(Struct):
    """A speech while its journal is read: who, where, from whose audio, and its spans so far."""

    speech: Speech
    room: str
    item: str | None
    voices: tuple[str, ...]
    spans: list[Span]
    since: int | None = None


class AudioTimeline:
    def __init__(self, sitting: str) -> None:
        self.sitting = sitting
        self.turns: dict[str, Turn] = {}
        self.spans: list[Span] = []
        self._since: int | None = None

    def see(self, step: Step) -> None:
        at, after = step.stamp.at, step.after
        public = sits_in_public(after, self.sitting)
        self._see_sitting(public=public, at=at)
        speaking = dict(_speaking(after)) if public else {}
        for key, turn in self.turns.items():
            if turn.since is not None and key not in speaking:
                turn.spans.append(Span(turn.since, at))
                turn.since = None
        for key, (speech, room) in speaking.items():
            turn = self.turns.setdefault(key, _turn(after, speech, room))
            turn.since = at if turn.since is None else turn.since
        for key, (speech, _) in _speaking(step.before):
            if key not in _under_way(after) and never_held(step.event, speech, at):
                self.turns.pop(key, None)
        if isinstance(step.event, Undone):
            self._see_undone(step.before, after)

    def _see_sitting(self, *, public: bool, at: int) -> None:
        if public and self._since is None:
            self._since = at
        elif not public and self._since is not None:
            self.spans.append(Span(self._since, at))
            self._since = None

    def _see_undone(self, before: Meeting, after: Meeting) -> None:
        """Drop the speeches that the desk has taken back."""
        for key in _under_way(before) - _under_way(after):
            self.turns.pop(key, None)


def sits_in_public(meeting: Meeting, sitting: str) -> bool:
    """Return whether a sitting is under way and open to the public."""
    now = meeting.sittings.get(sitting)
    return now is not None and now.stage is Stage.OPEN and not now.closed


def _speaking(meeting: Meeting) -> Iterator[tuple[str, tuple[Speech, str]]]:
    for room in meeting.rooms.values():
        if room.speech:
            yield room.speech.id, (room.speech, room.id)


def _under_way(meeting: Meeting) -> set[str]:
    """Return the ids of the speeches that have the floor or are interrupted."""
    rooms = meeting.rooms.values()
    return {speech.id for room in rooms for speech in (room.speech, room.interrupted) if speech}


def voices_of(meeting: Meeting, speech: Speech, room: str) -> tuple[str, ...]:
    """Return the audio sources that may hold a speech: the speaker's device, then a room's."""
    parties = (
        party_of(meeting, speech.person),
        Party(person=speech.person),
        Party(room=business_room(meeting, room)),
    )
    return tuple(dict.fromkeys(party.key for party in parties))


def _turn(meeting: Meeting, speech: Speech, room: str) -> Turn:
    return Turn(
        speech=speech,
        room=room,
        item=meeting.requests[speech.request].item,
        voices=voices_of(meeting, speech, room),
        spans=[],
    )


# The plan for cutting the clips.


def plan_of(meeting: Meeting, number: int, heard: AudioTimeline) -> Plan:
    """Return the plan of all clips to cut from a sitting that is over."""
    sitting, hours = meeting.sittings[heard.sitting], meeting.hours
    spans = tuple(span for span in heard.spans if span.length)
    speeches = (_speech(meeting, turn) for turn in heard.turns.values())
    votes = (_vote(meeting, vote, spans) for vote in meeting.votes.values() if vote.room == HALL)
    wanted = (entry for entry in (*speeches, *votes) if entry.spans and entry.length >= LEAST)
    plan = Plan(
        meeting=number,
        sitting=sitting.id,
        session=meeting.session.name,
        sitting_title=sitting.title,
        council=meeting.session.council,
        day=f"{localtime(hours.of(spans[0].began)):%Y-%m-%d}" if spans else sitting.starts[:10],
        heard=spans,
        apart=_apart(meeting, heard),
        wanted=tuple(sorted(wanted, key=lambda entry: entry.began)),
        hours=hours,
    )
    return public_plan(plan, public_record(meeting))


def public_plan(plan: Plan, public: Meeting) -> Plan:
    """Return a plan with the votes and titles of the public record only."""
    titles = {key: item.title for key, item in public.items.items()}
    wanted = (
        replace(entry, item_title=titles.get(entry.item, entry.item_title))
        for entry in plan.wanted
        if entry.subject is not Subject.VOTE or entry.of in public.votes
    )
    return replace(plan, wanted=tuple(wanted))


def _speech(meeting: Meeting, turn: Turn) -> Wanted:
    person = told_apart(meeting)[turn.speech.person]
    item = meeting.items.get(turn.item or "")
    return Wanted(
        subject=Subject.SPEECH,
        of=turn.speech.id,
        spans=tuple(span for span in turn.spans if span.length),
        voices=turn.voices,
        person=person.id,
        speaker=f"{person.name} ({person.title})"
        if person.title not in person.name
        else person.name,
        kind=turn.speech.kind,
        item=item.id if item else "",
        item_title=item.title if item else "",
        room=turn.room,
    )


def _vote(meeting: Meeting, vote: Vote, heard: tuple[Span, ...]) -> Wanted:
    """Return the clip to cut for a vote, without any time in which the sitting was not public."""
    ends = [at for at in (vote.closed_at, vote.declared_at, vote.annulled_at) if at is not None]
    spans: tuple[Span, ...] = ()
    if vote.opened_at is not None and ends:
        moment = Span(vote.opened_at - BEFORE_VOTE, max(ends) + AFTER_VOTE)
        spans = tuple(_within(moment, heard))
    item = meeting.items.get(vote.item or "")
    return Wanted(
        subject=Subject.VOTE,
        of=vote.id,
        spans=spans,
        kind=vote.form,
        item=item.id if item else "",
        item_title=item.title if item else "",
        title=vote.title,
        room=vote.room,
    )


def _within(moment: Span, heard: Iterable[Span]) -> Iterator[Span]:
    """Yield the parts of these spans that lie within `moment`."""
    for span in heard:
        began, ended = max(moment.began, span.began), min(moment.ended, span.ended)
        if began < ended:
            yield Span(began, ended)


def _apart(meeting: Meeting, heard: AudioTimeline) -> dict[str, tuple[Span, ...]]:
    """Return, by audio source, the times at which it was outside the hall's business.

    The sources are the discussion groups' rooms, and the people who spoke in one.
    """
    apart: dict[str, list[Span]] = {}
    for room in meeting.rooms.values():
        if business_room(meeting, room.id) != HALL:
            apart[Party(room=room.id).key] = list(heard.spans)
    for turn in heard.turns.values():
        if business_room(meeting, turn.room) != HALL:
            for voice in turn.voices:
                apart.setdefault(voice, []).extend(turn.spans)
    return {voice: tuple(spans) for voice, spans in apart.items()}


# What the page shows of it.


class OnItem(Protocol):
    @property
    def item(self) -> str: ...
    @property
    def item_title(self) -> str: ...


def by_item[RowT: OnItem](rows: Iterable[RowT]) -> list[tuple[str, list[RowT]]]:
    """Group consecutive rows of the same item, each group with the item's title."""
    groups = (list(group) for _, group in groupby(rows, lambda row: row.item))
    return [(group[0].item_title, group) for group in groups]


def film_of(progress: Progress | None, wanted: Wanted) -> tuple[Film, float] | None:
    """Return the video that shows a clip and the second at which the clip starts in it, or None.

    A clip that spans several recorded videos gets a joined one of its own. If that was not made,
    use the recorded video that covers most of the clip.
    """
    if progress and wanted.id in progress.joined:
        return Film(file=f"{wanted.id}.webm", began=wanted.began, length=wanted.length), 0.0
    films = progress.films if progress else ()
    shown = {film.began: (film, _shared(film, wanted)) for film in films}
    film, spans = max(shown.values(), key=lambda entry: _length(entry[1]), default=(None, []))
    if film is None or not spans:
        return None
    return film, (spans[0].began - film.began) / SECOND


def _shared(film: Film, wanted: Wanted) -> list[Span]:
    return list(_within(Span(film.began, film.began + film.length), wanted.spans))


def _length(spans: Iterable[Span]) -> int:
    return sum(span.length for span in spans)


def file_name(wanted: Wanted, plan: Plan, kind: str) -> str:
    when = f"{localtime(plan.hours.of(wanted.began)):%Y-%m-%d %Hh%M}"
    parts = (wanted.speaker, wanted.title or wanted.item_title or plan.sitting_title)
    about = " - ".join(part[:NAME_LETTERS].strip() for part in parts if part)
    plain = "".join(" " if letter in '\\/:*?"<>|\n\r\t' else letter for letter in about)
    return f"{when} {' '.join(plain.split())}.{kind}"


def clock(length: int) -> str:
    """Return a length in microseconds as people read it: 3:07, 1:02:03."""
    seconds = length // SECOND
    hours, minutes = seconds // 3600, seconds // 60 % 60
    if hours:
        return f"{hours}:{minutes:02}:{seconds % 60:02}"
    return f"{minutes}:{seconds % 60:02}"
