"""Find the roles on a meeting's list whose source has ended: a duty, a post or a mandate.

The list is a copy, and stays as the journal has it.
"""

from msgspec import Struct

from hub.meeting.people import Role
from hub.meeting.sitting.membership import STAFF
from hub.meeting.sitting.suspensions import WITHHELD
from hub.meeting.state.host_state import Host

NO_ROLES = frozenset[Role]()
JOBS = STAFF - {Role.SECRETARY}  # held in the Office, whereas each session has its own secretary
DUTIES = STAFF - {Role.ADMINISTRATOR}  # they end with a person's last post
LEADERS = frozenset({Role.PRESIDING, Role.PRESIDIUM})
SIGNERS = LEADERS | {Role.SECRETARY}


class Origins(Struct, frozen=True, kw_only=True):
    """Where the staff roles on a session's list come from, by person.

    `given_at` has those that were given for this session, with the time. Those in `by_duty` hold
    only while the account has the same duty. Of these, the `doubtful` are from an older release
    and have no such duty, so they may have been meant for this session.
    """

    given_at: dict[str, dict[Role, int]] = {}
    by_duty: dict[str, frozenset[Role]] = {}
    doubtful: dict[str, frozenset[Role]] = {}


class Departures(Struct, frozen=True, kw_only=True):
    """Who has left a mandate or a post, by today's roster.

    `delegates` has former delegates with the ISO day on which their last term ends. `leaders` are
    former chairs and vice-chairs. Those of both who served to the end of a term are `outgoing`.
    `staff` have left their last post, and `secretaries` that role in the roster, each at the time
    given. `members` and `heads` have those who are still in each body, by its key.
    """

    delegates: dict[str, str] = {}
    leaders: frozenset[str] = frozenset()
    outgoing: frozenset[str] = frozenset()
    staff: dict[str, int] = {}
    secretaries: dict[str, int] = {}
    members: dict[str, frozenset[str]] = {}
    heads: dict[str, frozenset[str]] = {}

    def has_lost_mandate(self, person: str, day: str) -> bool:
        """Say whether a list of that day names a delegate whose mandate has ended.

        A later term's list stands, because its roster may still be being typed in.
        """
        return person in self.delegates and day <= self.delegates[person]

    def lost_as_delegate(self, person: str, listed: frozenset[Role], day: str) -> frozenset[Role]:
        """Return the roles in a council's session that went with a mandate or a leading post."""
        if Role.DELEGATE in listed and self.has_lost_mandate(person, day):
            return WITHHELD
        return listed & LEADERS if person in self.leaders else NO_ROLES

    def lost_as_staff(self, person: str, origins: Origins) -> frozenset[Role]:
        """Return the staff roles that went with a post. One that was given afterwards stays."""
        given_at = origins.given_at.get(person, {})
        left_at = dict.fromkeys(DUTIES, self.staff[person]) if person in self.staff else {}
        if person in self.secretaries:
            left_at[Role.SECRETARY] = self.secretaries[person]
        return frozenset(role for role, at in left_at.items() if given_at.get(role, 0) < at)

    def lost_in_body(self, person: str, host: Host, day: str) -> frozenset[Role]:
        """Return the roles in a body's meeting that went with a post in it, or with a mandate."""
        own = [body for body in host.bodies if person in body.members]
        as_delegate = (own and host.is_councils) or person in host.questioners
        if as_delegate and self.has_lost_mandate(person, day):
            return WITHHELD
        if not own:
            return NO_ROLES
        if not any(person in self.members.get(body.key, body.members) for body in own):
            return WITHHELD
        lead = host.bodies[0]
        is_demoted = person in lead.heads and person not in self.heads.get(lead.key, lead.heads)
        if not is_demoted or lead.rules.any_member_chairs:
            return NO_ROLES
        return LEADERS if person == lead.rules.secretary else SIGNERS


NO_DEPARTURES = Departures()
