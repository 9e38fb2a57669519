"""Writes the portal's bulletin. Closed times stay out, whatever the council's settings say."""

from __future__ import annotations

from datetime import date, datetime
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.app.captions import with_parents
from hub.bulletin import Bulletin, Business, Declared, Rated, Sitting, Speaker, Topic
from hub.clock import hall_time
from hub.meeting.agenda.agenda import agenda_part
from hub.meeting.agenda.onwards import waiting
from hub.meeting.base import HALL, SECOND
from hub.meeting.eyes import Eyes
from hub.meeting.kinds import ItemStage, VoteStage
from hub.meeting.memo import kept
from hub.meeting.outside import known_outside
from hub.meeting.rules.day_count import HALL_ZONE
from hub.meeting.sitting.airing import matters_of
from hub.meeting.sitting.closed import UNDER_WAY
from hub.meeting.sitting.roll import attendance_part
from hub.meeting.sitting.session import session_part
from hub.meeting.verifiable.hashes import code_of, grouped
from hub.meeting.votes.vote_sight import sight
from hub.meeting.votes.vote_views import vote_part

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.app.house import House
    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Vote
    from hub.meeting.votes.vote_shapes import VotePart

MOST_RESULTS, MOST_COMING = 20, 6  # a bulletin must fit into one datagram
BEGUN = (ItemStage.UNDER_WAY, ItemStage.FINISHED)
UNDECLARED = (VoteStage.OPEN, VoteStage.COUNTING, VoteStage.CLOSED)


def bulletin_of(house: House) -> Bulletin:
    live = house.current()
    if live is None:
        return Bulletin(house.clock.now(), sitting=Sitting(standing="none"))
    meeting = live.keeper.meeting
    sitting, business = told_of(meeting)
    now = meeting.hours.of(live.keeper.clock.now())
    caption = live.captions.shown if business else None
    captioned = house.settings.speech_captions
    return Bulletin(now, live.keeper.number, sitting, business, caption, captioned)


@kept
def told_of(meeting: Meeting) -> tuple[Sitting, Business | None]:
    session = session_part(meeting, hidden=False)
    council, mark = session.council, str(session.mark or "")
    sitting = session.sittings.get(session.sitting or "")
    if sitting is None or sitting.stage not in UNDER_WAY:
        return Sitting(council, "none", mark=mark), None
    if sitting.closed:
        return Sitting(council, "closed", mark=mark), None
    title = f"{session.name} · {sitting.title}"
    return Sitting(council, sitting.stage.value, title, mark), _business(meeting)


def _business(whole: Meeting) -> Business:
    known, hour = _in_public(whole), whole.hours.of
    agenda, attendance = agenda_part(known, HALL), attendance_part(known, reasons=False)
    sitting, hall = known.sittings[known.sitting or ""], known.rooms[HALL]
    vote = known.votes.get(hall.vote or "")
    return Business(
        items=len(known.agenda),
        begun=frozenset(it.id for it in whole.items.values() if it.used or it.stage in BEGUN),
        present=attendance.present,
        total=attendance.total,
        item=_topic(known, hall.item) if hall.item else None,
        speaker=_speaker(whole),
        voting=_under(whole, vote) if vote and vote.stage in UNDECLARED else None,
        results=tuple(_declared(whole, it) for it in _latest(known, sitting.opened_at or 0)),
        coming=_coming(known),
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
    moved = hall_time(opened).date() - date.fromisoformat(starts[:10])
    end = datetime.fromisoformat(ends).replace(tzinfo=HALL_ZONE) + moved
    return int(end.timestamp()) * SECOND


def _in_public(meeting: Meeting) -> Meeting:
    """A closed time that shut no screen out has still aired nothing."""
    veils, airings = meeting.privacy
    if any(not it.eyes for it in veils):
        aired = tuple(it for it in airings if not any(veil.covers(it.number) for veil in veils))
        meeting = replace(meeting, privacy=meeting.privacy._replace(airings=aired))
    return known_outside(meeting, frozenset(range(len(veils))))


def _topic(known: Meeting, key: str) -> Topic:
    item = known.items[key]
    return Topic(key, with_parents(known, key), _number(known, key), item.title, item.minutes)


def _number(meeting: Meeting, item: str | None) -> int:
    return meeting.agenda.index(item) + 1 if item in meeting.agenda else 0


def _coming(known: Meeting) -> tuple[Topic, ...]:
    """What a closed sitting has left over is not named before it is begun in public."""
    closed = {it.id for it in known.sittings.values() if it.private and it.id != known.sitting}
    due = [it.id for it in waiting(known) if known.items[it.id].sitting not in closed]
    return tuple(_topic(known, it) for it in due[:MOST_COMING] if it != known.rooms[HALL].item)


def _speaker(meeting: Meeting) -> Speaker | None:
    hall = meeting.rooms[HALL]
    if not (hall.speech and (person := meeting.people.get(hall.speech.person))):
        return None
    speech, group = hall.speech, meeting.groups.get(person.group or "")
    own = meeting.requests[speech.request].item
    under = with_parents(meeting, own) | with_parents(meeting, hall.item)
    reopened = (it.until or 0 for it in meeting.sittings[meeting.sitting or ""].private)
    since = meeting.hours.of(max([speech.started_at, *reopened]))
    return Speaker(speech.id, under, person.name, group.name if group else person.title, since)


def _latest(known: Meeting, since: int) -> list[Vote]:
    votes = (it for it in known.votes.values() if it.room == HALL and it.declared_at)
    held = [it for it in votes if (it.declared_at or 0) >= since]
    return held[::-1][:MOST_RESULTS]


def _under(meeting: Meeting, vote: Vote) -> frozenset[str]:
    items = (key for kind, key in matters_of(meeting, vote) if kind == "item")
    return frozenset(it for key in items for it in with_parents(meeting, key))


def _declared(meeting: Meeting, vote: Vote) -> Declared:
    bare = Declared(
        id=vote.id,
        under=_under(meeting, vote),
        number=_number(meeting, vote.item),
        title=vote.title,
        at=meeting.hours.of(vote.declared_at or 0),
        outcome="annulled",
    )
    if vote.stage is VoteStage.ANNULLED:
        return bare
    if vote.box:
        code = grouped(code_of(bytes.fromhex(vote.box.digest)))
        bare = replace(bare, box_code=code, unissued=vote.unissued)
    seen = vote_part(meeting, vote.id, sight(Eyes.PUBLIC, vote))
    if seen.result is None:
        return replace(bare, outcome="counted", lines=tuple(_rated(seen)))
    figures = {"needed": seen.result.needed, "base": seen.result.base, "absent": seen.absent}
    outcome = "passed" if seen.result.passed else "failed"
    return replace(bare, outcome=outcome, tally=seen.tally, **figures)


def _rated(vote: VotePart) -> Iterator[Rated]:
    if vote.sheet and vote.sheet_result:
        posts = {it.id: it.name for it in vote.sheet.parts or ()}
        for line, result in zip(vote.sheet.lines, vote.sheet_result.lines, strict=True):
            counts = {str(mark): count for mark, count in result.counts.items()}
            post = posts.get(line.part or "", line.posts)
            yield Rated(line.name, post, counts, result.outcome == "elected")
