"""A new installation's first account, and how far its guide is, as the audit log records it."""

from msgspec import Struct
from sqlalchemy import Connection, select

from db.accounts import account
from db.audit import audit
from db.engine import write
from hub.auth import accounts, desks, shared_recovery
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.service import AuthService, ClientInfo
from hub.meeting.people import Role

GUIDE = "/office/setup"
BACKUPS = "/office/admin/backups"  # the step for the recovery sheet and the disk
_ACTIONS = (AuditAction.GUIDE_STARTED, AuditAction.GUIDE_SKIPPED, AuditAction.GUIDE_ENDED)


class FirstAccount(Struct, frozen=True, kw_only=True):
    """What the first administrator enters besides the credentials."""

    name: str
    clerk: bool
    desk: bool  # the chair will use this device


class Progress(Struct, frozen=True, kw_only=True):
    """An installation that was set up without the guide has never `started` it."""

    started: bool
    running: bool
    skipped: frozenset[str]


def is_new(auth: AuthService) -> bool:
    """Return whether nobody has set a password yet. Recovery after a lost key is no first run."""
    query = select(account.c.person).where(account.c.password.is_not(None)).limit(1)
    with auth.engine.connect() as connection:
        return connection.execute(query).first() is None


def start(
    connection: Connection, person: str, first: FirstAccount, client: ClientInfo, now: int
) -> list[str]:
    """Complete the first account and start the guide. Return the sign-in sessions that ended."""
    acting_user = ActingUser(person, client.address)
    roles = {Role.ADMINISTRATOR, Role.CLERK} if first.clerk else {Role.ADMINISTRATOR}
    accounts.rename(connection, person, first.name, acting_user, now)
    accounts.store_standing(connection, person, frozenset(roles), acting_user, now)
    record_audit(connection, AuditAction.GUIDE_STARTED, acting_user, "", now)
    if not first.desk:
        return []
    return desks.set_desk_in(connection, client.device, acting_user, now, desk=True)


def progress(auth: AuthService) -> Progress:
    """Return how far the guide is."""
    query = select(audit.c.act, audit.c.subject).where(audit.c.act.in_(_ACTIONS)).distinct()
    with auth.engine.connect() as connection:
        rows = connection.execute(query).all()
    actions = {row.act for row in rows}
    started = AuditAction.GUIDE_STARTED in actions
    return Progress(
        started=started,
        running=started and AuditAction.GUIDE_ENDED not in actions,
        skipped=frozenset(row.subject for row in rows if row.act == AuditAction.GUIDE_SKIPPED),
    )


def is_guided(auth: AuthService, roles: frozenset[Role]) -> bool:
    """Return whether the guide is running for somebody with these roles."""
    return Role.ADMINISTRATOR in roles and progress(auth).running


def must_be_led_to_sheet(auth: AuthService, roles: frozenset[Role]) -> bool:
    """Return whether somebody with these roles should be shown that backups are not encrypted.

    A new installation's guide comes to that step by itself.
    """
    if Role.ADMINISTRATOR not in roles:
        return False
    state = shared_recovery.read_state(auth.settings, auth.engine)
    return not (state.encrypts or (state.will_encrypt and progress(auth).running))


def guide_or(auth: AuthService, roles: frozenset[Role], path: str) -> str:
    """Return where a finished step leads: to the guide while it runs, otherwise to `path`."""
    return GUIDE if is_guided(auth, roles) else path


def skip(auth: AuthService, step: str, acting_user: ActingUser, now: int) -> None:
    """Leave a step for later."""
    with write(auth.engine) as connection:
        record_audit(connection, AuditAction.GUIDE_SKIPPED, acting_user, step, now)


def end(auth: AuthService, acting_user: ActingUser, now: int) -> None:
    """Stop leading back to the guide."""
    with write(auth.engine) as connection:
        record_audit(connection, AuditAction.GUIDE_ENDED, acting_user, "", now)
