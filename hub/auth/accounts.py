"""Accounts and their credentials, one account per person."""

import re
import secrets
from collections.abc import Iterable
from itertools import count

from msgspec import Struct, structs
from sqlalchemy import Connection, RowMapping, bindparam, insert, select, update

from db.accounts import account
from db.engine import chunked, write
from hub.auth import hashers, passwords
from hub.auth.audit import ActingUser, AuditAction, record_audit, record_roles
from hub.auth.keys import token_digest
from hub.auth.service import AuthService
from hub.auth.totp import Enrolment
from hub.auth.unicode_forms import all_forms, canonical
from hub.errors import UserError
from hub.meeting.people import Role

_BY_PERSON = select(account).where(account.c.person == bindparam("person"))
_NAMES = select(account.c.person, account.c.name).order_by(account.c.login)
_NAME_OF = select(account.c.name).where(account.c.person == bindparam("person"))
_STANDING = select(account.c.person, account.c.standing).where(
    account.c.person.in_(bindparam("people", expanding=True)), ~account.c.closed
)
_STANDING_OF = select(account.c.standing).where(
    account.c.person == bindparam("person"), ~account.c.closed
)
_WITH_DUTIES = select(account.c.person, account.c.standing).where(
    account.c.standing != "", ~account.c.closed
)
# Built once: building a statement takes longer than running it, and a session has hundreds.
_WITH_LOGIN = select(account.c.person).where(account.c.login == bindparam("login"))
_WITH_NUMBER = select(account.c.person).where(account.c.number == bindparam("number"))
_NUMBERS = select(*account.c["person", "number", "pin", "card"]).order_by(account.c.login)
FIRST_SPARE_NUMBER = 9001  # above those in any council's ids
CARD_DIGITS = 26  # digits only: a Vietnamese input method alters letters from a scanner


class NewAccount(Struct, frozen=True, kw_only=True):
    """An account to create. `standing` holds the roles outside any session."""

    person: str
    name: str
    login: str = ""
    standing: tuple[Role, ...] = ()
    is_delegate: bool = False  # who must have a number, to type on a tablet's keypad


class Account(Struct, frozen=True, kw_only=True):
    """An account without its credentials."""

    person: str
    name: str
    login: str
    number: int | None
    standing: frozenset[Role]
    has_password: bool
    has_totp: bool
    has_pin: bool
    has_card: bool
    language: str | None
    theme: str | None
    closed: bool


class Secrets(Struct, frozen=True, kw_only=True):
    """A password hash and an encrypted TOTP secret, as stored."""

    password: str
    totp: bytes | None
    totp_step: int


def enrol(
    auth: AuthService, people: Iterable[NewAccount], acting_user: ActingUser, now: int
) -> int:
    """Create missing accounts and update the others' names. Return the number created."""
    people = list(people)
    with write(auth.engine) as connection:
        created = sum(enrol_in(connection, person, acting_user, now) for person in people)
        _number_delegates(connection, {new.person for new in people if new.is_delegate})
    return created


def add(auth: AuthService, new: NewAccount, acting_user: ActingUser, now: int) -> None:
    """Create an account. Raise UserError if the person already has one."""
    with write(auth.engine) as connection:
        if not enrol_in(connection, new, acting_user, now):
            raise UserError("doors.login_taken", login=new.login or new.person)


def rename(
    connection: Connection, person: str, name: str, acting_user: ActingUser, now: int
) -> bool:
    """Give an account a name, and return whether there is such an account.

    Rename in no other way: the audit log tells the names of earlier days from these entries.
    """
    before = connection.scalar(_NAME_OF, {"person": person})
    if before not in (None, name):
        update_row(connection, person, name=name)
        action = AuditAction.ACCOUNT_RENAMED
        record_audit(connection, action, acting_user, person, now, before=before, after=name)
    return before is not None


def list_accounts(auth: AuthService) -> list[Account]:
    """Return all accounts, ordered by login."""
    with auth.engine.connect() as connection:
        rows = connection.execute(select(account).order_by(account.c.login)).mappings()
        return [_account(row) for row in rows]


def names(auth: AuthService) -> dict[str, str]:
    """Return the display names by person id."""
    with auth.engine.connect() as connection:
        return dict(connection.execute(_NAMES).all())


def name_of(auth: AuthService, person: str) -> str:
    """Return a person's display name, or raise UserError."""
    with auth.engine.connect() as connection:
        name: str | None = connection.scalar(_NAME_OF, {"person": person})
    if name is None:
        raise UserError("doors.nobody")
    return name


def find(auth: AuthService, person: str) -> Account:
    """Return a person's account."""
    with auth.engine.connect() as connection:
        return _account(get_row(connection, person))


def find_by_identifier(auth: AuthService, identifier: str) -> Account:
    """Return the account for a login, a number or a card, or raise UserError."""
    with auth.engine.connect() as connection:
        row = row_by_identifier(connection, identifier)
    if row is None:
        raise UserError("doors.nobody")
    return _account(row)


def standing_roles(auth: AuthService, person: str) -> frozenset[Role]:
    """Return a person's roles outside any session; empty for an unknown person."""
    with auth.engine.connect() as connection:
        return _roles(connection.scalar(_STANDING_OF, {"person": person}) or "")


def standing_roles_in(connection: Connection, people: Iterable[str]) -> dict[str, frozenset[Role]]:
    """Return several people's standing roles, using an existing connection."""
    roles: dict[str, frozenset[Role]] = {}
    for chunk in chunked(people):
        rows = connection.execute(_STANDING, {"people": chunk})
        roles |= {person: _roles(standing) for person, standing in rows}
    return roles


def list_duties(auth: AuthService) -> dict[str, frozenset[Role]]:
    """Return the standing roles of the open accounts that have any, by person."""
    with auth.engine.connect() as connection:
        return {person: _roles(standing) for person, standing in connection.execute(_WITH_DUTIES)}


def stored_duties(connection: Connection, person: str) -> frozenset[Role] | None:
    """Return an account's standing roles even if it is closed, or None without an account."""
    standing = connection.scalar(select(account.c.standing).filter_by(person=person))
    return None if standing is None else _roles(standing)


def set_standing(
    auth: AuthService, person: str, roles: frozenset[Role], acting_user: ActingUser, now: int
) -> None:
    """Change the roles a person holds outside any session."""
    with write(auth.engine) as connection:
        store_standing(connection, person, roles, acting_user, now)


def store_standing(
    connection: Connection, person: str, roles: frozenset[Role], acting_user: ActingUser, now: int
) -> None:
    """Like `set_standing`, in the caller's transaction."""
    before = stored_duties(connection, person) or frozenset()
    update_row(connection, person, standing=" ".join(sorted(roles)), duties_checked=True)
    record_roles(connection, acting_user, person, now, before, roles)


def set_closed(
    auth: AuthService, person: str, closed: bool, acting_user: ActingUser, now: int
) -> None:
    """Close an account to new sign-ins, or reopen it. This does not end its sessions."""
    with write(auth.engine) as connection:
        update_row(connection, person, closed=closed)
        action = AuditAction.ACCOUNT_CLOSED if closed else AuditAction.ACCOUNT_OPENED
        record_audit(connection, action, acting_user, person, now)


def refuse_closed(connection: Connection, person: str) -> None:
    """Raise UserError if a person's account is closed: it gets no new way to sign in."""
    if connection.scalar(select(account.c.closed).filter_by(person=person)):
        raise UserError("doors.account_is_closed")


def has_expired_password(auth: AuthService, person: str, now: int) -> bool:
    """Return whether a person must change their password."""
    with auth.engine.connect() as connection:
        return passwords.is_expired(auth.settings, get_row(connection, person), now)


def hash_new_password(auth: AuthService, person: str, password: str) -> str:
    """Hash a password, or raise UserError if the person had it lately."""
    with auth.engine.connect() as connection:
        row = get_row(connection, person)
    passwords.check_unused(auth.settings, row, password)
    return hashers.hash_password(password)


def make_secrets(
    auth: AuthService, person: str, password: str, enrolment: Enrolment | None
) -> Secrets:
    """Validate and hash new credentials. This is slow, so never call it in a transaction."""
    with auth.engine.connect() as connection:
        passwords.check_strength(auth.settings, get_row(connection, person), password)
    if enrolment is None and auth.settings.totp_required:
        raise UserError("doors.totp_not_set")
    return Secrets(
        password=hash_new_password(auth, person, password),
        totp=auth.key.seal(enrolment.secret.encode()) if enrolment else None,
        totp_step=enrolment.step if enrolment else 0,
    )


def store_secrets(
    connection: Connection,
    auth: AuthService,
    person: str,
    credentials: Secrets,
    acting_user: ActingUser,
    now: int,
) -> None:
    """Give a person a new password, and a new TOTP secret or none. This lifts a lock."""
    row = get_row(connection, person)
    columns = passwords.columns_for(auth.settings, row, credentials.password, now)
    update_row(connection, person, **structs.asdict(credentials) | columns, wrong=0, locked_at=0)
    record_audit(
        connection,
        AuditAction.SECRETS_SET,
        acting_user,
        person,
        now,
        totp=credentials.totp is not None,
    )


def new_pin(auth: AuthService, person: str, acting_user: ActingUser, now: int) -> str:
    """Issue a PIN and return it; only its hash is stored. Existing sessions continue."""
    pin = _random_digits(auth.settings.pin_length)
    stored = hashers.hash_pin(auth.key, person, pin)
    with write(auth.engine) as connection:
        refuse_closed(connection, person)
        update_row(connection, person, pin=stored)
        record_audit(connection, AuditAction.PIN_ISSUED, acting_user, person, now)
    auth.accounts.reset(person)
    return pin


def new_card(auth: AuthService, person: str, acting_user: ActingUser, now: int) -> str:
    """Issue a personal QR card, replacing the previous one, and return its digits."""
    card = _random_digits(CARD_DIGITS)
    with write(auth.engine) as connection:
        refuse_closed(connection, person)
        update_row(connection, person, card=token_digest(card))
        record_audit(connection, AuditAction.CARD_ISSUED, acting_user, person, now)
    return card


def save_preferences(
    auth: AuthService, person: str, language: str | None, theme: str | None
) -> None:
    """Store a person's language and theme."""
    preferences = {"language": language, "theme": theme}
    with write(auth.engine) as connection:
        update_row(
            connection, person, **{name: value for name, value in preferences.items() if value}
        )


def get_row(connection: Connection, person: str) -> RowMapping:
    """Return an account's row, including its credentials. For use within this package."""
    row = connection.execute(_BY_PERSON, {"person": person}).mappings().one_or_none()
    if row is None:
        raise UserError("doors.nobody")
    return row


def row_by_identifier(connection: Connection, identifier: str) -> RowMapping | None:
    """Return the row for a login, a delegate's number or a card's digits, if any."""
    typed = "".join(identifier.split()).casefold()
    name = canonical(typed)
    if len(name) == CARD_DIGITS and name.isdecimal():
        condition = account.c.card == token_digest(name)
    elif name.isdecimal() and len(name) < 10:
        condition = account.c.number == int(name)
    else:
        condition = account.c.login.in_(all_forms(typed))
    query = select(account).where(condition).order_by(account.c.login != typed)
    return connection.execute(query).mappings().first()


def enrol_in(connection: Connection, new: NewAccount, acting_user: ActingUser, now: int) -> bool:
    """Like `enrol` for one account, in the caller's transaction. Return whether it is new."""
    if rename(connection, new.person, new.name, acting_user, now):
        return False
    login = (new.login or new.person).casefold()
    if connection.execute(_WITH_LOGIN, {"login": login}).first():
        raise UserError("doors.login_taken", login=login)
    row = {
        "person": new.person,
        "name": new.name,
        "login": login,
        "number": _free_number(connection, new.person),
        "standing": " ".join(sorted(new.standing)),
        "duties_checked": True,
        "created_at": now,
    }
    connection.execute(insert(account), row)
    record_audit(connection, AuditAction.ACCOUNT_MADE, acting_user, new.person, now)
    record_roles(connection, acting_user, new.person, now, (), new.standing)
    return True


def _free_number(connection: Connection, person: str) -> int | None:
    """Return the number at the end of the person's id unless somebody else has it already."""
    number = _own_number(person)
    if number is None:
        return None
    return None if connection.execute(_WITH_NUMBER, {"number": number}).first() else number


def _own_number(person: str) -> int | None:
    digits = re.search(r"[0-9]{1,9}$", person)
    return int(digits.group()) if digits else None


def _number_delegates(connection: Connection, delegates: set[str]) -> None:
    """Give each delegate without a number the one in their id, or else a spare one.

    Somebody else who has that number gets the spare one instead, unless it may be printed already.
    """
    if not delegates:
        return
    rows = connection.execute(_NUMBERS).all()
    holders = {row.number: row for row in rows if row.number is not None}
    spare = (number for number in count(FIRST_SPARE_NUMBER) if number not in holders)
    for row in rows:
        if row.number is not None or row.person not in delegates:
            continue
        holder = holders.get(_own_number(row.person))
        if holder and holder.person not in delegates and not (holder.pin or holder.card):
            update_row(connection, holder.person, number=next(spare))
            update_row(connection, row.person, number=holder.number)
            holders[holder.number] = row
        else:
            update_row(connection, row.person, number=next(spare))


def update_row(connection: Connection, person: str, **values: object) -> None:
    """Change columns of an account's row. For use within this package."""
    if not values:
        return
    query = update(account).where(account.c.person == person).values(values)
    if connection.execute(query).rowcount == 0:
        raise UserError("doors.nobody")


def _random_digits(length: int) -> str:
    return f"{secrets.randbelow(10**length):0{length}}"


def _roles(text: str) -> frozenset[Role]:
    return frozenset(Role(name) for name in text.split())


def _account(row: RowMapping) -> Account:
    return Account(
        person=row["person"],
        name=row["name"],
        login=row["login"],
        number=row["number"],
        standing=_roles(row["standing"]),
        has_password=row["password"] is not None,
        has_totp=row["totp"] is not None,
        has_pin=row["pin"] is not None,
        has_card=row["card"] is not None,
        language=row["language"],
        theme=row["theme"],
        closed=bool(row["closed"]),
    )
