"""Tells a job how the reader of a mail signs in. Accounts are in the live database."""

from collections.abc import Collection
from enum import Enum, auto

from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError

from db.accounts import account, identity
from hub.settings import Settings
from office.kit.database.live import read_live


class SignIn(Enum):
    STAFF = auto()  # a password or single sign-on
    PIN = auto()
    NONE = auto()


def sign_in_of(settings: Settings, person: str) -> SignIn:
    """Return somebody's strongest way to sign in. Assume a password if that is unknown."""
    query = select(account.c.pin.is_not(None)).filter_by(person=person, password=None)
    query = query.where(account.c.person.not_in(select(identity.c.person)))
    try:
        with read_live(settings) as connection:
            has_pin = connection.scalar(query)
    except SQLAlchemyError:  # the mail goes all the same: its staff links lead on after a sign-in
        return SignIn.STAFF
    if has_pin is None:
        return SignIn.STAFF
    return SignIn.PIN if has_pin else SignIn.NONE


def able_to_sign_in(
    settings: Settings, people: Collection[str], by_pin: Collection[str]
) -> set[str]:
    """Return the `people` with a password or single sign-on, or with a PIN if in `by_pin`."""
    as_staff = account.c.password.is_not(None) | account.c.person.in_(select(identity.c.person))
    with_pin = account.c.pin.is_not(None) & account.c.person.in_(by_pin)
    query = select(account.c.person).where(account.c.person.in_(people), as_staff | with_pin)
    with read_live(settings) as connection:
        return set(connection.scalars(query.where(~account.c.closed)))
