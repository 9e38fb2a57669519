"""Who takes part in a session, and in which roles."""

from enum import StrEnum
from typing import Self

from msgspec import Struct


class Role(StrEnum):
    """What somebody may be in a session; several at once are usual."""

    ADMINISTRATOR = "administrator"
    PRESIDING = "presiding"  # derived: whoever presides over the room now
    GROUP_SECRETARY = "group_secretary"  # derived: the secretary of a group's room
    PRESIDIUM = "presidium"
    SECRETARY = "secretary"
    CLERK = "clerk"
    TECHNICIAN = "technician"
    DELEGATE = "delegate"
    INVITEE = "invitee"
    BEHALF = "behalf"
    ROOM_OPERATOR = "room_operator"
    DISPLAY = "display"
    OBSERVER = "observer"
    HUB = "hub"


class Sex(StrEnum):
    """As the list of people states it. It is never guessed from a name."""

    MALE = "male"
    FEMALE = "female"


class Person(Struct, frozen=True, kw_only=True):
    """One person known to the session.

    `mandate` says that the person is a delegate in office and counts in N; `represents` names the
    delegate on whose behalf an attendee sits (heard, never votes). A suspended delegate has no
    `mandate`, and `suspended` holds the roles that reinstatement gives back.
    """

    id: str
    name: str
    roles: tuple[Role, ...] = ()
    mandate: bool = False
    title: str = ""
    group: str | None = None
    seat: str | None = None
    room: str = "hall"
    represents: str | None = None
    sex: Sex | None = None
    constituency: str | None = None
    born: str | None = None  # an ISO day, for a tie in an election; no screen gets it
    suspended: tuple[Role, ...] | None = None


class Group(Struct, frozen=True, kw_only=True):
    """A delegate group (tổ đại biểu)."""

    id: str
    name: str


class Party(Struct, frozen=True, array_like=True):
    """A person with a device of their own, or a room with its camera, microphone and displays."""

    person: str = ""
    room: str = ""

    @property
    def key(self) -> str:
        """The id that screens use, distinct for persons and rooms."""
        return f"person/{self.person}" if self.person else f"room/{self.room}"

    @classmethod
    def of(cls, key: str) -> Self:
        """Parse a key."""
        kind, _, name = key.partition("/")
        return cls(person=name) if kind == "person" else cls(room=name)
