"""Build the `own` part: a person's attendance, request, ballot, questions and rights."""

from msgspec.structs import replace

from hub.meeting.media.admission import own_admission, own_sent_out
from hub.meeting.media.watchers import watches
from hub.meeting.outside import without_closed_periods
from hub.meeting.own_shapes import OwnPart
from hub.meeting.questioning.question_views import own_questions
from hub.meeting.shape import Shape
from hub.meeting.sitting.closed import eyes_in, shut_out
from hub.meeting.sitting.discussion import discussing_in
from hub.meeting.sitting.for_chair import commands_for_chair
from hub.meeting.sitting.notices import own_notices
from hub.meeting.sitting.roll import own_attendance, whereabouts
from hub.meeting.speaking.floor_shapes import can_write, own_request
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.loss_views import own_ballot_lost
from hub.meeting.votes.past_ballots import own_past
from hub.meeting.votes.remote_hands import on_device
from hub.meeting.votes.room_hands import own_hands, own_hands_due, own_hands_settled
from hub.meeting.votes.text_views import own_texts
from hub.meeting.votes.vote_views import own_ballot, own_entitled, own_ready, vote_before

EMPTY_PART = Shape()


def own_part(meeting: Meeting, person: str, room: str, viewer: ViewerKind) -> Shape:
    """Return the `own` part for a screen's user.

    A person excluded from a closed sitting gets their identity and roles, but no activity.
    """
    member = meeting.people.get(person)
    if member is None:
        return EMPTY_PART
    roles = tuple(sorted(meeting.roles_of(person, room)))
    viewers = eyes_in(meeting, room, viewer)
    hidden = bool(viewers & shut_out(meeting))
    meeting = (
        meeting if hidden else without_closed_periods(meeting, meeting.privacy.kept_from(viewers))
    )
    notices, order = ({}, ()) if hidden else own_notices(meeting, person)
    part = OwnPart(
        person=person,
        name=member.name,
        roles=roles,
        room=whereabouts(meeting, person),
        may_vote=member.mandate,
        entitled=not hidden and own_entitled(meeting, person),
        notices=notices,
        notices_order=order,
        questions_as_guest=meeting.questions_as_guest(person) or None,
        for_chair=commands_for_chair(meeting, roles) or None,
    )
    return part if hidden else replace(part, **_activity(meeting, person))


def _activity(meeting: Meeting, person: str) -> dict[str, object]:
    return {
        "attendance": own_attendance(meeting, person),
        "request": own_request(meeting, person),
        "ballot": own_ballot(meeting, person),
        "ballot_lost": own_ballot_lost(meeting, person) or None,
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
        "texts": own_texts(meeting, vote_before(meeting, person), person),
        "hands": own_hands(meeting, person),
    }
