"""Staff change their own password or phone, after proving that they have both."""

from msgspec import Struct

from db.engine import write
from hub.auth import accounts, hashers, passwords, reauthentication, sessions, sign_in
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.service import AuthService
from hub.auth.sessions import Session
from hub.auth.totp import Enrolment
from hub.auth.unicode_forms import canonical_password
from hub.errors import UserError


class Proof(Struct, frozen=True):
    """The present password, and a code from the present phone if the account has one."""

    password: str
    code: str


def change_password(
    auth: AuthService, session: Session, proof: Proof, password: str, address: str, now: int
) -> None:
    """Give the session's account a new password. Its phone stays."""
    with auth.engine.connect() as connection:
        row = accounts.get_row(connection, session.person)
    passwords.check_strength(auth.settings, row, password)
    if canonical_password(password) == canonical_password(proof.password):
        raise UserError("doors.password_same")
    _verify(auth, session, proof, address, now)
    # Only after the proof, or an open browser would tell anybody the former passwords.
    stored = accounts.hash_new_password(auth, session.person, password)
    columns = passwords.columns_for(auth.settings, row, stored, now)
    _store(auth, session, AuditAction.PASSWORD_CHANGED, address, now, **columns)


def change_phone(
    auth: AuthService, session: Session, proof: Proof, phone: Enrolment, address: str, now: int
) -> None:
    """Give the session's account a new second factor. Its password stays."""
    _verify(auth, session, proof, address, now)
    sealed = auth.key.seal(phone.secret.encode())
    _store(
        auth, session, AuditAction.PHONE_CHANGED, address, now, totp=sealed, totp_step=phone.step
    )


def _verify(auth: AuthService, session: Session, proof: Proof, address: str, now: int) -> None:
    with reauthentication.attempt(auth, session, address, now) as row:
        if not hashers.verify_password(row["password"], proof.password):
            raise UserError("doors.password_refused")
        if row["totp"] is None:
            return
        sign_in.require_enrolment(auth, row)
        if not sign_in.consume_code(auth, row, proof.code, now):
            raise UserError("doors.code_refused")


def _store(
    auth: AuthService,
    session: Session,
    action: AuditAction,
    address: str,
    now: int,
    **columns: object,
) -> None:
    """Store the change and end the other staff sign-ins. A tablet may be in a vote, so it stays."""
    person = session.person
    acting_user = ActingUser(person, address)
    with write(auth.engine) as connection:
        accounts.update_row(connection, person, **columns)
        record_audit(connection, action, acting_user, person, now)
        ended = sessions.end_staff_sessions(connection, person, acting_user, now, keep=session.id)
    auth.notify_revoked(ended)
