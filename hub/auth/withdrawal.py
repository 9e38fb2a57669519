"""End every way of signing in as a person."""

from sqlalchemy import select

from db.accounts import account
from db.engine import write
from hub.auth import accounts, devices, identities, links, sessions
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.service import AuthService


def withdraw_credentials(auth: AuthService, person: str, acting_user: ActingUser, now: int) -> None:
    """End a person's card, PIN, password, work account, links, tablets and sign-ins."""
    with write(auth.engine) as connection:
        if connection.scalar(select(account.c.person).filter_by(person=person)) is None:
            return
        accounts.update_row(connection, person, card=None, pin=None, password=None, totp=None)
        record_audit(connection, AuditAction.CREDENTIALS_WITHDRAWN, acting_user, person, now)
    identities.unlink(auth, person, acting_user, now)
    links.revoke_links(auth, person, acting_user, now)
    for tablet in devices.tablets_of(auth, person):
        devices.bind(auth, tablet, None, acting_user, now)
    sessions.revoke_person(auth, person, acting_user, now)
