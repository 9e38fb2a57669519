"""The people of a simulated council, each with a browser of their own."""

from dataclasses import dataclass, field
from zlib import crc32

import httpx
from sqlalchemy import func, select

from db.engine import write
from hub.auth import accounts, sessions
from hub.auth.posts import OUTSIDE
from hub.auth.service import Door
from hub.meeting.base import SECOND
from hub.web.users import cookie_name
from office.kit.database.tables import changed_rows
from office.sessions.meetings.refresh import SOURCES
from tests.hub.served import at
from tests.simulation.server import Server
from tests.support.pace import PATIENCE

CITIZEN, DEPARTMENT = "citizen", "department"  # they have no account
LEAVER = "leaver"  # has an open account, but no role or post any more
UNLISTED = "unlisted delegate"  # is on the roster, but not among the people of the session
STAFF = ("clerk", "administrator", "chair", "secretary", "technician")
REGULARS = 3
# The server may close an idle connection just as it is used again.
ONE_REQUEST_EACH = httpx.Limits(max_keepalive_connections=0)
SIGN_IN_LASTS = 8 * 3600 * SECOND
LAST_POST = select(func.max(changed_rows.c.change)).where(changed_rows.c.table_name.in_(SOURCES))


@dataclass
class Person:
    id: str
    role: str
    doors: tuple[Door, ...]
    browser: httpx.Client
    signed_in_at: int = 0
    mailed: list[str] = field(default_factory=list)  # links from mails and receipts

    def __str__(self) -> str:
        how = " with a PIN" if self.doors == (Door.SEAT,) else ""
        return self.role if self.id == self.role else f"{self.role} {self.id}{how}"

    @property
    def kind(self) -> str:
        """What people have in common who see the same pages."""
        return " ".join((self.role, *self.doors))

    @property
    def homes(self) -> list[str]:
        """The pages on which this person finds their work."""
        if self.role == CITIZEN:
            return ["/"]
        return [{Door.DESK: "/office", Door.SEAT: "/my"}[door] for door in self.doors]


class People:
    """Knows who has an open account today, and keeps them signed in."""

    def __init__(self, server: Server) -> None:
        self._server = server
        self._transport = httpx.HTTPTransport(limits=ONE_REQUEST_EACH)
        self._known = {
            CITIZEN: Person(CITIZEN, CITIZEN, (), server.portal_client()),
            DEPARTMENT: Person(DEPARTMENT, DEPARTMENT, (), self._new_browser()),
        }
        self.present: dict[str, Person] = {}
        self._sources = ()
        self.refresh()

    def refresh(self) -> None:
        """Follow the accounts that were opened or closed, and the roles and posts that changed."""
        server = self._server
        everybody = accounts.list_accounts(server.app.doors)
        with server.office.connect() as connection:
            sources = everybody, server.schedule, server.clock.today, connection.scalar(LAST_POST)
        if sources == self._sources:
            return
        self._sources = sources
        self.present = {id: self._known[id] for id in (CITIZEN, DEPARTMENT)}
        for account in everybody:
            if not account.closed:
                person, role = self._known.get(account.person), self._role_of(account)
                if person is None:
                    person = Person(account.person, role[0], (), self._new_browser())
                if (person.role, person.doors) != role:
                    person.role, person.doors, person.signed_in_at = *role, 0
                self.present[person.id] = self._known[person.id] = person

    def with_role(self, *roles: str) -> list[Person]:
        return [person for role in roles for person in self.present.values() if person.role == role]

    def regulars(self, *roles: str) -> list[Person]:
        """Return the few of each role who do most of the work."""
        return [person for role in roles for person in self.with_role(role)[:REGULARS]]

    def _role_of(self, account: accounts.Account) -> tuple[str, tuple[Door, ...]]:
        site = self._server.site
        roles = {*site.roles_of(account.person), *account.standing}
        posts = {post.role for post in site.posts_of(account.person)}
        both, seat, desk = (Door.DESK, Door.SEAT), (Door.SEAT,), (Door.DESK,)
        if "presidium" in roles or "presiding" in roles:
            return "chair", both
        for role in STAFF:
            if role in roles:
                return role, both if "delegate" in roles else desk
        # Some of the others have a password, and the rest only their card and PIN.
        doors = both if crc32(account.person.encode()) % 2 else seat
        is_unlisted = "delegate" not in roles and "delegate" in site.roles_today(account.person)
        if is_unlisted and any(post.startswith("group_") for post in posts):
            return UNLISTED, doors
        if "committee_head" in posts:
            return "committee head", doors
        if any(post.startswith("delegation") for post in posts):
            return "deputy", doors
        if "delegate" in roles:
            return "delegate", seat
        if posts:
            return "official" if posts <= OUTSIDE else "specialist", desk
        return ("guest", seat) if "invitee" in roles else (LEAVER, both)

    def _new_browser(self) -> httpx.Client:
        origin = self._server.origin
        return httpx.Client(
            base_url=origin, headers={"origin": origin}, timeout=PATIENCE, transport=self._transport
        )

    def keep_signed_in(self, person: Person) -> None:
        now = self._server.clock.now
        if person.doors and now - person.signed_in_at > SIGN_IN_LASTS:
            person.browser.cookies.clear()
            for door in person.doors:
                person.browser.cookies.update(self.sign_in(person.id, door))
            person.signed_in_at = now

    def sign_in(self, person: str, door: Door) -> dict[str, str]:
        """Return the cookie of a new sign-in. Passwords and PINs have tests of their own."""
        server = self._server
        with write(server.app.engine) as connection:
            session = sessions.create_session(
                connection, server.settings, person, door, at(person, door), server.clock.now
            )
        return {cookie_name(server.site, door): session.token}
