"""The base types of the rules: Command and Event."""

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, ClassVar, Self

from msgspec import Struct

from hub.meeting.people import Role
from hub.meeting.state.host_state import account_roles_in, sign_in_roles_in

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting

HALL = "hall"
HUB_ACTOR = "hub"
ANONYMOUS_ACTOR = "-"  # the actor of an anonymous command
SECOND = 1_000_000  # all times in the journal are integer microseconds


class Cause(Struct, frozen=True, gc=False):
    """When, by whom and from where something was changed outside a meeting, such as a post."""

    at: int
    actor: str
    address: str


type Causes = Mapping[tuple[str, Role], Cause]  # by the person and the role that rests on each


class CommandContext(Struct, frozen=True, gc=False):
    """Who sent a command, and when the hub received it (microseconds on the journal's clock).

    `through` limits the roles by kind of sign-in (None: no limit), so that a tablet opened with a
    PIN gives a presiding delegate no council desk. `standing` holds the roles outside any session.
    `private` means that the connection is safe from eavesdropping, which secret ballots require.
    `lapsed` holds the roles that the meeting's list no longer gives the actor.
    `lost` holds the people whose tablets have lost their connection, or None if that is unknown.
    `outage_at` is the latest moment at which a hub could not take ballots, or 0.
    """

    actor: str
    now: int
    through: frozenset[Role] | None = None
    standing: frozenset[Role] = frozenset()
    private: bool = True
    lost: frozenset[str] | None = frozenset()
    address: str = ""  # for the audit log; no rule reads it
    requested_by: str = ""  # likewise: the person for whom the hub sends a command as its own
    causes: Causes | None = None  # likewise: who changed what the hub now copies into a list
    lapsed: frozenset[Role] = frozenset()
    outage_at: int = 0

    def roles(self, meeting: Meeting, room: str = HALL) -> frozenset[Role]:
        """Return the actor's current roles, limited by their kind of sign-in."""
        listed = meeting.roles_of(self.actor, room) - self.lapsed
        roles = listed | account_roles_in(meeting.host, self.standing)
        if self.through is None:
            return roles
        return roles & sign_in_roles_in(meeting.host, self.through)


class Stamp(Struct, frozen=True, gc=False):
    """An event's number, time (microseconds) and actor.

    `previous` is the hex digest of the event before it, which a declared result includes.
    """

    number: int
    at: int
    actor: str
    previous: str = ""

    @property
    def id(self) -> str:
        """The id of whatever this event creates."""
        return str(self.number)


class SealedBallot(Struct, frozen=True):
    """A secret choice for the ballot box, padded to a fixed length. Never part of an event."""

    vote: str
    content: bytes

    def __repr__(self) -> str:  # keep the choice out of logs and errors
        return f"SealedBallot(vote={self.vote!r})"


class Command(
    Struct, frozen=True, kw_only=True, tag=True, tag_field="do", forbid_unknown_fields=True
):
    """A request to change the meeting, in one room. `allowed` lists the roles that may send it.

    With `only_latest_device`, it is refused if the person has since signed in on another device.
    With `frees_record`, the database stops waiting for its standby before this is recorded. With
    `anonymous`, the journal omits the actor. With `for_link_guests`, a call's admitted guests may
    send it too, although they have no role.
    """

    allowed: ClassVar[frozenset[Role]] = frozenset()
    only_latest_device: ClassVar[bool] = False
    frees_record: ClassVar[bool] = False
    anonymous: ClassVar[bool] = False
    for_link_guests: ClassVar[bool] = False
    room: str = HALL

    def proof_size(self) -> int:
        """Return the length of this command's proofs, as a measure of the cost to check them."""
        return 0

    def ballot_in(self) -> str | None:
        """Return the vote, if this is a ballot that can be decided together with other people's.

        It must then read no ballot but its sender's, need no check outside the rules, and result
        in one `BallotEvent`.
        """
        return None

    def sealed_ballot(self) -> SealedBallot | None:
        """Return the ballot to store in the secret box if this command is accepted."""
        return None

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        """Return the resulting events (at least one), or raise UserError."""
        raise NotImplementedError


class Event(Struct, frozen=True, kw_only=True, tag=True, tag_field="is"):
    """A recorded fact. Events are stored for ever, so only add fields, and give them defaults.

    `paced` events come in bursts, as when 85 people vote at once. Their patches wait a moment, so
    that a burst becomes one update.
    """

    paced: ClassVar[bool] = False

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        """Return the meeting as it is after this event."""
        raise NotImplementedError

    def touches(self, meeting: Meeting) -> Iterable[str]:
        """Return the people whose `own` part may change. `meeting` is the state afterwards."""
        return meeting.people


class BallotEvent(Event, frozen=True, gc=False):
    """One person's ballot. Many of them in one vote can be applied in one step."""

    paced: ClassVar = True
    vote: str
    person: str

    @classmethod
    def apply_all(cls, meeting: Meeting, ballots: Sequence[tuple[Self, Stamp]]) -> Meeting:
        """Return the meeting after these ballots, which are all in the same vote."""
        raise NotImplementedError

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return self.apply_all(meeting, ((self, stamp),))

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return (self.person,)
