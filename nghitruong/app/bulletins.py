"""Build the portal's live bulletin. Closed sittings are omitted regardless of the settings."""

from collections.abc import Iterator
from datetime import date, datetime
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.bulletin import Bulletin, Business, Declared, Motion, Rated, Sitting, Speaker, Topic
from hub.clock import localtime
from hub.meeting.agenda.agenda import agenda_part
from hub.meeting.agenda.next_items import waiting
from hub.meeting.base import HALL, SECOND
from hub.meeting.kinds import Form, ItemStage, VoteStage
from hub.meeting.memo import memoize_last
from hub.meeting.outside import without_any_closed_period
from hub.meeting.rules.day_count import HALL_ZONE
from hub.meeting.sitting.closed import UNDER_WAY
from hub.meeting.sitting.disclosure import matters_of
from hub.meeting.sitting.roll import attendance_part
from hub.meeting.sitting.session import session_part
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.hashes import code_of, grouped
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.descriptions import INCIDENTAL, describe
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.vote_shapes import VotePart
from hub.meeting.votes.vote_views import vote_part
from hub.meeting.votes.vote_visibility import sight
from nghitruong.app.captions import with_parents

if TYPE_CHECKING:
    from nghitruong.app.application import Application

# A bulletin must fit into one datagram.
MAX_RESULTS = 20
MAX_UPCOMING = 6
BEGUN = (ItemStage.UNDER_WAY, ItemStage.FINISHED)
UNDECLARED = (VoteStage.OPEN, VoteStage.COUNTING, VoteStage.CLOSED)


def build_bulletin(app: Application) -> Bulletin:
    live = app.current()
    if live is None:
        return Bulletin(app.clock.now(), sitting=Sitting(standing="none"))
    meeting = live.processor.meeting
    sitting, business = public_summary(meeting)
    now = meeting.hours.of(live.processor.clock.now())
    caption = live.captions.shown if business else None
    captioned = app.settings.speech_captions
    return Bulletin(now, live.processor.number, sitting, business, caption, captioned)


@memoize_last
def public_summary(meeting: Meeting) -> tuple[Sitting, Business | None]:
    session = session_part(meeting, hidden=False)
    council = session.council
    mark = str(session.mark or "")
    sitting = session.sittings.get(session.sitting or "")
    if sitting is None or sitting.stage not in UNDER_WAY:
        return Sitting(council, "none", mark=mark), None
    if sitting.closed:
        return Sitting(council, "closed", mark=mark), None
    title = f"{session.name} · {sitting.title}"
    return Sitting(council, sitting.stage.value, title, mark), _business(meeting)


def _business(meeting: Meeting) -> Business:
    public = without_any_closed_period(meeting)
    hour = meeting.hours.of
    agenda = agenda_part(public, HALL)
    attendance = attendance_part(public, reasons=False)
    sitting = public.sittings[public.sitting or ""]
    hall = public.rooms[HALL]
    vote = public.votes.get(hall.vote or "")
    vote = vote if vote and vote.stage in UNDECLARED else None
    return Business(
        items=len(public.agenda),
        begun=frozenset(
            item.id for item in meeting.items.values() if item.used or item.stage in BEGUN
        ),
        present=attendance.present,
        total=attendance.total,
        item=_topic(public, hall.item) if hall.item else None,
        speaker=_speaker(meeting),
        voting=_items_of(meeting, vote) if vote else None,
        motion=_motion(public, vote) if vote else None,
        results=tuple(
            replace(_declared(meeting, declared), description=describe(public, declared))
            for declared in _latest_votes(public, sitting.opened_at or 0)
        ),
        coming=_coming(public),
        resumes_at=sitting.resumes_at and hour(sitting.resumes_at),
        left=agenda.run_planned - agenda.run_used,
        running_since=agenda.run_since and hour(agenda.run_since),
        delay=agenda.delay,
        rest=agenda.rest,
        planned_end=_planned_end(sitting.starts, sitting.ends, hour(sitting.opened_at or 0)),
    )


def _planned_end(starts: str, ends: str, opened: int) -> int | None:
    """A sitting that is held on another day than planned keeps its hours."""
    if not (starts and ends[10:]):
        return None
    moved = localtime(opened).date() - date.fromisoformat(starts[:10])
    end = datetime.fromisoformat(ends).replace(tzinfo=HALL_ZONE) + moved
    return int(end.timestamp()) * SECOND


def _topic(public: Meeting, key: str) -> Topic:
    item = public.items[key]
    return Topic(key, with_parents(public, key), _number(public, key), item.title, item.minutes)


def _number(meeting: Meeting, item: str | None) -> int:
    return meeting.agenda.index(item) + 1 if item in meeting.agenda else 0


def _coming(public: Meeting) -> tuple[Topic, ...]:
    """Return upcoming items, except those left over from a closed sitting."""
    closed = {
        sitting.id
        for sitting in public.sittings.values()
        if sitting.private and sitting.id != public.sitting
    }
    due = [item.id for item in waiting(public) if public.items[item.id].sitting not in closed]
    return tuple(
        _topic(public, item) for item in due[:MAX_UPCOMING] if item != public.rooms[HALL].item
    )


def _speaker(meeting: Meeting) -> Speaker | None:
    hall = meeting.rooms[HALL]
    if not (hall.speech and (person := meeting.people.get(hall.speech.person))):
        return None
    speech = hall.speech
    group = meeting.groups.get(person.group or "")
    request_item = meeting.requests[speech.request].item
    under = with_parents(meeting, request_item) | with_parents(meeting, hall.item)
    reopened = (period.until or 0 for period in meeting.sittings[meeting.sitting or ""].private)
    since = meeting.hours.of(max([speech.started_at, *reopened]))
    return Speaker(speech.id, under, person.name, group.name if group else person.title, since)


def _latest_votes(public: Meeting, since: int) -> list[Vote]:
    votes = (vote for vote in public.votes.values() if vote.room == HALL and vote.declared_at)
    recent = [vote for vote in votes if (vote.declared_at or 0) >= since]
    return recent[::-1][:MAX_RESULTS]


def _items_of(meeting: Meeting, vote: Vote) -> frozenset[str]:
    items = (key for kind, key in matters_of(meeting, vote) if kind == "item")
    return frozenset(item for key in items for item in with_parents(meeting, key))


def _motion(public: Meeting, vote: Vote) -> Motion | None:
    """Tell what is being voted on, where readers would otherwise take it for the item."""
    description = describe(public, vote)
    title = vote.title if vote.form in (Form.NAMED, Form.HANDS) else ""
    decides_item = not vote.sheet and description.items == (public.rooms[HALL].item,)
    if decides_item and description.kind not in INCIDENTAL:
        return None
    return Motion(title, description)


def _declared(meeting: Meeting, vote: Vote) -> Declared:
    declared = Declared(
        id=vote.id,
        under=_items_of(meeting, vote),
        number=_number(meeting, vote.item),
        title=vote.title,
        at=meeting.hours.of(vote.declared_at or 0),
        outcome="annulled",
    )
    if vote.stage is VoteStage.ANNULLED:
        return declared
    if not results_of(meeting).counts(vote.id):
        return replace(declared, outcome="replaced")
    declared = replace(declared, partly_replaced=bool(results_of(meeting).replaced_by(vote.id)))
    if vote.box:
        code = grouped(code_of(bytes.fromhex(vote.box.digest)))
        declared = replace(declared, box_code=code, unissued=vote.unissued)
    view = vote_part(meeting, vote.id, sight(ViewerKind.PUBLIC, vote))
    unreached = {why.value: count for why, count in (view.unreached or {}).items()}
    declared = replace(declared, unreached=unreached)
    if view.result is None:
        base = vote.sheet_result.base if vote.sheet_result and view.sheet_result else 0
        return replace(declared, outcome="counted", lines=tuple(_rated(view)), base=base)
    figures = {"needed": view.result.needed, "base": view.result.base, "absent": view.absent}
    outcome = "passed" if view.result.passed else "failed"
    return replace(declared, outcome=outcome, tally=view.tally, **figures)


def _rated(vote: VotePart) -> Iterator[Rated]:
    if vote.sheet and vote.sheet_result:
        posts = {part.id: part.name for part in vote.sheet.parts or ()}
        for line, result in zip(vote.sheet.lines, vote.sheet_result.lines, strict=True):
            counts = {str(mark): count for mark, count in result.counts.items()}
            post = posts.get(line.part or "", line.posts)
            yield Rated(line.name, post, counts, result.outcome == "elected")
