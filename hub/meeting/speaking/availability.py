"""Who is there to be called: nobody is advised to give the floor to an empty seat."""

from hub.meeting.sitting.attendance import ATTENDING
from hub.meeting.sitting.closed import hidden_from
from hub.meeting.sitting.roll import is_remote
from hub.meeting.state.meeting import Meeting, Request


def is_away(meeting: Meeting, person: str) -> bool:
    """Say whether somebody is recorded as absent or gone, is shut out, or may not speak yet."""
    if meeting.people[person].suspended:
        return True
    if hidden_from(meeting, meeting.roles_of(person), remote=is_remote(meeting, person)):
        return True
    attendance = meeting.attendance.get(meeting.sitting or "", {}).get(person)
    if attendance is None:
        return meeting.settings.speak_only_present and meeting.people[person].mandate
    return attendance.kind not in ATTENDING


def is_cut_off(meeting: Meeting, person: str) -> bool:
    """Say whether somebody attends from afar and a closed sitting lets no sound pass from there."""
    roles = meeting.roles_of(person)
    return is_remote(meeting, person) and hidden_from(meeting, roles, remote=True)


def next_to_speak(meeting: Meeting, room: str) -> Request | None:
    """Return the first in a room's queue who is there; the others keep their places."""
    queue = (meeting.requests[key] for key in meeting.rooms[room].queue)
    return next((request for request in queue if not is_away(meeting, request.person)), None)


def passed_over(meeting: Meeting) -> set[str]:
    """Return the requests in any room's queue whose people are not there."""
    waiting = (key for room in meeting.rooms.values() for key in room.queue)
    return {key for key in waiting if is_away(meeting, meeting.requests[key].person)}


def away(meeting: Meeting, room: str) -> tuple[str, ...]:
    """Return who of those that wait or can be questioned is not there."""
    queue = (meeting.requests[key].person for key in meeting.rooms[room].queue)
    people = dict.fromkeys((*queue, *meeting.questioning.office_holders))
    return tuple(person for person in people if is_away(meeting, person))
