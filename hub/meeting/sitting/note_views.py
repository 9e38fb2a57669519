"""Build the `notes` part, which only a body's meeting has."""

from hub.meeting.people import Role
from hub.meeting.shape import Shape
from hub.meeting.state.host_state import Note
from hub.meeting.state.meeting import Meeting


class NotesPart(Shape, frozen=True):
    """Part `notes`: the record of a body's meeting, oldest first. The council's session has none.

    `guests` are the invited people and substitutes. `chairs` are those who may chair.
    """

    notes: dict[str, Note]
    order: tuple[str, ...]
    guests: tuple[str, ...]
    chairs: tuple[str, ...]


def notes_part(meeting: Meeting) -> NotesPart | None:
    if meeting.host is None:
        return None
    return NotesPart(
        notes=dict(meeting.notes),
        order=tuple(meeting.notes),
        guests=_people_with(meeting, {Role.INVITEE, Role.BEHALF}),
        chairs=_people_with(meeting, {Role.PRESIDIUM}),
    )


def _people_with(meeting: Meeting, roles: set[Role]) -> tuple[str, ...]:
    return tuple(key for key, person in meeting.people.items() if roles & set(person.roles))
