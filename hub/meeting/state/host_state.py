"""The bodies that hold a meeting other than the council's session, and the notes taken in it."""

from enum import StrEnum

from msgspec import Struct

from hub.meeting.people import Role


class BodyKind(StrEnum):
    """A kind of body. All but `team`, a supervision team, are also kinds of unit."""

    STANDING = "standing"
    COMMITTEE = "committee"
    GROUP = "group"
    TEAM = "team"
    OFFICE = "office"
    DELEGATION = "delegation"


COUNCIL_BODIES = frozenset({BodyKind.STANDING, BodyKind.COMMITTEE, BodyKind.GROUP, BodyKind.TEAM})


class MeetingPurpose(StrEnum):
    """What a body meets for: its usual business, appraisals, explanations or questioning."""

    ORDINARY = "ordinary"
    APPRAISAL = "appraisal"
    HEARING = "hearing"
    QUESTIONING = "questioning"


class Threshold(StrEnum):
    """A part of a body's members: none, more than half, or at least two thirds."""

    NONE = "none"
    MAJORITY = "majority"
    TWO_THIRDS = "two_thirds"

    def of(self, total: int) -> int:
        """Return how many of so many members reach it. It always takes one."""
        needed = {Threshold.MAJORITY: total // 2 + 1, Threshold.TWO_THIRDS: -(-2 * total // 3)}
        return max(1, needed.get(self, 0))


class BodyRules(Struct, frozen=True, kw_only=True):
    """How a body meets. `quorum` and `majority` are shares of all its members."""

    quorum: Threshold = Threshold.MAJORITY
    majority: Threshold = Threshold.MAJORITY
    casting_vote: bool = False  # if it splits in half, its head's ballot decides
    any_member_chairs: bool = False  # otherwise only its head or a deputy head
    guests_first: bool = True  # invited bodies are heard before the members
    always_votes: bool = False  # otherwise the chair's conclusion is enough
    substitutes: bool = True
    office_serves: bool = True  # the Office's clerks prepare and read its meetings
    secretary: str = ""  # the usual one, who may also call its meetings
    invited: tuple[str, ...] = ()  # the names of the bodies that it always invites


class Body(Struct, frozen=True, kw_only=True):
    """A body on the day of a meeting. `unit` is its unit's id, or a team's supervision's.

    `heads` are its head and then its deputy heads. They are among the `members`;
    those who are `suspended` as delegates are not.
    """

    kind: BodyKind
    unit: int
    name: str
    members: tuple[str, ...] = ()
    heads: tuple[str, ...] = ()
    rules: BodyRules = BodyRules()
    suspended: tuple[str, ...] = ()
    suspended_in_total: bool = True  # the council's setting

    @property
    def key(self) -> str:
        """The id used in forms and tables, such as `committee:3`."""
        return f"{self.kind}:{self.unit}"


class Host(Struct, frozen=True, kw_only=True):
    """Who holds a meeting, and how. The first body leads it and issues its papers.

    An `instant` meeting was started without notice, and may have no body.
    """

    bodies: tuple[Body, ...] = ()
    purpose: MeetingPurpose = MeetingPurpose.ORDINARY
    online: bool = False
    instant: bool = False
    organizer: str = ""
    secretary: str = ""  # who signs the minutes; the chair and the organizer have the role too
    invited: tuple[str, ...] = ()  # the names of the invited bodies
    questioners: tuple[str, ...] = ()  # the council's other delegates, who question but never vote

    @property
    def name(self) -> str:
        return ", ".join(body.name for body in self.bodies)

    @property
    def members(self) -> tuple[str, ...]:
        """The members of all bodies, each once."""
        return tuple(dict.fromkeys(member for body in self.bodies for member in body.members))

    @property
    def is_councils(self) -> bool:
        """Whether its members sit as the council's delegates, so that a suspension applies."""
        return any(body.kind in COUNCIL_BODIES for body in self.bodies)

    @property
    def casting_voter(self) -> str:
        """Whose ballot breaks a tie. In a joint meeting nobody's does."""
        alone = len(self.bodies) == 1 and self.rules.casting_vote
        return next(iter(self.bodies[0].heads), "") if alone else ""

    def allows_substitute(self, person: str | None) -> bool:
        """Say whether somebody may send a substitute. A guest always may."""
        return all(body.rules.substitutes for body in self.bodies if person in body.members)

    @property
    def rules(self) -> BodyRules:
        """The leading body's rules, which set the procedure."""
        return self.bodies[0].rules if self.bodies else BodyRules(quorum=Threshold.NONE)

    @property
    def office_serves(self) -> bool:
        return not self.instant and all(body.rules.office_serves for body in self.bodies)


def account_roles_in(host: Host | None, roles: frozenset[Role]) -> frozenset[Role]:
    """Return which of an account's own roles count in a meeting. All do in the council's."""
    if host is None:
        return roles
    return roles & ({Role.HUB, Role.CLERK} if host.office_serves else {Role.HUB})


def sign_in_roles_in(host: Host | None, permitted: frozenset[Role]) -> frozenset[Role]:
    """Return the roles that a kind of sign-in can carry in a meeting.

    Any personal sign-in may lead a body's meeting. A display's or a remote room's may not.
    """
    if host is None or Role.DELEGATE not in permitted or Role.ROOM_OPERATOR in permitted:
        return permitted
    return permitted | {Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY}


class NoteKind(StrEnum):
    """What was said, what the chair concluded, or what a body promised at a hearing."""

    NOTE = "note"
    CONCLUSION = "conclusion"
    PROMISE = "promise"


class Note(Struct, frozen=True, kw_only=True):
    """A paragraph of the record. Without an `item` it is about the whole meeting.

    `speaker` is a person's id. `assignee` names the body that must act by `due`, an ISO day.
    """

    id: str
    kind: NoteKind
    text: str
    item: str = ""
    speaker: str = ""
    assignee: str = ""
    due: str = ""
    author: str = ""
    at: int = 0
    version: int = 0  # the number of the event that last wrote it
