"""What concerns one person: attendance, request, ballot, questions, and what they may do."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.media.admission import own_admission, own_sent_out
from hub.meeting.media.watchers import watches
from hub.meeting.outside import known_outside
from hub.meeting.own_shapes import OwnPart
from hub.meeting.questioning.question_views import own_questions
from hub.meeting.shape import Shape
from hub.meeting.sitting.closed import eyes_in, shut_out
from hub.meeting.sitting.discussion import discussing_in
from hub.meeting.sitting.notices import own_notices
from hub.meeting.sitting.roll import own_attendance, whereabouts
from hub.meeting.speaking.floor_shapes import can_write, own_request
from hub.meeting.votes.hands_afar import on_device
from hub.meeting.votes.past_ballots import own_past
from hub.meeting.votes.room_hands import own_hands, own_hands_due, own_hands_settled
from hub.meeting.votes.vote_views import own_ballot, own_entitled, own_ready, vote_before

if TYPE_CHECKING:
    from hub.meeting.eyes import Eyes
    from hub.meeting.state.meeting import Meeting

NOTHING = Shape()


def own_part(meeting: Meeting, person: str, room: str, eyes: Eyes) -> Shape:
    """Return the part `own`: what concerns the person in front of the screen.

    Whom a closed sitting shuts out still learns who they are, and nothing of what happens.
    """
    known = meeting.people.get(person)
    if known is None:
        return NOTHING
    roles = tuple(sorted(meeting.roles_of(person, room)))
    looking = eyes_in(meeting, room, eyes)
    hidden = bool(looking & shut_out(meeting))
    meeting = meeting if hidden else known_outside(meeting, meeting.privacy.kept_from(looking))
    notices, order = ({}, ()) if hidden else own_notices(meeting, person)
    mine = OwnPart(
        person=person,
        name=known.name,
        roles=roles,
        room=whereabouts(meeting, person),
        may_vote=known.mandate,
        entitled=not hidden and own_entitled(meeting, person),
        notices=notices,
        notices_order=order,
    )
    return mine if hidden else replace(mine, **_doings(meeting, person))


def _doings(meeting: Meeting, person: str) -> dict[str, object]:
    return {
        "attendance": own_attendance(meeting, person),
        "request": own_request(meeting, person),
        "ballot": own_ballot(meeting, person),
        "credential": meeting.credentials.get(person),
        "past": own_past(meeting, person),
        "ready": own_ready(meeting, person),
        "speaking": any(
            room.speech is not None and room.speech.person == person
            for room in meeting.rooms.values()
        )
        or None,
        "can_write": can_write(meeting, person),
        "questions": own_questions(meeting, person),
        "group_room": discussing_in(meeting, person),
        "admitted": own_admission(meeting, person),
        "sent_out": own_sent_out(meeting, person),
        "watches": watches(meeting, person) or None,
        "hand_on_device": on_device(vote_before(meeting, person), person) or None,
        "hands_due": own_hands_due(meeting, person),
        "hands_settled": own_hands_settled(meeting, person),
        "hands": own_hands(meeting, person),
    }
